// SPDX-License-Identifier: Apache-2.0
// See counters.hpp.
#include "daemon/webd/counters.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/limits.hpp"

namespace duet::web {

bool is_counted_failover(const cli::Incident& incident) {
  return incident.is_failover() && !incident.is_unfenced() && !incident.outages.empty();
}

bool Counters::is_new(std::string key) {
  if (std::ranges::contains(counted_, key)) return false;
  counted_.push_back(std::move(key));
  if (counted_.size() > 2 * limits::events) counted_.pop_front();  // more than duetd's histories can repeat
  return true;
}

void Counters::update(const ClusterView& view, const std::vector<ClusterEvent>& events, bool has_news) {
  for (const FenceEvent& fencing : view.state.fencing) {
    if (fencing.outcome == FenceOutcome::pending || fencing.unix_ms < started_ms_) continue;
    if (is_new(formatted("{} {} {}", fencing.id, fencing.boot.get(), to_string(fencing.outcome)))) {
      ++counts_.fencings[{fencing.target, fencing.outcome}];
    }
  }
  if (has_news || !view.outages.empty()) count_failovers(view, events);
}

void Counters::count_failovers(const ClusterView& view, const std::vector<ClusterEvent>& events) {
  for (const cli::Incident& failover : cli::incidents_in(events, view)) {
    // Both nodes have the record. Only the one that took over counts it, so that the sum over the nodes is right.
    if (!is_counted_failover(failover) || !failover.loss || failover.has_lost(view.node_name) ||
        failover.began_ms + failover.loss->ended_ms < started_ms_)
      continue;
    if (is_new(formatted("failover {}", failover.began_ms))) ++counts_.failovers[failover.loss->cause];
    const auto restored = failover.restored_ms();
    if (!restored || failover.began_unseen() || !is_new(formatted("restored {}", failover.began_ms))) continue;
    ++counts_.restored;
    counts_.restored_ms += *restored;
    for (std::size_t i = 0; i < failover_buckets.size(); ++i) {
      if (*restored <= failover_buckets.at(i)) ++counts_.within.at(i);
    }
  }
}

}  // namespace duet::web
