// SPDX-License-Identifier: Apache-2.0
// See counters.hpp.
#include "daemon/webd/counters.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/health/status_model.hpp"
#include "status/fail_overs.hpp"

namespace duet::web {
namespace {

/// Nothing that could still belong to a failover is running or about to begin.
bool is_at_rest(const ClusterView& view) {
  if (!view.fencing.empty()) return false;
  for (const auto& [id, resource] : view.state.resources) {
    for (const auto& [node, on] : resource.on) {
      if (on.pending && on.pending->action != Action::monitor) return false;
    }
  }
  const Plan plan = plan_of(view);
  return plan.fences.empty() && std::none_of(plan.operations.begin(), plan.operations.end(), [](const PlannedOp& op) {
           return op.ready && op.action != Action::monitor;
         });
}

/// The cause of the failover's first fencing. A node that is known to be down without a fencing counts as lost.
CauseKind cause_of(const cli::FailOver& failover, const ClusterView& view) {
  for (const FenceEvent& fencing : view.state.fencing) {
    const auto follows = [&fencing](const ClusterEvent& event) {
      return event.kind == EventKind::fencing && event.node == fencing.target &&
             event.unix_ms + 1000 >= fencing.unix_ms;
    };
    if (fencing.unix_ms >= failover.began_ms && std::any_of(failover.events.begin(), failover.events.end(), follows)) {
      return fencing.cause;
    }
  }
  return CauseKind::lost;
}

}  // namespace

bool Counters::is_new(std::string key) {
  if (std::find(counted_.begin(), counted_.end(), key) != counted_.end()) return false;
  counted_.push_back(std::move(key));
  if (counted_.size() > 2 * limits::events) counted_.pop_front();  // more than duetd's histories can repeat
  return true;
}

void Counters::update(const ClusterView& view, const std::vector<ClusterEvent>& events, bool has_news) {
  for (const FenceEvent& fencing : view.state.fencing) {
    if (fencing.outcome == FenceOutcome::pending || fencing.unix_ms < started_ms_) continue;
    if (is_new(fmt::format("{} {} {}", fencing.id, fencing.boot.get(), to_string(fencing.outcome)))) {
      ++counts_.fencings[{fencing.target, fencing.outcome}];
    }
  }
  unread_events_ = !events.empty() && (unread_events_ || has_news);
  // The events are fetched after the view, so they can be ahead of it.
  if (!unread_events_ || events.back().unix_ms >= view.now_unix_ms || !is_at_rest(view)) return;
  unread_events_ = false;
  count_failovers(view, events);
}

void Counters::count_failovers(const ClusterView& view, const std::vector<ClusterEvent>& events) {
  for (const cli::FailOver& failover : cli::all_fail_overs(events)) {
    if (failover.idle) continue;
    // A failover is recognised by any of its fencing events, because its oldest events leave the history first.
    bool known = false;
    for (const ClusterEvent& event : failover.events) {
      if (event.kind != EventKind::fencing) continue;
      if (event.unix_ms < started_ms_ || !is_new(fmt::format("{} {}", event.number, event.unix_ms))) known = true;
    }
    if (known) continue;
    ++counts_.failovers[cause_of(failover, view)];
    if (!failover.served_ms) continue;
    ++counts_.restored;
    counts_.restored_ms += *failover.served_ms;
    for (std::size_t i = 0; i < failover_buckets.size(); ++i) {
      if (*failover.served_ms <= failover_buckets.at(i)) ++counts_.within.at(i);
    }
  }
}

}  // namespace duet::web
