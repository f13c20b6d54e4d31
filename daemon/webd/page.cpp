// SPDX-License-Identifier: Apache-2.0
// Each state is written as a word, and its colour only repeats that. Elements that can move or be opened have an id, by
// which the script keeps their focus and their open state.
#include "daemon/webd/page.hpp"

#include <algorithm>
#include <map>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/health/person_needed.hpp"
#include "daemon/webd/built_in.hpp"
#include "daemon/webd/page_history.hpp"
#include "status/overview.hpp"
#include "status/status_lines.hpp"
#include "status/style.hpp"
#include "status/time_text.hpp"
#include "status/why_text.hpp"

namespace duet::web {
namespace {

constexpr std::size_t failures_shown = 20;

Html pill(std::string_view tone, std::string_view word) {
  return Html{R"(<span class="pill {}">{}</span>)", tone, word};
}

Html tag(std::string_view word) {
  return Html{R"(<span class="tag">{}</span>)", word};
}

std::string_view class_of(cli::Tone tone) {
  constexpr std::array classes{"ok", "warning", "down", "unknown", "neutral"};
  return classes.at(static_cast<std::size_t>(tone));
}

/// A row that opens to the text of `duet why`.
Html explained(const std::string& id, const Html& name, const Html& state, const cli::Explanation& why) {
  return Html{R"(<details class="item" id="{}"><summary><span class="row"><span class="grow">{}</span>)"
              R"(<span class="state">{}</span></span></summary><pre>{}</pre></details>)",
              id, name, state, why.text};
}

Html resource_row(const Snapshot& snapshot, const GroupStatus& group, const ItemStatus& item, const std::string& node) {
  Html state;
  if (!group.clone.empty())
    state += tag(node.empty() && !group.instance_node.empty() ? "clone on " + group.instance_node : "clone");
  for (const ItemFlag flag : item.flags) state += tag(to_string(flag));
  if (const auto count = item.fail_counts.find(node); count != item.fail_counts.end()) {
    state += tag("fail count " + cli::count_text(count->second));
  }
  state += pill(class_of(cli::tone_of(snapshot.model, group, item)), cli::shown_role(item));
  // A resource that is active twice has a row on each node.
  const bool first = item.nodes.empty() || item.nodes.front() == node;
  return explained(
      (first ? "resource-" : "second-") + item.id + (group.instance_node.empty() ? "" : ":" + group.instance_node),
      Html{"<b>{}</b> <small>{}</small>", item.id, item.agent}, state,
      cli::why_resource(snapshot.view, snapshot.plan, item.id));
}

/// The resources on `node` by their groups; with an empty name, those that are on no node.
Html resources_on(const Snapshot& snapshot, const std::string& node) {
  Html list;
  for (const GroupStatus& group : snapshot.model.resources) {
    Html rows;
    for (const ItemStatus& item : group.items) {
      const bool there = node.empty() ? item.nodes.empty() : std::ranges::contains(item.nodes, node);
      if (there && !cli::is_device(item)) rows += resource_row(snapshot, group, item, node);
    }
    if (rows.empty()) continue;
    list += group.id.empty() ? rows : Html{R"(<div class="group"><h3>Group {}</h3>{}</div>)", group.id, rows};
  }
  return list;
}

Html node_card(const Snapshot& snapshot, const NodeStatus& node) {
  Html tags;
  if (node.name == snapshot.model.from) tags += tag("this node");
  if (node.dc) tags += tag("coordinator");
  if (node.leaving) tags += tag("leaving");
  const std::string_view tone = class_of(cli::tone_of(snapshot.model, node));
  Html resources = resources_on(snapshot, node.name);
  if (resources.empty()) resources = Html{R"(<p class="empty">No resources on this node.</p>)"};
  return Html{R"(<section class="card node {}" id="node-{}">{}{}</section>)", tone, node.name,
              explained("why-" + node.name, Html{"<h2>{}</h2>{}", node.name, tags}, pill(tone, to_string(node.state)),
                        cli::why_node(snapshot.view, node.id)),
              resources};
}

Html nodes_section(const Snapshot& snapshot) {
  Html cards;
  for (const NodeStatus& node : snapshot.model.nodes) cards += node_card(snapshot, node);
  Html section{R"(<div class="pair" id="nodes">{}</div>)", cards};
  if (const Html stopped = resources_on(snapshot, ""); !stopped.empty()) {
    section += Html{R"(<section class="card" id="stopped"><h2>Not running</h2>{}</section>)", stopped};
  }
  return section;
}

/// It is meant to run, but it is unmanaged or in maintenance.
bool is_left_to_people(const ItemStatus& item) {
  return !item.managed && !item.disabled;
}

Html figures(const Snapshot& snapshot) {
  const StatusModel& model = snapshot.model;
  std::size_t wanted = 0;
  std::size_t running = 0;
  for (const GroupStatus& group : model.resources) {
    for (const ItemStatus& item : group.items) {
      if (cli::is_device(item) || !(item.should_run || item.active() || is_left_to_people(item))) continue;
      ++wanted;
      if (item.active()) ++running;
    }
  }
  const auto online = std::count_if(model.nodes.begin(), model.nodes.end(), [](const auto& n) { return n.online; });
  return Html{R"(<dl class="figures"><div><dt>Nodes online</dt><dd>{} <small>of {}</small></dd></div>)"
              R"(<div><dt>Resources running</dt><dd>{} <small>of {}</small></dd></div>)"
              R"(<div><dt>Quorum</dt><dd>{}</dd></div></dl>)",
              online,
              model.nodes.size(),
              running,
              wanted,
              model.quorate ? "Yes" : "No"};
}

Html health_section(const Snapshot& snapshot) {
  const StatusModel& model = snapshot.model;
  Html reasons;
  std::map<std::string, int> seen;
  for (const Finding& reason : model.reasons) {
    const std::string id = formatted("{}:{}:{}", to_string(reason.code), reason.subject, reason.node);
    reasons += Html{R"(<li class="{}" id="reason-{}:{}"><span>{}</span>{}</li>)",
                    ascii_lower(to_string(health_of(reason.severity))),
                    id,
                    ++seen[id],
                    reason.text,
                    reason.fix.empty() ? Html{} : Html{"<code>{}</code>", reason.fix}};
  }
  if (model.job) reasons += Html{R"(<li class="ok"><span>Planned job: {}</span></li>)", model.job->title};
  std::string meaning = "Everything that should run is running, and failover is ready.";
  if (model.disabled > 0) meaning = "Everything that is enabled is running, but something is disabled.";
  const auto has_unattended = [](const GroupStatus& group) {
    return std::ranges::any_of(group.items, is_left_to_people);
  };
  if (model.health == Health::warning) {
    meaning = std::ranges::any_of(model.resources, has_unattended)
                  ? "What is unmanaged or in maintenance is not recovered, and may be down unnoticed."
                  : "No service is down, but the cluster needs attention.";
  }
  if (model.health == Health::down) meaning = "Something is not running as it should.";
  if (model.health == Health::unknown) meaning = "This node cannot tell what is running.";
  if (const auto call = call_among(model.reasons)) meaning = "Action is needed: " + headline_of(*call);
  return Html{R"(<section class="card health {}" id="health"><div class="verdict"><div role="status">)"
              R"(<h2><span class="unseen">Health: </span>{}</h2><p>{}</p></div>{}</div>{}</section>)",
              ascii_lower(to_string(model.health)),
              to_string(model.health),
              meaning,
              figures(snapshot),
              reasons.empty() ? reasons : Html{R"(<ul class="reasons">{}</ul>)", reasons}};
}

/// A narrow screen wraps the rows, and shows the heading in each cell.
Html overview_cell(const std::string& heading, const cli::OverviewCell& cell) {
  return Html{R"(<td data-label="{}">{}</td>)", heading,
              cell.tone ? pill(class_of(*cell.tone), cell.text) : Html{"{}", cell.text}};
}

Html overview_section(const Snapshot& snapshot) {
  Html tables;
  for (const cli::OverviewTable& table : cli::overview_tables(snapshot.view, snapshot.model, snapshot.events)) {
    Html rows;
    for (const auto& row : table) {
      Html cells;
      for (std::size_t column = 0; column < row.size(); ++column) {
        const std::string& heading = table.front()[column].text;
        cells +=
            &row == &table.front() ? Html{R"(<th scope="col">{}</th>)", heading} : overview_cell(heading, row[column]);
      }
      rows += Html{"<tr>{}</tr>", cells};
    }
    if (table.size() > 1) tables += Html{"<table>{}</table>", rows};
  }
  return Html{
      R"(<section class="card" id="overview"><h2>Overview</h2><div class="tables" tabindex="0">{}</div></section>)",
      tables};
}

Html links_card(const Snapshot& snapshot) {
  Html rows;
  for (const Link& link : snapshot.links) {
    rows += Html{R"(<li class="row"><span class="grow"><b>Link {}</b> <small>{} &harr; {}</small></span>{}</li>)",
                 link.number, link.own_address, link.peer_address, link.up ? pill("ok", "up") : pill("down", "down")};
  }
  return Html{R"(<section class="card" id="links"><h2>Links</h2>{}</section>)",
              rows.empty() ? Html{R"(<p class="empty">No link could be read from corosync.conf.</p>)"}
                           : Html{R"(<ul class="rows">{}</ul>)", rows}};
}

Html device_state(const ItemStatus& item) {
  if (item.disabled) return pill("neutral", "disabled");
  if (item.failed) return pill("down", "failed");
  return item.active() ? pill("ok", "healthy") : pill("warning", "unproven");
}

Html devices_card(const Snapshot& snapshot) {
  Html rows;
  for (const GroupStatus& group : snapshot.model.resources) {
    for (const ItemStatus& item : group.items) {
      if (!cli::is_device(item)) continue;
      rows += explained("device-" + item.id, Html{"<b>{}</b> <small>{}</small>", item.id, item.note},
                        device_state(item), cli::why_device(snapshot.view, item.id));
    }
  }
  if (rows.empty()) rows = Html{R"(<p class="empty">No fence device is configured.</p>)"};
  return Html{R"(<section class="card" id="devices"><h2>Fence devices {}</h2>{}</section>)",
              snapshot.model.stonith_enabled ? Html{} : pill("warning", "fencing is disabled"), rows};
}

Html sbd_section(const Snapshot& snapshot) {
  Html rows;
  for (const NodeStatus& node : snapshot.model.nodes) {
    if (!node.fitness.sbd) continue;
    for (const SbdDisk& disk : node.fitness.sbd->disks) {
      rows += Html{R"(<li class="row"><span class="grow"><b>{}</b> <small>on {}</small></span>{}</li>)", disk.path,
                   node.name, disk.fault.empty() ? pill("ok", "healthy") : pill("down", disk.fault)};
    }
  }
  if (rows.empty()) return {};
  return Html{R"(<section class="card" id="sbd"><h2>sbd disks</h2><ul class="rows">{}</ul></section>)", rows};
}

Html failures_section(const Snapshot& snapshot) {
  const StatusModel& model = snapshot.model;
  Html rows;
  const auto add = [&rows](const std::string& text, const Html& state) {
    rows += Html{R"(<li class="row"><span class="grow">{}</span>{}</li>)", text, state};
  };
  for (auto line = model.failed_fencing.rbegin(); line != model.failed_fencing.rend(); ++line) {
    add(cli::fence_event_text(*line, true), pill(line->later_success ? "neutral" : "down", "fencing"));
  }
  const std::vector<FailedAction>& actions = model.failed_actions;
  for (std::size_t age = 0; age < std::min(actions.size(), failures_shown); ++age) {
    const FailedAction& action = actions[actions.size() - 1 - age];
    add(cli::failed_action_text(action),
        action.count == 0 ? pill("neutral", "ignored") : pill("down", "fail count " + cli::count_text(action.count)));
  }
  if (actions.size() > failures_shown) {
    add(formatted("{} older failures; 'duet status' lists them.", actions.size() - failures_shown), Html{});
  }
  if (rows.empty()) return {};
  return Html{R"(<section class="card" id="failures"><h2>Failures</h2><ul class="rows">{}</ul></section>)", rows};
}

Html last_change(const StatusModel& model) {
  if (model.changed_unix_ms == 0) return {};
  return Html{"<p>Commit {} by {} at {}: <code>{}</code></p>", model.commit.index, model.changed_by,
              time_element(model.changed_unix_ms), model.changed_command};
}

Html content(const Snapshot& snapshot) {
  return Html{R"({}{}{}{}<div class="pair" id="infrastructure">{}{}</div>{}{}{})",
              health_section(snapshot),
              overview_section(snapshot),
              nodes_section(snapshot),
              failures_section(snapshot),
              links_card(snapshot),
              devices_card(snapshot),
              sbd_section(snapshot),
              incidents_section(snapshot),
              events_section(snapshot)};
}

Html outage_banner(const Snapshot* snapshot, const std::string& outage) {
  if (outage.empty()) return {};
  const Html last = snapshot == nullptr
                        ? Html{"Unless this node is just booting, run there: <code>duet cluster start</code>"}
                        : Html{"Below is the state as of {}.", time_element(snapshot->model.now_unix_ms)};
  return Html{R"(<p class="banner" id="outage" role="alert"><b>{}</b> {}. {}</p>)",
              snapshot == nullptr ? "No status." : "Stale.", outage, last};
}

}  // namespace

std::string page_html(const Snapshot* snapshot, const std::string& outage) {
  const bool known = snapshot != nullptr;
  const bool stale = !outage.empty() || !known;
  const std::string cluster = known ? snapshot->model.cluster : "Duet";
  const std::string_view state = stale ? "STALE" : to_string(snapshot->model.health);
  const Html origin = known ? Html{"as seen by <b id=\"from\">{}</b>", snapshot->model.from} : Html{};
  const Html updated = known ? time_element(snapshot->model.now_unix_ms) : Html{};
  return Html{
      R"(<!DOCTYPE html><html lang="en"><head><meta charset="utf-8">)"
      R"(<meta name="viewport" content="width=device-width, initial-scale=1"><title>{} &middot; {}</title>)"
      R"(<link rel="icon" href="icon-{}.svg"><link rel="stylesheet" href="page.css">)"
      R"(<script src="page.js" defer></script><noscript><meta http-equiv="refresh" content="5"></noscript>)"
      R"(</head><body><p class="banner" id="offline" role="alert" hidden></p><div id="page" class="{}">)"
      R"(<header id="top"><span class="logo" aria-hidden="true"></span><h1>{}</h1><p>{}</p>)"
      R"(<p class="freshness"><span class="live">Live</span><span class="not-live">Stale</span> {}</p></header>)"
      R"({}<main id="main">{}</main><footer id="bottom">{}<p><a href="metrics">Metrics</a> )"
      R"(<a href="api/status">Status JSON</a> <a href="api/events">Events JSON</a> Duet {}, read-only</p>)"
      R"(</footer></div></body></html>)",
      state,
      cluster,
      ascii_lower(state),
      stale ? "stale" : "",
      cluster,
      origin,
      updated,
      outage_banner(snapshot, outage),
      known ? content(*snapshot) : Html{},
      known ? last_change(snapshot->model) : Html{},
      program_version}
      .take();
}

}  // namespace duet::web
