// SPDX-License-Identifier: Apache-2.0
// Our default layout: sections and line grammar of Pacemaker 2.1, because eyes and grep know them.
#include "status/status_text.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/health/clones.hpp"
#include "core/health/person_needed.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/text.hpp"
#include "status/clone_text.hpp"
#include "status/quotes.hpp"
#include "status/status_lines.hpp"
#include "status/style.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t reasons_shown = 3;

std::string warnings_text(const StatusModel& model) {
  if (model.warnings.empty()) return "";
  std::string text = "\nWARNINGS:\n";
  for (const auto& line : model.warnings) text += escape_line(line) + "\n";
  return text + "\n";
}

std::string migration_text(const StatusModel& model) {
  std::string text = "\nMigration Summary:\n";
  for (const auto& node : model.nodes) {
    std::string lines;
    for (const auto& group : model.resources) {
      for (const auto& item : group.items) {
        const auto count = item.fail_counts.find(node.name);
        if (count == item.fail_counts.end()) continue;
        lines += formatted("    * {}: fail-count={}\n", item.id, count_text(count->second));
      }
    }
    if (!lines.empty()) text += formatted("  * Node: {}:\n{}", node.name, lines);
  }
  return text;
}

std::string attributes_text(const StatusModel& model) {
  std::string text;
  for (const auto& node : model.nodes) {
    std::string lines;
    for (const auto& [name, value] : node.attributes) {
      if (name != standby_name && name != "maintenance")
        lines += formatted("    * {}: {}\n", escape_line(name), escape_line(value));
    }
    if (!lines.empty()) text += formatted("  * Node: {}:\n{}", node.name, lines);
  }
  return text.empty() ? "" : "\nNode Attributes:\n" + text;
}

std::string pending_line(const FenceLine& line) {
  std::string text = formatted("  * {} of {} by {}", to_string(line.event.action), line.target, line.by);
  if (!line.event.device.empty()) text += formatted(" ({})", line.event.device);
  if (!line.progress) return text + ": pending\n";
  const auto& progress = *line.progress;
  if (progress.attempts == 0 && progress.next_try_ms == 0) {
    return text + formatted(": {}\n", progress.step.empty() ? "running" : escape_line(progress.step, 200));
  }
  if (progress.next_try_ms > 0) {
    text += formatted(": try {} in {}", progress.attempts + 1, age_text(progress.next_try_ms + 999));
  } else {
    text += formatted(": try {}", progress.attempts + 1);
    if (!progress.step.empty()) text += formatted(", {}", escape_line(progress.step, 200));
  }
  if (!progress.last_error.empty()) text += formatted("; last: {}", escape_line(progress.last_error, 200));
  return text + "\n";
}

std::string fencing_sections(const StatusModel& model, const StatusOptions& options) {
  std::string text;
  if (!model.failed_fencing.empty()) {
    text += "\nFailed Fencing Actions:\n";
    for (const auto& line : model.failed_fencing) text += "  * " + fence_event_text(line, true) + "\n";
  }
  if (!model.pending_fencing.empty()) {
    text += "\nPending Fencing Actions:\n";
    for (const auto& line : model.pending_fencing) text += pending_line(line);
  }
  if (options.shows("fencing", options.full) && !model.fencing_history.empty()) {
    text += "\nFencing History:\n";
    for (const auto& line : model.fencing_history) text += "  * " + fence_event_text(line, false) + "\n";
  }
  return text;
}

std::string items_on_node(const StatusModel& model, const std::string& node, bool color) {
  std::string text;
  for (const GroupStatus& group : model.resources) {
    for (const ItemStatus& item : group.items) {
      if (is_device(item) || !std::ranges::contains(item.nodes, node)) continue;
      text += formatted("      * {}\t({}):\t {}\n", item.id, item.agent, item_state_text(item, color));
    }
  }
  return text;
}

std::string bans_text(const StatusModel& model) {
  std::string text;
  for (const Ban& ban : model.bans) {
    text += formatted("  * {}\tprevents {} from running {}on {}\n", ban.id, ban.resource,
                      ban.promoted_only ? "as Promoted " : "", ban.node);
  }
  return text.empty() ? text : "\nNegative Location Constraints:\n" + text;
}

}  // namespace

