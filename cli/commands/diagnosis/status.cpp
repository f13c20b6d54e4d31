// SPDX-License-Identifier: Apache-2.0
// status and what belongs to it.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/change/waiting/wait.hpp"
#include "cli/commands/configuration/show.hpp"
#include "cli/commands/diagnosis/status_sections.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/formats/cib/status_xml.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/members.hpp"
#include "status/events.hpp"
#include "status/overview.hpp"
#include "status/status_json.hpp"
#include "status/status_lines.hpp"
#include "status/style.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

StatusOptions options_of(Shell& shell, const Invocation& call, const StatusModel& model) {
  StatusOptions options;
  options.full = call.has("full");
  options.hide_inactive = call.has("hide-inactive");
  options.color = shell.color();
  options.daemons = daemon_lines(shell, model);
  return options;
}

Outcome<StatusModel> get_model(Shell& shell) {
  auto view = DUET_TRY(shell.view());
  return status_model(*view, plan_of(*view));
}

Exit check_exit(Health health) {
  switch (health) {
    case Health::ok:
      return Exit::ok;
    case Health::warning:
      return static_cast<Exit>(1);
    case Health::down:
      return static_cast<Exit>(2);
    case Health::unknown:
      return static_cast<Exit>(3);
  }
  return static_cast<Exit>(3);
}

/// Who looks in the morning shall see what happened in the night.
std::string recent_incidents(Shell& shell) {
  const auto view = shell.view();
  const auto events = shell.events(0);
  return view && events ? incident_sections(*events, **view) : "";
}

Outcome<std::string> whole(Shell& shell, const Invocation& call, const StatusModel& model) {
  const StatusOptions options = options_of(shell, call, model);
  if (call.has("compact")) {
    const auto events = shell.events(0).value_or(std::vector<ClusterEvent>{});  // a configuration file has none
    return overview_text(**shell.view(), model, events, {options.color, options.hide_inactive});
  }
  if (selects_sections(call)) return selected_status(shell, call, model, options);
  if (shell.format == Format::xml) {
    auto view = DUET_TRY(shell.view());
    return status_xml(*view, model);
  }
  if (shell.format == Format::json) return status_json(model, options);
  const bool classic = shell.format == Format::classic || shell.machine().classic_status;
  if (classic) return classic_status_text(model, options);
  StatusOptions more = options;
  more.incidents = recent_incidents(shell);
  return status_text(model, more);
}

/// `-w`: again at each change, until interrupted.
Outcome<Exit> watch(Shell& shell, const Invocation& call) {
  while (true) {
    auto model = DUET_TRY(get_model(shell));
    const auto text = DUET_TRY(whole(shell, call, model));
    shell.say(shell.out_terminal() ? "\033[H\033[2J" + text : text + "\n");
    if (shell.unread()) return Exit::ok;
    DUET_TRY(shell.refresh(30s));
  }
}

}  // namespace

Outcome<Exit> status(Shell& shell, const Invocation& call) {
  if (selects_sections(call) && !call.args.empty())
    return usage_failure("the status of one object has no sections", "leave out " + call.args[0]);
  if (call.has("compact") && (!call.args.empty() || selects_sections(call) || call.has("full") || call.has("check") ||
                              shell.format != Format::text))
    return usage_failure("--compact is a layout of its own", "combine it only with --hide-inactive and -w");
  if (call.has("watch")) return watch(shell, call);
  auto model = get_model(shell);
  if (!model) {
    if (!call.has("check")) return std::unexpected(model.error());
    shell.out(formatted("DUET UNKNOWN - {}\n", model.error().what));
    return static_cast<Exit>(3);
  }
  if (call.has("check")) {
    shell.out(check_line(*model));
    return check_exit(model->health);
  }
  if (!call.args.empty()) return status_of(shell, call.args[0], std::move(*model));
  const auto text = DUET_TRY(whole(shell, call, *model));
  shell.out(text);
  return Exit::ok;
}

Outcome<Exit> status_resources(Shell& shell, const Invocation& call) {
  return resource_status(shell, call);
}

Outcome<Exit> status_nodes(Shell& shell, const Invocation& call) {
  auto model = DUET_TRY(get_model(shell));
  if (shell.format == Format::json) {
    shell.out(status_json(model, {}));
    return Exit::ok;
  }
  const std::string kind = call.args.empty() ? "" : call.args[0];
  if (!kind.empty() && kind != "corosync" && kind != "both" && kind != "config") {
    return usage_failure(formatted("unknown node list {}", cited(kind)), "corosync, both or config");
  }
  std::string online;
  std::string offline;
  std::string all;
  auto view = DUET_TRY(shell.view());
  for (const auto& node : view->effective.nodes) {
    const auto state = view->state.nodes.find(node.id);
    const bool there = state != view->state.nodes.end() && state->second.in_corosync;
    (there ? online : offline) += " " + node.name;
    all += " " + node.name;
  }
  if (kind == "corosync" || kind == "both")
    shell.out(formatted("Corosync Nodes:\n Online:{}\n Offline:{}\n", online, offline));
  if (kind == "config") shell.out(formatted("Corosync Nodes:\n{}\nPacemaker Nodes:\n{}\n", all, all));
  if (kind.empty() || kind == "both") shell.out(nodes_by_state_text(model));
  return Exit::ok;
}

Outcome<Exit> status_cluster(Shell& shell, const Invocation& call) {
  auto model = DUET_TRY(get_model(shell));
  const StatusOptions options = options_of(shell, call, model);
  if (shell.format == Format::json) {
    shell.out(status_json(model, options));
    return Exit::ok;
  }
  std::string text = "Cluster Status:\n";
  const std::string body = health_text(model, options.color) + summary_text(model, options) + "Node List:\n" +
                           node_list_text(model, options);
  for (const auto line : split(body, '\n')) text += formatted(" {}\n", line);
  shell.out(text);
  return Exit::ok;
}

Outcome<Exit> cluster_status(Shell& shell, const Invocation& call) {
  return status_cluster(shell, call);
}

Outcome<Exit> status_groups(Shell& shell, const Invocation& call) {
  return group_list(shell, call);
}

Outcome<Exit> status_corosync(Shell& shell, const Invocation& call) {
  Invocation nodes = call;
  nodes.args = {"corosync"};
  return status_nodes(shell, nodes);
}

Outcome<Exit> status_wait(Shell& shell, const Invocation& call) {
  Invocation with_limit = call;
  with_limit.options.emplace_back("wait", call.args.empty() ? "" : call.args[0]);
  auto limit = DUET_TRY(wait_limit(with_limit));
  auto rested = wait_for(shell, Goal{}, limit);
  if (rested && shell.format == Format::json) shell.out(answer_json(*rested == Exit::ok));
  return rested;
}

}  // namespace duet::cli
