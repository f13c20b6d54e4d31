// SPDX-License-Identifier: Apache-2.0
// Defaults of all resources and of all operations: shown without values, changed with them.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/commands/configuration/show.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/words/arguments.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

namespace {

Outcome<Exit> show_defaults(Shell& shell, const ClusterConfig& config, AttributeScope scope) {
  const bool operations = scope == AttributeScope::operation_defaults;
  const Attributes& now = operations ? config.operation_defaults : config.resource_defaults;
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

Outcome<Exit> set_defaults(Shell& shell, const Invocation& call, AttributeScope scope) {
  auto view = DUET_TRY(shell.view());
  if (call.args.empty()) return show_defaults(shell, view->effective, scope);
  std::vector<std::string> words = call.args;
  if (call.words.ends_with(" set") && words.front() == "create") {
    const auto meta = std::ranges::find(words, "meta");
    const auto is_id_option = [](const std::string& word) { return word.starts_with("id="); };
    if (meta == words.end() || !std::all_of(words.begin() + 1, meta, is_id_option) ||
        std::ranges::contains(words, "rule")) {
      return usage_failure("duet has one set of defaults, without a score or a rule", "set create meta name=value...");
    }
    if (meta != words.begin() + 1) shell.note("Note: duet has one set of defaults, so the id is not stored\n");
    words.erase(words.begin(), meta + 1);
  }
  auto values = DUET_TRY(parse_attributes(words));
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