std::string health_text(const StatusModel& model, bool color) {
  std::string text = formatted("Health: {}", styled(to_string(model.health), color));
  std::vector<std::string> next;
  for (std::size_t i = 0; i < std::min(model.reasons.size(), reasons_shown); ++i) {
    const auto& reason = model.reasons[i];
    text += i == 0 ? formatted(" - {}", reason.text) : formatted("\n        also: {}", reason.text);
    if (reason.fix.empty() || std::ranges::contains(next, reason.fix)) continue;
    text += formatted("\n        next: {}", reason.fix);
    next.push_back(reason.fix);
  }
  return text + "\n";
}

std::string summary_text(const StatusModel& model, const StatusOptions& options) {
  std::string text = "Cluster Summary:\n  * Stack: corosync\n";
  text += formatted("  * Current DC: {}\n", dc_text(model, options.full));
  text += formatted("  * Last updated: {} on {}\n", iso_time(model.now_unix_ms), model.from);
  if (model.commit.index > 0) {
    const std::string when = model.changed_unix_ms == 0 ? "" : iso_time(model.changed_unix_ms) + " ";
    text += formatted("  * Last change:  {}by {}", when, escape_line(model.changed_by, 80));
    if (!model.changed_command.empty()) text += formatted(" via '{}'", escape_line(model.changed_command, 200));
    if (!model.changed_on.empty()) text += formatted(" on {}", escape_line(model.changed_on, 80));
    text += formatted(" (commit {})\n", model.commit.index);
  }
  if (model.job) {
    text += formatted("  * Planned job:  {}, begun {} by {}\n", escape_line(model.job->title, 200),
                      iso_time(model.job->began_ms), escape_line(model.job->author, 80));
  }
  if (model.solo) text += "  * Changes are stored on this node only until the other node returns\n";
  text += formatted("  * {} {} configured\n", model.nodes.size(), model.nodes.size() == 1 ? "node" : "nodes");
  return text + formatted("  * {}\n", instances_text(model));
}

std::string node_list_text(const StatusModel& model, const StatusOptions& options) {
  std::string text;
  std::vector<std::string> online;
  std::vector<std::string> offline;
  for (const auto& node : model.nodes) {
    if (options.by_node) {
      text += formatted("  * Node {}: {}:\n    * Resources:\n{}", node.name,
                        styled(to_string(node.state), options.color), items_on_node(model, node.name, options.color));
    } else if (options.full) {
      text +=
          formatted("  * Node {} ({}): {}{}\n", node.name, node.id.get(), styled(to_string(node.state), options.color),
                    node.why.empty() ? "" : " - " + escape_line(node.why, 200));
    } else if (node.state == NodeCondition::online) {
      online.push_back(node.name);
    } else if (node.state == NodeCondition::offline) {
      offline.push_back(node.name);
    } else {
      text += formatted("  * Node {}: {}\n", node.name, styled(to_string(node.state), options.color));
    }
  }
  if (!online.empty()) text += formatted("  * {}: [ {} ]\n", styled("Online", options.color), join(online, " "));
  if (!offline.empty()) text += formatted("  * {}: [ {} ]\n", styled("OFFLINE", options.color), join(offline, " "));
  return text;
}

std::string item_list_text(const StatusModel& model, const StatusOptions& options, bool devices) {
  std::string text;
  for (std::size_t at = 0; at < model.resources.size(); at += entries_at(model, at).size()) {
    const GroupStatus& group = model.resources[at];
    if (!group.clone.empty()) {
      if (!devices) text += clone_text(entries_at(model, at), options.color, false);
      continue;
    }
    std::string lines;
    for (const auto& item : group.items) {
      const bool inactive = item.role == RunState::stopped;
      if (is_device(item) != devices || (options.hide_inactive && inactive)) continue;
      lines += formatted("{}  * {}\t({}):\t {}\n", group.id.empty() ? "" : "  ", item.id, item.agent,
                         item_state_text(item, options.color));
    }
    if (!group.id.empty() && !lines.empty()) {
      const std::string_view flag = group.disabled ? " (disabled)" : group.unmanaged ? " (unmanaged)" : "";
      text += formatted("  * Resource Group: {}{}:\n", group.id, flag);
    }
    text += lines;
  }
  return text;
}

