// SPDX-License-Identifier: Apache-2.0
// stonith sbd status and config. Their first lines have the layout of pcs.

#include <algorithm>
#include <map>
#include <set>

#include "cli/commands/fencing/sbd.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/render/simple_json.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/sbd/settings.hpp"

namespace duet::cli {

namespace {

std::string sbd_unit_line(const SbdNode& node) {
  if (!node.unit) return formatted("{}: N/A | N/A | N/A\n", node.name);
  const auto word = [](bool yes) { return yes ? "YES" : " NO"; };
  return formatted("{}: {} | {} | {}\n", node.name, word(node.unit->installed), word(node.unit->enabled),
                   word(node.unit->active));
}

std::string sbd_units_json(const std::vector<SbdNode>& nodes) {
  std::map<std::string, std::vector<std::string>> states{
      {"installed", {}}, {"enabled", {}}, {"running", {}}, {"unknown", {}}};
  for (const SbdNode& node : nodes) {
    if (!node.unit) states["unknown"].push_back(node.name);
    if (node.unit && node.unit->installed) states["installed"].push_back(node.name);
    if (node.unit && node.unit->enabled) states["enabled"].push_back(node.name);
    if (node.unit && node.unit->active) states["running"].push_back(node.name);
  }
  return lists_json("duet.sbd/1", "nodes", states);
}

std::string sbd_report_lines(const std::string& node, const Fitness& fitness) {
  const SbdReport& report = *fitness.sbd;
  std::string text = formatted("\n{}:\n", node);
  const auto add = [&](const std::string& line) { text += formatted("  {}\n", escape_line(line, 600)); };
  if (const Impairment* lack = fitness.lack_of(Ability::use_sbd)) {
    add("Starts no resource: " + lack->why);
  } else if (!report.fault.empty()) {
    add("Cannot be used: " + report.fault);
  }
  if (!report.watchdog.empty())
    add(formatted("Watchdog {}: resets the node within {} s of a message", report.watchdog, report.reset_s));
  for (const SbdDisk& disk : report.disks) {
    add(disk.fault.empty() ? formatted("Disk {}: ok, slot {}, msgwait {} s", disk.path, disk.slot, disk.msgwait_s)
                           : formatted("Disk {}: FAILED, {}", disk.path, disk.fault));
  }
  return text;
}

Outcome<void> show_own_sbd_disks(Shell& shell) {
  const auto view = shell.view();
  const auto file = DUET_TRY(ask_sbd(shell, view ? (*view)->node_name : shell.machine().host_name, {SbdVerb::read}));
  for (const std::string& path : sbd::daemon_settings(file).disks) {
    for (const auto& [title, command] : {std::pair{"Messages list", "list"}, std::pair{"SBD header", "dump"}}) {
      const auto said = run_sbd(shell, {"-d", path, command}, 10s);
      if (!said) shell.warn(said.error().what, said.error().fix);
      if (!said) break;
      shell.out(formatted("\n{} on device '{}':\n{}", title, escape_line(path, 200), *said));
    }
  }
  return {};
}

}  // namespace

Outcome<Exit> sbd_status(Shell& shell, const Invocation& call) {
  if (shell.format == Format::json && call.has("full")) {
    return usage_failure("--full has no JSON output", "the disks are in: duet status --output-format=json");
  }
  const auto nodes = DUET_TRY(sbd_nodes(shell, false));
  if (shell.format == Format::json) {
    shell.out(sbd_units_json(nodes));
    return Exit::ok;
  }
  shell.out("SBD STATUS\n<node name>: <installed> | <enabled> | <running>\n");
  for (const SbdNode& node : nodes) shell.out(sbd_unit_line(node));
  if (const auto view = shell.view()) {
    for (const auto& [id, node] : (*view)->state.nodes) {
      if (!node.fitness.sbd || (id != (*view)->self && node.membership == Membership::absent)) continue;
      shell.out(sbd_report_lines((*view)->effective.node_name(id), node.fitness));
    }
  } else {
    shell.note("The cluster is not running on this node, so watchdogs and disks are not shown.\n");
  }
  if (call.has("full")) return show_own_sbd_disks(shell).transform([] { return Exit::ok; });
  return Exit::ok;
}

Outcome<Exit> sbd_config(Shell& shell, const Invocation& /*call*/) {
  const auto nodes = DUET_TRY(sbd_nodes(shell, false));
  std::map<std::string, std::set<std::string>> options;  // each option, and the nodes that set it
  std::string watchdogs;
  std::string disks;
  std::map<std::string, Attributes> answers;
  for (const SbdNode& node : nodes) {
    const auto file = ask_sbd(shell, node.name, {SbdVerb::read});
    if (!file) shell.warn(file.error().what, file.error().fix);
    if (!file) continue;
    Attributes variables = sbd::parse_variables(*file);
    answers[node.name] = variables;
    watchdogs += formatted("  {}: {}\n", node.name, escape_line(variables["SBD_WATCHDOG_DEV"]));
    disks += formatted("  {}: \"{}\"\n", node.name, escape_line(variables["SBD_DEVICE"]));
    for (const auto& [name, value] : variables) {
      const bool is_shown =
          name == "SBD_WATCHDOG_DEV" || name == "SBD_DEVICE" || (name == "SBD_OPTS" && value == "-n " + node.name);
      if (!is_shown) options[escape_line(formatted("{}={}", name, value))].insert(node.name);
    }
  }
  if (answers.empty()) return failure({.what = "the settings of sbd could not be read on any node"});
  if (shell.format == Format::json) {
    shell.out(tables_json("duet.sbd-config/1", "nodes", answers));
    return Exit::ok;
  }
  for (const auto& [line, where] : options) {
    shell.out(where.size() == answers.size() ? line + "\n" : formatted("{} (on {})\n", line, *where.begin()));
  }
  shell.out(formatted("\nWatchdogs:\n{}\nDevices:\n{}", watchdogs, disks));
  return Exit::ok;
}

}  // namespace duet::cli
