// SPDX-License-Identifier: Apache-2.0
// stonith sbd enable and disable: on both nodes, through duet-admind.
#include "cli/commands/fencing/sbd.hpp"

#include <algorithm>
#include <map>

#include "cli/change/change.hpp"
#include "cli/change/guard/guard.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/sbd/judgement.hpp"
#include "core/sbd/preparation.hpp"
#include "core/sbd/settings.hpp"

namespace duet::cli {

namespace {

/// The words of `sbd enable`. Paths are by node; those under "" are for a node that has none of its own.
struct SbdWish {
  std::map<std::string, std::vector<std::string>> disks;
  std::map<std::string, std::vector<std::string>> watchdogs;
  Attributes options;
};

Outcome<SbdWish> read_sbd_wish(const Invocation& call, const std::vector<SbdNode>& nodes) {
  SbdWish wish;
  for (const std::string& word : call.args) {
    const auto pair = name_value(word);
    if (!pair) return usage_failure(formatted("{} is not NAME=VALUE", cited(word)), "device=/dev/disk/by-id/NAME");
    const auto& [name, value] = *pair;
    if (name == "SBD_DEVICE" || name == "SBD_WATCHDOG_DEV" || name == "SBD_OPTS") {
      return usage_failure(name + " is set by this command", "use device=PATH and watchdog=PATH");
    }
    if (name != "device" && name != "watchdog") {
      if (!wish.options.emplace(name, value).second) return usage_failure(cited(name) + " is given twice");
      continue;
    }
    const std::size_t at = value.rfind('@');
    const std::string node = at == std::string::npos ? "" : value.substr(at + 1);
    if (at != std::string::npos && !std::ranges::contains(nodes, node, &SbdNode::name)) {
      return failure({.code = Exit::not_found, .what = formatted("{} is not a node of this cluster", cited(node))});
    }
    (name == "device" ? wish.disks : wish.watchdogs)[node].push_back(value.substr(0, at));
  }
  return wish;
}

/// The slot that the fence device writes to. A renamed node has kept the slot of its old name.
std::string sbd_slot_of(Shell& shell, const std::string& name) {
  const auto view = shell.view();
  if (!view) {  // the cluster is stopped, so only sbd's current settings name the slot
    const auto options = sbd::parse_variables(ask_sbd(shell, name, {SbdVerb::read}).value_or(""))["SBD_OPTS"];
    return options.starts_with("-n ") ? options.substr(3, options.find(' ', 3) - 3) : name;
  }
  const Node* node = (*view)->effective.node(name);
  for (const FenceDevice& device : (*view)->effective.devices) {
    if (node != nullptr && device.agent == sbd_agent && device_names(device, *node)) {
      return device_plugs(device, *node).front();
    }
  }
  return name;
}

Outcome<Attributes> sbd_variables_for(SbdWish wish, const std::string& node, const std::string& slot) {
  const auto& disks = wish.disks[wish.disks.contains(node) ? node : ""];
  const auto& watchdogs = wish.watchdogs[wish.watchdogs.contains(node) ? node : ""];
  if (watchdogs.size() > 1) return usage_failure(formatted("{} is given more than one watchdog", node));
  if (auto good = sbd::check_disk_paths(disks); !good) return failure(to_failure(good.error()));
  Attributes variables = wish.options;
  variables["SBD_DEVICE"] = join(disks, ";");
  variables["SBD_WATCHDOG_DEV"] = watchdogs.empty() ? "/dev/watchdog" : watchdogs.front();
  variables["SBD_OPTS"] = "-n " + slot;  // the fence device uses this slot name, whatever the node's host name is
  if (auto good = sbd::check_variables(variables); !good) return failure(to_failure(good.error()));
  return variables;
}

/// Refuses to change disks that are in use, because a rolling restart cannot put new disks into effect.
Outcome<void> check_sbd_keeps_disks(Shell& shell, const std::string& name, const std::string& disks) {
  const auto view = shell.view();
  const Node* node = view ? (*view)->effective.node(name) : nullptr;
  if (node == nullptr || !sbd::is_relied_on((*view)->effective)) return {};
  const auto running = sbd::disk_paths((*view)->state.node(node->id).fitness.sbd.value_or(SbdReport{}));
  if (running.empty() || std::ranges::is_permutation(running, sbd::split_disks(disks, ';'))) return {};
  return failure({.what = formatted("sbd runs with other disks on {}, and a fence device relies on it", name),
                  .why = "nothing starts while the nodes and the device do not have the same disks",
                  .fix = "see 'Changing the disks' in /usr/share/doc/duet/reference/sbd.md; to go on anyway: --force",
                  .subject = name});
}

Outcome<Exit> change_sbd(Shell& shell, const Invocation& call, const std::map<std::string, ControlSbd>& orders,
                         std::string_view verb) {
  if (call.has("dry-run")) {
    std::string preview;
    for (const auto& [node, control] : orders) {
      preview += formatted("{}: {} sbd\n", node, verb);
      for (const auto& [name, value] : control.variables) preview += formatted("  {}={}\n", name, value);
    }
    return only_shown(shell, preview);
  }
  for (const auto& [node, control] : orders) {
    if (auto done = ask_sbd(shell, node, control); !done) {
      done.error().detail.emplace_back(
          "The nodes may differ now: repeat this command before the cluster is restarted.");
      return std::unexpected(done.error());
    }
    shell.note(formatted("{}: sbd {}d\n", node, verb));
  }
  shell.warn("this takes effect when the cluster is restarted",
             "on one node after the other, which moves its services: duet cluster stop && duet cluster start");
  return ordered(shell, {});
}

}  // namespace

Outcome<std::vector<SbdNode>> sbd_nodes(Shell& shell, bool all) {
  const DescribeNodes question{{}, ExamineMachine{{sbd_unit}, {}}};
  const auto result = DUET_TRY(all ? order(shell, question) : order_anyway(shell, question));
  if (result.error && result.nodes.empty()) return failure(to_failure(*result.error));
  std::vector<SbdNode> nodes;
  for (const NodeOutcome& node : result.nodes) {
    const bool told = node.facts && node.facts->examined && !node.facts->examined->units.empty();
    nodes.push_back({node.node, told ? std::optional{node.facts->examined->units.front()} : std::nullopt});
  }
  return nodes;
}

Outcome<std::string> ask_sbd(Shell& shell, const std::string& node, ControlSbd control) {
  auto result = order(shell, ControlSbdOn{node, std::move(control)});
  if (result) return result->text;
  result.error().what = formatted("{}: {}", node, result.error().what);
  result.error().subject = node;
  return std::unexpected(result.error());
}

Outcome<std::string> run_sbd(Shell& shell, std::vector<std::string> arguments, Duration limit) {
  arguments.insert(arguments.begin(), "/usr/sbin/sbd");
  auto said = shell.machine().run({.command = arguments, .timeout = limit, .with_errors = true});
  if (!said) {
    said.error().fix = "run this as root, with the package sbd installed";
    return std::unexpected(said.error());
  }
  if (said->exit_code == 0) return said->text;
  Failure failed{.what = formatted("'{}' has failed", escape_line(join(arguments, " "), 400)),
                 .fix = "journalctl -t sbd"};
  for (const auto line : split(said->text, '\n')) failed.detail.push_back(escape_line(line, 300));
  return failure(std::move(failed));
}

Outcome<Exit> sbd_enable(Shell& shell, const Invocation& call) {
  const auto nodes = DUET_TRY(sbd_nodes(shell, true));
  const auto wish = DUET_TRY(read_sbd_wish(call, nodes));
  std::map<std::string, ControlSbd> orders;
  std::optional<std::string> disks_of_first;
  for (const SbdNode& node : nodes) {
    const auto variables = DUET_TRY(sbd_variables_for(wish, node.name, sbd_slot_of(shell, node.name)));
    const bool check_watchdog = !call.has("no-watchdog-validation");
    const auto disks = DUET_TRY(ask_sbd(shell, node.name, {SbdVerb::check, variables, check_watchdog}));
    if (disks_of_first.value_or(disks) != disks) {
      return failure({.what = "the nodes do not see the same disks",
                      .why = "a message that one writes would not reach the other",
                      .fix = "name shared disks by /dev/disk/by-id, and initialise them on one node only"});
    }
    disks_of_first = disks;
    orders[node.name] = {SbdVerb::enable, variables, check_watchdog};
  }
  Objections found;
  for (const auto& [node, control] : orders)
    found.add(as_flaw(Check::sbd, check_sbd_keeps_disks(shell, node, control.variables.at("SBD_DEVICE"))));
  DUET_TRY(judge(shell, call, found));
  return change_sbd(shell, call, orders, "enable");
}

Outcome<Exit> sbd_disable(Shell& shell, const Invocation& call) {
  if (const auto view = shell.view(); view && sbd::is_configured((*view)->effective)) {
    const ObjectId& id = std::ranges::find_if((*view)->effective.devices, sbd::is_sbd_device)->id;
    const Failure needed{.what = formatted("fence device {} needs sbd", id),
                         .why = "without it, neither node would start a resource",
                         .fix = formatted("first: duet stonith delete {}; to go on anyway: --force", id),
                         .subject = id};
    DUET_TRY(judge(shell, call, {{Check::sbd, Weight::flaw, needed}}));
  }
  const auto nodes = DUET_TRY(sbd_nodes(shell, true));
  std::map<std::string, ControlSbd> orders;
  for (const SbdNode& node : nodes) {
    if (node.unit && node.unit->installed) orders[node.name] = {SbdVerb::disable};
  }
  return orders.empty() ? unchanged(shell) : change_sbd(shell, call, orders, "disable");
}

}  // namespace duet::cli
