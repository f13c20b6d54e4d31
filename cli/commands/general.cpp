// SPDX-License-Identifier: Apache-2.0
// help, version, answers for what is not there.

#include <array>

#include "cli/change/change.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/tables/table.hpp"
#include "cli/commands/topics.hpp"
#include "cli/grammar/help.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

Outcome<Exit> help(Shell& shell, const Invocation& call) {
  if (shell.format == Format::json || call.has("json")) {
    shell.out(help_json(command_table()));
    return Exit::ok;
  }
  if (call.args.empty()) {
    shell.out(top_help(command_table(), topic_names()));
    return Exit::ok;
  }
  if (const auto topic = topic_text(call.args[0]); !topic.empty() && call.args.size() == 1) {
    shell.out(topic);
    return Exit::ok;
  }
  if (const Command* command = find_command(command_table(), call.args)) {
    shell.out(command_help(command_table(), *command));
    return Exit::ok;
  }
  const std::string prefix = join(call.args, " ");
  if (!next_words(command_table(), prefix).empty()) {
    shell.out(group_help(command_table(), prefix));
    return Exit::ok;
  }
  return failure(
      {.code = Exit::usage, .id = "E01", .what = formatted("no help for {}", cited(prefix)), .fix = "duet help"});
}

Outcome<Exit> version(Shell& shell, const Invocation& call) {
  const std::vector<std::string> capabilities{"two-node",    "fencing",         "groups",         "constraints",
                                              "output-json", "output-cmd",      "classic-status", "clones",
                                              "promotable",  "node-attributes", "location-rules"};
  if (shell.format == Format::json) {
    shell.out(version_json(DUET_VERSION, capabilities));
    return Exit::ok;
  }
  if (shell.machine().as_pcs) {
    // Scripts choose their syntax by this number, and the lines of `property config` are those of that version.
    shell.out("0.10.18\n");
    if (call.has("full")) shell.out(formatted("duet.{} pcmk.cib.roles.promoted-unpromoted\n", DUET_VERSION));
    return Exit::ok;
  }
  shell.out(formatted("duet {}\n", DUET_VERSION));
  if (call.has("full")) shell.out(formatted("capabilities: {}\n", join(capabilities, " ")));
  return Exit::ok;
}

Outcome<Exit> not_yet_command(Shell& shell, const Invocation& call) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 5> never{
      {{"resource bundle", "bundles"},
       {"cluster node add-remote", "remote nodes"},
       {"cluster node add-guest", "guest nodes"},
       {"booth", "tickets between sites"},
       {"dr", "recovery sites"}}};
  for (const auto& [words, what] : never) {
    if (call.words != words) continue;
    const bool bundle = words.starts_with("resource");
    return failure(
        {.code = Exit::failed,
         .id = "E24",
         .what = formatted("duet does not support {}", what),
         .why =
             bundle ? "duet does not build containers around resources" : "duet manages a single cluster of two nodes",
         .fix = bundle ? "use an agent for the container, such as ocf:heartbeat:podman" : "duet help pcs-differences"});
  }
  return not_yet(shell, call);
}

}  // namespace duet::cli
