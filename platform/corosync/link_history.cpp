// SPDX-License-Identifier: Apache-2.0
// See link_history.hpp.
#include "platform/corosync/link_history.hpp"

#include <utility>

namespace duet::corosync {

LinkQuality LinkHistory::add(Instant now, const LinkCounters& counters) {
  const auto before = std::exchange(last_, counters);
  // The counters of a link that was configured anew, or whose statistics were cleared, begin at 0.
  if (!before || counters.pings < before->pings || counters.failures < before->failures) {
    intervals_.clear();
    return LinkQuality::good;
  }
  Interval interval{now, static_cast<std::int64_t>(counters.failures - before->failures)};
  if (before->connected && counters.connected) {  // pings lost in an outage count only as that one failure
    interval.pings = static_cast<std::int64_t>(counters.pings - before->pings);
    interval.lost = interval.pings - static_cast<std::int64_t>(counters.answers - before->answers);
  }
  intervals_.push_back(interval);
  while (now - intervals_.front().end >= flapping_within) intervals_.pop_front();
  return quality(now);
}

LinkQuality LinkHistory::quality(Instant now) const {
  constexpr int intervals_of_two_outages = 4;
  Interval sum{now};
  int with_loss = 0;
  for (const Interval& interval : intervals_) {
    sum.failures += interval.failures;
    if (now - interval.end >= lossy_within) continue;
    sum.pings += interval.pings;
    sum.lost += interval.lost;
    if (interval.lost > 0) ++with_loss;
  }
  if (sum.failures >= flapping_failures) return LinkQuality::flapping;
  const bool lossy = with_loss > intervals_of_two_outages && sum.lost * 100 >= sum.pings * lossy_percent;
  return lossy ? LinkQuality::lossy : LinkQuality::good;
}

}  // namespace duet::corosync
