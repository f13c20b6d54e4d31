// SPDX-License-Identifier: Apache-2.0
// Defaults of all resources and of all operations: shown without values, changed with them.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/commands/configuration/show.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

namespace {

const Attributes& defaults_of(const ClusterConfig& config, AttributeScope scope) {
  return scope == AttributeScope::operation_defaults ? config.operation_defaults : config.resource_defaults;
}

Outcome<Exit> show_defaults(Shell& shell, const ClusterConfig& config, AttributeScope scope) {
  const bool operations = scope == AttributeScope::operation_defaults;
  const Attributes& now = defaults_of(config, scope);
  if (shell.format == Format::json) {
    shell.out(names_json("duet.defaults/1", "defaults", now));
    return Exit::ok;
  }
  if (shell.format == Format::cmd) {
    ClusterConfig shown = without_content(config);
    (operations ? shown.operation_defaults : shown.resource_defaults) = now;
    print_commands(shell, shown);
    return Exit::ok;
  }
  std::string text;
  for (const auto& [name, value] : now) text += formatted("  {}={}\n", name, escape_line(value));
  shell.out(text.empty() ? "No defaults set\n" : text);
  return Exit::ok;
}

/// `create [id=ID] [score=SCORE] [meta name=value...]`. Pacemaker ranks its sets, and Duet merges them into `now`.
Outcome<Attributes> values_of_set(Shell& shell, const std::vector<std::string>& words, const Attributes& now) {
  if (std::ranges::contains(words, "rule"))
    return usage_failure("duet has one set of defaults, without a rule", "give the values to the resources themselves");
  const auto meta = std::ranges::find(words, "meta");
  const auto options = DUET_TRY(take_filters({words.begin() + 1, meta}, {"id", "score"}));
  if (!options.rest.empty()) return usage_failure("the values of a set follow 'meta'", "set create meta name=value...");
  auto values = DUET_TRY(parse_attributes({meta == words.end() ? meta : meta + 1, words.end()}, true));
  const bool may_be_outranked = shell.draft != nullptr || options.values.contains("score");
  for (const auto& [name, value] : values) {
    const auto other = now.find(name);
    if (!may_be_outranked || other == now.end() || other->second == value) continue;
    return usage_failure(formatted("another set gives {} another value, and duet has only one set", cited(name)),
                         "keep the value of the set that has the higher score, or else comes first");
  }
  if (!options.values.empty()) shell.note("Note: duet has one set of defaults, so no id or score is stored\n");
  return values;
}

Outcome<Exit> set_defaults(Shell& shell, const Invocation& call, AttributeScope scope) {
  const auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  if (call.args.empty()) return show_defaults(shell, config, scope);
  const bool is_set = call.words.ends_with(" set") && call.args.front() == "create";
  auto values =
      DUET_TRY(is_set ? values_of_set(shell, call.args, defaults_of(config, scope)) : parse_attributes(call.args));
  if (values.empty()) return unchanged_config(shell, call);
  std::vector<ConfigEdit> edits{SetAttributes{scope, std::move(values)}};
  return submit(shell, call, {.body = std::move(edits)});
}

}  // namespace

Outcome<Exit> resource_defaults(Shell& shell, const Invocation& call) {
  return set_defaults(shell, call, AttributeScope::resource_defaults);
}

Outcome<Exit> resource_op_defaults(Shell& shell, const Invocation& call) {
  return set_defaults(shell, call, AttributeScope::operation_defaults);
}

}  // namespace duet::cli
