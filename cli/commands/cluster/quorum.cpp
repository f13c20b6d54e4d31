// SPDX-License-Identifier: Apache-2.0
// quorum: options of corosync's vote counting, and the way out for a node that waits for a lost one.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/cluster/corosync_change.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/corosync_text.hpp"
#include "cli/render/quorum_text.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/words.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/options/options.hpp"

namespace duet::cli {

Outcome<Exit> quorum_config(Shell& shell, const Invocation& call) {
  auto conf = DUET_TRY(load_conf(shell, call));
  // With two nodes corosync waits for both unless it is told not to.
  Attributes options{{"two_node", "0"}, {"wait_for_all", "0"}};
  if (const auto* two = setup::find_option(conf.tree, "quorum.two_node")) options["two_node"] = *two;
  options["wait_for_all"] = options["two_node"];
  const CorosyncModel model = corosync_model(conf.tree);
  if (const auto typed = model.options.find(setup::OptionGroup::quorum); typed != model.options.end()) {
    for (const auto& [name, value] : typed->second) options[name] = value;
  }
  if (shell.format == Format::json) {
    shell.out(names_json("duet.quorum/1", "options", options));
    return Exit::ok;
  }
  if (shell.format == Format::cmd) {
    std::string words;
    for (const auto& [name, value] : options) {
      if (name != "two_node") words += " " + shell_word(name + "=" + value);
    }
    shell.out(formatted("duet quorum update{}\n", words));
    return Exit::ok;
  }
  shell.out("Options:\n");
  for (const auto& [name, value] : options) shell.out(formatted("  {}: {}\n", name, escape_line(value)));
  return Exit::ok;
}

Outcome<Exit> status_quorum(Shell& shell, const Invocation& /*call*/) {
  // corosync's own tool knows ring id and votes; without permission for it the daemon's knowledge has to do.
  const bool json = shell.format == Format::json;
  if (const auto text = json ? std::nullopt : shell.machine().ask("/usr/sbin/corosync-quorumtool", {"-s"})) {
    shell.out(*text);
    return Exit::ok;
  }
  auto view = DUET_TRY(shell.view());
  shell.out(json ? quorum_json(*view) : quorum_text(*view));
  return Exit::ok;
}

Outcome<Exit> quorum_update(Shell& shell, const Invocation& call) {
  auto typed = DUET_TRY(parse_attributes(call.args));
  const auto wait = typed.find("wait_for_all");
  if (wait != typed.end() && wait->second == "0") {
    shell.warn("without wait_for_all a node that starts alone starts no resource until the other has joined",
               "duet quorum update wait_for_all=1");
  }
  const setup::OptionPairs pairs{typed.begin(), typed.end()};
  return change_conf(shell, call, [&](setup::ConfEntry& conf) {
    return setup::update_options(conf, setup::OptionGroup::quorum, pairs);
  });
}

Outcome<Exit> quorum_unblock(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  if (!view->waiting_for_all) {
    return failure({.what = "this node is not waiting for the other node",
                    .why = view->quorate ? "it has quorum" : "it has no quorum for another reason",
                    .fix = "duet quorum status; duet why health"});
  }
  std::string other = "the other node";
  for (const auto& node : view->effective.nodes) {
    if (node.id != view->self) other = node.name;
  }
  const std::string risk = formatted(
      "{0} will continue without {1}. No resource starts here until {1} is fenced or you confirm that it is off",
      view->node_name, other);
  DUET_TRY(confirm(shell, call, risk, other));
  if (call.has("dry-run")) return only_shown(shell, formatted("Continue without {} until the next start\n", other));
  auto result = DUET_TRY(order(shell, UnblockQuorum{}));
  if (shell.format == Format::text) shell.out("Quorum unblocked\n");
  const ClusterOptions options = cluster_options(view->effective);
  const bool is_unclean = std::ranges::any_of(view->state.nodes, [](const auto& node) { return node.second.unclean; });
  if (is_unclean && options.stonith_enabled && !options.maintenance_mode) {
    shell.note(formatted("{0} will be fenced in {1} unless it joins; to fence it now: duet stonith fence {0}\n", other,
                         format_duration(options.startup_fence_wait)));
  } else if (is_unclean) {
    shell.note(formatted("{0} will not be fenced automatically; next: duet why {0}\n", other));
  }
  return ordered(shell, result);
}

Outcome<Exit> quorum_device(Shell& /*shell*/, const Invocation& call) {
  return failure({.code = Exit::usage,
                  .id = "E25",
                  .what = formatted("'{}' is not available in this version", call.words),
                  .why = "duet resolves a split between the two nodes by fencing, not by a third vote",
                  .fix = "duet help two-node"});
}

}  // namespace duet::cli
