// SPDX-License-Identifier: Apache-2.0
// See drill_watch.hpp.
#include "cli/commands/drills/drill_watch.hpp"

#include <algorithm>
#include <array>

#include "core/base/format.hpp"
#include "core/health/clones.hpp"
#include "core/health/status_model.hpp"
#include "core/message/ipc_compat.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "core/model/reports/finding_traits.hpp"
#include "status/incidents.hpp"

namespace duet::cli {

namespace {

constexpr std::array known_methods{
    DrillMethod{"sysrq", DrillFault::panic, true, "its kernel panics"},
    DrillMethod{"poweroff", DrillFault::power_off, true, "it is powered off to simulate a power cut"},
    DrillMethod{"network", DrillFault::network, true, "all its network traffic is dropped for a minute"},
    DrillMethod{"freeze", DrillFault::freeze, true, "its corosync and duetd are frozen for a minute"},
    DrillMethod{"corosync", DrillFault::corosync, true, "its corosync is killed"},
    DrillMethod{"duetd", DrillFault::duetd, false, "its duetd is killed and then restarted by systemd"},
    DrillMethod{"resource", DrillFault::resource, false, "one of its resources is killed, or loses its address"}};

/// Where nothing is to be interrupted, clients may wait for a lost packet (1 s), and not for more.
constexpr std::int64_t pause_max_ms = 1'500;

}  // namespace

std::span<const DrillMethod> drill_methods() {
  return known_methods;
}

const DrillMethod* find_drill_method(std::string_view name) {
  const auto* const found = std::find_if(known_methods.begin(), known_methods.end(),
                                         [&](const DrillMethod& method) { return method.name == name; });
  return found == known_methods.end() ? nullptr : found;
}

std::vector<ObjectId> running_there(const ClusterView& view, NodeId node) {
  std::vector<ObjectId> ids;
  for (const Primitive& primitive : view.effective.primitives) {
    const ResourceOnNode* on = view.state.find(primitive.id, node);
    if (on != nullptr && on->activity == Activity::running) ids.push_back(primitive.id);
  }
  return ids;
}

bool DrillReport::serves_after(const ClusterEvent& event) const {
  if (!promoted.contains(event.subject)) return step_of(event) == EventStep::started;
  return event.facts && event.facts->action == EventAction::promote && event.facts->result == EventResult::ok;
}

DrillWatch::DrillWatch(const DrillMethod& method, const ClusterView& before, NodeId target, const ObjectId& resource)
    : method_{method}, target_{target} {
  report_.method = method.name;
  report_.target = before.effective.node_name(target);
  report_.resource = resource;
  report_.observer = before.node_name;
  if (method.fenced) report_.stopped = running_there(before, target);
  if (!resource.empty()) report_.stopped = {resource};
  for (const ObjectId& id : report_.stopped) {
    if (std::ranges::contains(promoted_nodes(before, id), target)) report_.promoted.insert(id);
  }
  if (method.fenced) {
    // The other instance of a clone goes on serving.
    const std::vector<ObjectId> surviving = running_there(before, before.self);
    std::erase_if(report_.stopped, [&](const ObjectId& id) {
      return before.effective.clone_around(id) != nullptr && !report_.promoted.contains(id) &&
             std::ranges::contains(surviving, id);
    });
  }
  for (const Node& node : before.effective.nodes) {
    if (node.id == target && method.fenced) continue;
    for (const ObjectId& id : running_there(before, node.id)) copies_.emplace(id, node.id);
  }
  down_.insert(report_.stopped.begin(), report_.stopped.end());
  for (const FenceEvent& event : before.state.fencing) old_fencings_.insert(event.id);
}

void DrillWatch::take(const ClusterEvent& event) {
  report_.events.push_back(event);
  const EventStep step = step_of(event);
  if (step == EventStep::joined && event.node == target_) back_ = true;
  if (step == EventStep::started && event.node) copies_.emplace(event.subject, *event.node);
  if (step == EventStep::stopped) {
    if (event.node && !copies_.contains({event.subject, *event.node})) return;  // the stop after a failed probe
    if (down_.empty()) ++more_interruptions_;
    down_.insert(event.subject);
  } else if (report_.serves_after(event) && down_.erase(event.subject) > 0) {
    if (event.subject == report_.resource) back_ = true;
    if (method_.fenced && event.node == target_ && more_interruptions_ > 0) moved_back_ = true;
  }
}

/// Later interruptions, such as a failback, are complaints, and do not lengthen this time.
void DrillWatch::find_recovery(const ClusterView& view) {
  if (report_.served_ms || report_.stopped.empty()) return;
  std::map<ObjectId, std::optional<std::int64_t>> ends;  // of each service's first outage since the fault
  for (const Incident& incident : incidents_in(report_.events, view)) {
    for (const OutageRecord& outage : incident.outages) {
      if (outage.end_ms() < report_.began_ms) continue;
      ends[outage.service] =
          outage.state == OutageRecord::State::served ? std::optional{outage.end_ms()} : std::nullopt;
    }
  }
  std::int64_t last = 0;
  for (const ObjectId& id : report_.stopped) {
    const auto end = ends[outermost(view.effective, id)];
    if (!end) return;
    last = std::max(last, *end);
  }
  report_.served_ms = last - report_.began_ms;
}

void DrillWatch::see(const ClusterView& view, const std::vector<ClusterEvent>& news) {
  for (const ClusterEvent& event : news) take(event);
  find_recovery(view);
  for (const FenceEvent& event : view.state.fencing) {
    const bool done = event.outcome == FenceOutcome::succeeded && !old_fencings_.contains(event.id);
    if (done && fenced_.emplace(event.id, event.target).second) {
      report_.fenced.push_back(view.effective.node_name(event.target));
    }
  }
  ++report_.looks;
  const StatusModel status = status_model(view, plan_of(view));
  for (const GroupStatus& group : status.resources) {
    for (const ItemStatus& item : group.items) {
      if (item.nodes.size() > 1 && item.active() && !item.agent.starts_with("stonith:")) report_.twice.insert(item.id);
      const bool is_exclusive = item.promotable && clone_options(view.effective, item.id)->promoted_max < 2;
      if (is_exclusive && promoted_nodes(view, item.id).size() > 1) report_.twice.insert(item.id);
    }
  }
  const auto fault = std::ranges::find_if(status.reasons, hinders_planned_work);
  trouble_ = fault == status.reasons.end() ? "" : fault->text;
  whole_ = back_ && down_.empty() && fault == status.reasons.end();
  if (!whole_) {
    report_.whole_ms.reset();
  } else if (!report_.whole_ms) {
    report_.whole_ms = view.now_unix_ms - report_.began_ms;
  }
}

bool DrillWatch::saw(EventAction action, EventResult result) const {
  return std::ranges::any_of(report_.events, [&](const ClusterEvent& event) {
    return event.node == target_ && event.facts && event.facts->action == action && event.facts->result == result;
  });
}

void DrillWatch::judge_fencing() {
  const auto times = std::count(report_.fenced.begin(), report_.fenced.end(), report_.target);
  const auto others = static_cast<std::ptrdiff_t>(report_.fenced.size()) - times;
  if (others > 0) report_.complaints.push_back(formatted("{} was fenced", report_.observer));
  if (method_.fenced && times == 0) {
    report_.complaints.push_back(formatted("{} was not fenced", report_.target));
    if (saw(EventAction::fence, EventResult::cancelled) && saw(EventAction::boot, EventResult::ok)) {
      report_.complaints.push_back(
          formatted("{} rebooted before the fence device had confirmed, so no takeover was tested; delay the start "
                    "of corosync at its boot (with sbd, by msgwait), and repeat the test",
                    report_.target));
    }
  }
  if (!method_.fenced && times > 0) {
    report_.complaints.push_back(
        formatted("{} was fenced, although this fault should not cause fencing", report_.target));
  }
  if (method_.fenced && times > 1) {
    report_.complaints.push_back(formatted("{} was fenced {} times", report_.target, times));
  }
}

void DrillWatch::judge_service() {
  for (const ObjectId& id : report_.twice) report_.complaints.push_back(formatted("{} ran on both nodes", id));
  for (const ObjectId& id : down_) report_.complaints.push_back(formatted("{} has not started again", id));
  if (more_interruptions_ > 0) {
    report_.complaints.emplace_back(report_.stopped.empty() ? "a resource that should have kept running was interrupted"
                                    : moved_back_
                                        ? "a resource moved back after its recovery; raise its resource-stickiness"
                                        : "a resource was interrupted again after its recovery; duet events shows why");
  }
  if (report_.probed.empty()) return;
  if (report_.probe.silent_ms > pause_max_ms) {
    report_.complaints.push_back(report_.probed + " no longer answers");
  } else if (report_.stopped.empty() && report_.probe.longest_ms > pause_max_ms) {
    report_.complaints.push_back(report_.probed + " was temporarily unavailable");
  }
}

DrillReport DrillWatch::end(const std::string& probed, const ProbeFinding& probe) {
  report_.probed = probed;
  report_.probe = probe;
  judge_fencing();
  judge_service();
  if (!whole_) {
    report_.complaints.push_back("the cluster has not recovered: " +
                                 (trouble_.empty() ? "the fault had no visible effect" : trouble_));
  }
  return std::move(report_);
}

}  // namespace duet::cli
