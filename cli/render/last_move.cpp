// SPDX-License-Identifier: Apache-2.0
// Three records explain a move: a commit after which the policy wants the resource here and before which it wanted it
// there, failures that bar it from there, and the fencing of the node there.
#include "cli/render/last_move.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/escape.hpp"
#include "core/message/ipc_compat.hpp"
#include "core/model/members.hpp"
#include "core/policy/plan.hpp"
#include "status/status_parts.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

struct Cause {
  std::int64_t unix_ms = 0;
  std::string text;
};

/// Where the resource is, or was last, and the node that it can have come from.
struct Move {
  const Node* from = nullptr;
  const Node* to = nullptr;
  bool runs = false;
};

std::optional<NodeId> place_of(const ResourceState& resource) {
  for (const Activity activity : {Activity::running, Activity::failed}) {
    for (const auto& [node, on] : resource.on) {
      if (on.activity == activity) return node;
    }
  }
  return resource.last_node;
}

std::optional<Move> move_of(const ClusterView& view, const ObjectId& id) {
  const auto resource = view.state.resources.find(id);
  if (resource == view.state.resources.end()) return std::nullopt;
  const auto place = place_of(resource->second);
  if (!place) return std::nullopt;
  Move move;
  for (const Node& node : view.effective.nodes) (node.id == *place ? move.to : move.from) = &node;
  if (move.to == nullptr || move.from == nullptr) return std::nullopt;
  const auto on = resource->second.on.find(*place);
  move.runs = on != resource->second.on.end() && on->second.activity == Activity::running;
  return move;
}

/// Both nodes well, without failures; what is together with the resource now was together with it on `from`.
ClusterState quiet_state(const ClusterView& view, const ClusterConfig& config, const Move& move) {
  ClusterState state;
  std::uint64_t number = 0;
  for (const Node& node : config.nodes) {
    NodeState& there = state.nodes[node.id];
    there.membership = Membership::joined;
    there.in_corosync = there.reported = true;
    there.joined_at = ++number;
  }
  for (const Primitive& primitive : config.primitives) {
    const auto known = view.state.resources.find(primitive.id);
    const auto now = known == view.state.resources.end() ? std::nullopt : place_of(known->second);
    const NodeId place = !now || *now == move.to->id ? move.from->id : *now;
    ResourceState& resource = state.resources[primitive.id];
    resource.last_node = place;
    for (const Node& node : config.nodes) {
      ResourceOnNode& on = resource.on[node.id];
      on.probed = true;
      on.activity = node.id == place ? Activity::running : Activity::stopped;
    }
  }
  return state;
}

/// Where the policy wants it with this configuration if it is on `from` and all is well.
std::optional<NodeId> wanted(const ClusterView& view, ClusterConfig config, const Move& move, const ObjectId& id) {
  config.properties["stonith-enabled"] = "false";  // whether fencing was ready then is another question
  const ClusterState state = quiet_state(view, config, move);
  const Plan plan = make_plan(PolicyInput{config, state, true, {}});
  const auto placed = plan.placement.find(id);
  return placed == plan.placement.end() ? std::nullopt : placed->second.node;
}

/// The newest commit that takes the resource from one node to the other.
void add_commit(const ClusterView& view, const HistoryReply& history, const Move& move, const ObjectId& id,
                std::vector<Cause>& causes) {
  const auto& items = history.items;
  for (std::size_t i = items.size(); i-- > 1;) {
    if (items[i - 1].config.primitive(id) == nullptr) return;  // created by the next one: it was nowhere before
    if (wanted(view, items[i].config, move, id) != move.to->id) continue;
    if (wanted(view, items[i - 1].config, move, id) != move.from->id) continue;
    causes.push_back(
        {items[i].unix_ms, fmt::format("commit {} by {}: {}", items[i].position.index, escape_line(items[i].author, 80),
                                       escape_line(items[i].command, 200))});
    return;
  }
}

bool is_failure(const Why& why) {
  constexpr std::array failures{Reason::hard_failure, Reason::start_failed, Reason::migration_threshold,
                                Reason::on_fail_ban};
  return std::ranges::count(failures, why.reason) > 0;
}

