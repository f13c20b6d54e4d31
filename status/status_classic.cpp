// SPDX-License-Identifier: Apache-2.0
// The layout of pcs 0.9 with Pacemaker 1.1.18, for eyes and scripts of CentOS 7 (docs/reference/status.md).

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/health/clones.hpp"
#include "core/model/reports/outcome_text.hpp"
#include "core/model/text.hpp"
#include "status/clone_text.hpp"
#include "status/quotes.hpp"
#include "status/status_lines.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

/// ocf::heartbeat:IPaddr2, as it was written then.
std::string classic_agent(const std::string& agent) {
  constexpr std::string_view ocf = "ocf:";
  return agent.starts_with(ocf) ? "ocf::" + agent.substr(ocf.size()) : agent;
}

std::string nodes_text(const StatusModel& model) {
  std::string text;
  std::vector<std::string> online;
  std::vector<std::string> offline;
  for (const auto& node : model.nodes) {
    if (node.state == NodeCondition::online) {
      online.push_back(node.name);
    } else if (node.state == NodeCondition::offline) {
      offline.push_back(node.name);
    } else {
      text += formatted("Node {}: {}\n", node.name, to_string(node.state));
    }
  }
  if (!online.empty()) text += formatted("Online: [ {} ]\n", join(online, " "));
  if (!offline.empty()) text += formatted("OFFLINE: [ {} ]\n", join(offline, " "));
  return text;
}

std::string items_text(const StatusModel& model, const StatusOptions& options) {
  std::string text;
  for (std::size_t at = 0; at < model.resources.size(); at += entries_at(model, at).size()) {
    const GroupStatus& group = model.resources[at];
    if (!group.clone.empty()) {
      text += clone_text(entries_at(model, at), options.color, true);
      continue;
    }
    std::string lines;
    for (const auto& item : group.items) {
      if (options.hide_inactive && item.role == RunState::stopped) continue;
      ItemStatus plain = item;
      plain.note.clear();
      lines += formatted("{}{}\t({}):\t{}\n", group.id.empty() ? " " : "     ", item.id, classic_agent(item.agent),
                         item_state_text(plain, options.color));
    }
    if (!group.id.empty() && !lines.empty()) text += formatted(" Resource Group: {}\n", group.id);
    text += lines;
  }
  return text.empty() ? "No resources\n" : text;
}

std::string failed_text(const StatusModel& model) {
  std::string text = "\nFailed Actions:\n";
  for (const auto& action : model.failed_actions) {
    const bool done = action.outcome.status == OpStatus::done;
    text += formatted("* {}_{}_{} on {} '{}' ({}): call=0, status={}, exitreason='{}',\n", action.resource,
                      action.action, action.interval / 1ms, action.node,
                      returned_text(done ? action.outcome.exit_code : 1), done ? action.outcome.exit_code : 1,
                      done                                           ? "complete"
                      : action.outcome.status == OpStatus::timed_out ? "Timed Out"
                                                                     : "Error",
                      shown_reason(action.outcome));
    text += formatted("    last-rc-change='{}', queued=0ms, exec={}ms\n", classic_time(action.outcome.unix_ms),
                      action.outcome.took_ms);
  }
  return text;
}

}  // namespace

std::string classic_status_text(const StatusModel& model, const StatusOptions& options) {
  std::string text = formatted("Cluster name: {}\n", model.cluster);
  std::vector<std::string> warnings = model.warnings;
  for (const auto& reason : model.reasons) warnings.push_back(reason.text);
  if (!warnings.empty()) {
    text += "\nWARNINGS:\n";
    for (const auto& line : warnings) text += escape_line(line) + "\n";
    text += "\n";
  }
  text += formatted("Stack: corosync\nCurrent DC: {}\nLast updated: {}\n", dc_text(model, options.full),
                    classic_time(model.now_unix_ms));
  if (model.commit.index > 0) {
    text += formatted("Last change: {} by {} via duet{}\n", classic_time(model.changed_unix_ms),
                      escape_line(model.changed_by, 80),
                      model.changed_on.empty() ? "" : " on " + escape_line(model.changed_on, 80));
  }
  text += formatted("\n{} nodes configured\n{} resources configured", model.nodes.size(), model.instances);
  if (model.disabled + model.blocked > 0)
    text += formatted(" ({} DISABLED, {} BLOCKED)", model.disabled, model.blocked);
  text += "\n";
  if (model.maintenance_mode) {
    text +=
        "\n              *** Resource management is DISABLED ***\n"
        "  The cluster will not attempt to start, stop or recover services\n";
  }
  if (!model.nodes.empty()) text += "\n" + nodes_text(model);
  text += "\nFull list of resources:\n\n" + items_text(model, options);
  if (!model.failed_actions.empty()) text += failed_text(model);
  if (!model.failed_fencing.empty()) {
    text += "\nFailed Fencing Actions:\n";
    for (const auto& line : model.failed_fencing) text += "* " + fence_event_text(line, true) + "\n";
  }
  if (!model.pending_fencing.empty()) {
    text += "\nPending Fencing Actions:\n";
    for (const auto& line : model.pending_fencing) {
      text += formatted("* {} of {} pending: {}\n", to_string(line.event.action), line.target,
                        line.progress ? escape_line(line.progress->step, 200) : "on " + line.by);
    }
  }
  // One more blank line than elsewhere, as the original prints it.
  if (!options.daemons.empty()) text += "\n\n" + daemons_text(options);
  return without_repeated_quotes(text, model.failed_actions);
}

}  // namespace duet::cli