std::string status_text(const StatusModel& model, const StatusOptions& options) {
  std::string text = formatted("Cluster name: {}\n", model.cluster);
  text += health_text(model, options.color);
  text += warnings_text(model);
  if (options.shows("summary", true)) text += summary_text(model, options);
  if (model.maintenance_mode) {
    text +=
        "\n              *** Resource management is DISABLED ***\n"
        "  The cluster will not attempt to start, stop or recover services\n";
  }
  if (!model.nodes.empty() && options.shows("nodes", true)) text += "\nNode List:\n" + node_list_text(model, options);
  const std::string items = item_list_text(model, options, false) + item_list_text(model, options, true);
  if (options.shows("resources", true))
    text += "\nFull List of Resources:\n" + (items.empty() ? "  * No resources\n" : items);
  if (options.shows("attributes", options.full)) text += attributes_text(model);
  if (options.shows("failcounts", options.full)) text += migration_text(model);
  if (options.shows("bans", false)) text += bans_text(model);
  if (!model.failed_actions.empty() && options.shows("failures", true)) {
    text += "\nFailed Resource Actions:\n";
    for (const auto& action : model.failed_actions) text += formatted("  * {}\n", failed_action_text(action));
  }
  if (options.shows("fencing", true)) text += fencing_sections(model, options);
  text += options.incidents;
  if (!options.daemons.empty() && options.shows("summary", true)) text += "\n" + daemons_text(options);
  return without_repeated_quotes(text, model.failed_actions);
}

std::string check_line(const StatusModel& model) {
  constexpr std::size_t named_max = 10;  // NRPE cuts the line after 1,024 bytes, and the figures come last
  std::size_t online = 0;
  std::size_t started = 0;
  std::size_t services = 0;
  std::string what;
  std::optional<std::int64_t> proof;  // of the device that was proven longest ago
  for (const auto& node : model.nodes) online += node.online ? 1U : 0U;
  for (const auto& group : model.resources) {
    for (const auto& item : group.items) {
      started += item.active() ? 1U : 0U;
      if (item.proven_ms) proof = std::max(proof.value_or(0), *item.proven_ms);
    }
    if (group.items.empty() || is_device(group.items.front()) || !group.items.front().active()) continue;
    if (++services <= named_max) {
      what += formatted("{}{} on {}", what.empty() ? "" : ", ", group.id.empty() ? group.items.front().id : group.id,
                        group.items.front().nodes.front());
    }
  }
  if (services > named_max) what += formatted(" and {} more", services - named_max);
  if (model.reasons.empty()) {
    what += formatted("{}{} nodes online", what.empty() ? "" : ", ", online);
    if (proof) what += formatted(", fencing checked {} ago", age_text(*proof));
  } else {
    what = headline_of(model.reasons.front());
  }
  const std::string_view word = model.health == Health::down ? "CRITICAL" : to_string(model.health);
  std::string figures = formatted("nodes_online={};; resources_started={};;", online, started);
  // 60 s: two monitors of a device were missed; 300 s: nobody knows whether it works.
  if (proof) figures += formatted(" fence_age={}s;60;300", *proof / 1000);
  return formatted("DUET {} - {} | {}\n", word, what, figures);
}

std::string hosts_text(const StatusModel& model) {
  std::string text;
  for (const NodeStatus& node : model.nodes) {
    if (!node.host) continue;
    const bool is_current = node.online && !node.host->silent;
    text += formatted("  * {} {} on {}{}\n", node.name, is_current ? "runs" : "was last seen", node.host->address,
                      node.host->silent ? ", which does not answer" : "");
  }
  return text.empty() ? text : "\nHosts:\n" + text;
}

std::string nodes_by_state_text(const StatusModel& model) {
  std::string online;
  std::string standby;
  std::string standby_active;
  std::string maintenance;
  std::string offline;
  for (const auto& node : model.nodes) {
    std::string& line = !node.online          ? offline
                        : node.standby_active ? standby_active
                        : node.standby        ? standby
                        : node.maintenance    ? maintenance
                                              : online;
    line += " " + node.name;
  }
  return formatted(
      "Pacemaker Nodes:\n Online:{}\n Standby:{}\n Standby with resource(s) running:{}\n Maintenance:{}\n Offline:{}\n",
      online, standby, standby_active, maintenance, offline);
}

std::string fencing_history_text(const StatusModel& model) {
  std::string text;
  for (const auto& line : model.fencing_history) text += fence_event_text(line, false) + "\n";
  const std::size_t count = model.fencing_history.size();
  return text + formatted("{} {} found\n", count, count == 1 ? "event" : "events");
}

}  // namespace duet::cli