/// Failures there, of the resource or of others in its group, that keep it away from there until now.
void add_failures(const ClusterView& view, const Plan& plan, const Move& move, const ObjectId& id,
                  std::vector<Cause>& causes) {
  for (const ObjectId& member : with_its_group(view.effective, id)) {
    const auto placed = plan.placement.find(member);
    const ResourceOnNode* there = view.state.find(member, move.from->id);
    if (placed == plan.placement.end() || there == nullptr) continue;
    const auto verdict = placed->second.verdicts.find(move.from->id);
    if (verdict == placed->second.verdicts.end()) continue;
    const auto& reasons = verdict->second.why;
    const auto why = std::find_if(reasons.begin(), reasons.end(), is_failure);
    if (why == reasons.end()) continue;
    std::int64_t last = 0;
    for (const FailureRecord& failure : there->failures) last = std::max(last, failure.last.unix_ms);
    causes.push_back({last, fmt::format("{}: {}", member, escape_line(why->text, 300))});
  }
}

/// When the resource first started on its node after it had last started on the other; empty if the timeline lacks it.
std::optional<std::int64_t> arrival_time(const std::vector<ClusterEvent>& events, const Move& move,
                                         const ObjectId& id) {
  std::optional<std::int64_t> arrival;
  for (const ClusterEvent& event : events) {
    if (event.subject != id || step_of(event) != EventStep::started) continue;
    if (event.node != move.to->id) {
      arrival.reset();
    } else if (!arrival) {
      arrival = event.unix_ms;
    }
  }
  return arrival;
}

/// Not a fencing after the arrival: that was of the passive node, and moved nothing.
void add_fencing(const ClusterView& view, const Move& move, std::optional<std::int64_t> arrival,
                 std::vector<Cause>& causes) {
  const auto& events = view.state.fencing;
  const auto last = std::find_if(events.rbegin(), events.rend(), [&](const FenceEvent& event) {
    return event.target == move.from->id && event.outcome == FenceOutcome::succeeded &&
           (!arrival || event.unix_ms <= *arrival);
  });
  if (last == events.rend()) return;
  const std::string by = view.effective.node_name(last->by);
  causes.push_back({last->unix_ms,
                    last->device.empty() || last->manual
                        ? fmt::format("{} was confirmed to be off by an administrator on {}", move.from->name, by)
                        : fmt::format("{} was fenced by {} ({})", move.from->name, by, escape_line(last->device, 80))});
}

}  // namespace

LastMove last_move(const ClusterView& view, const Plan& plan, const HistoryReply& history,
                   const std::vector<ClusterEvent>& events, const std::string& id) {
  const Group* group = view.effective.group(id);
  const ObjectId subject = group == nullptr || group->members.empty() ? id : group->members.front();
  const auto move = move_of(view, subject);
  if (!move) return {fmt::format("{} has not run yet, as far as {} knows.\n", id, view.node_name), false};
  std::vector<Cause> causes;
  add_commit(view, history, *move, subject, causes);
  add_failures(view, plan, *move, subject, causes);
  add_fencing(view, *move, arrival_time(events, *move, subject), causes);
  std::stable_sort(causes.begin(), causes.end(),
                   [](const Cause& one, const Cause& other) { return one.unix_ms > other.unix_ms; });
  LastMove told;
  told.known = !causes.empty();
  told.text = fmt::format("{} {} {}.", id, move->runs ? "runs on" : "was last on", move->to->name);
  if (told.known) {
    told.text += fmt::format(" It last moved there from {} because of (newest first):\n", move->from->name);
    for (const Cause& cause : causes) told.text += fmt::format("  {}  {}\n", iso_time(cause.unix_ms), cause.text);
  } else {
    told.text += fmt::format(
        " The reason is unknown: no recorded commit, failure or fencing explains a move from {}.\n", move->from->name);
  }
  const NodeStatus from = node_status(view, *move->from);
  if (!from.online) {
    told.text += fmt::format("  {} is {} now{}\n", from.name, from.state,
                             from.why.empty() ? "" : ": " + escape_line(from.why, 200));
  }
  told.text += "Not recorded: moves caused by 'duet resource move' or by a node that left cleanly and rejoined.\n";
  return told;
}

}  // namespace duet::cli
