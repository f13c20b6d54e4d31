// SPDX-License-Identifier: Apache-2.0
// Counters: the failovers and fencings since duet-webd started. duetd's histories drop old entries and repeat others
// after a restart, whereas a Prometheus counter may only grow. Pure.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "status/incidents.hpp"

namespace duet::web {

/// Upper bounds in milliseconds: a host notice takes under a second, corosync's defaults 7 s, a slow device minutes.
inline constexpr std::array<std::int64_t, 9> failover_buckets{500,    1'000,  2'000,   5'000,  10'000,
                                                              30'000, 60'000, 120'000, 300'000};

struct Counts {
  std::map<CauseKind, std::uint64_t> failovers;
  std::array<std::uint64_t, failover_buckets.size()> within{};  ///< cumulative count for each bucket
  std::uint64_t restored = 0;                                   ///< failovers that have a duration
  std::int64_t restored_ms = 0;
  std::map<std::pair<NodeId, FenceOutcome>, std::uint64_t> fencings;
};

/// A failover that has affected a service, and whose node is known to be down.
[[nodiscard]] bool is_counted_failover(const cli::Incident& incident);

class Counters {
 public:
  /// What happened before `started_unix_ms` is not counted.
  explicit Counters(std::int64_t started_unix_ms) : started_ms_{started_unix_ms} {}

  /// Call for each view. A failover is counted when its node is down, and its duration when it is restored.
  void update(const ClusterView& view, const std::vector<ClusterEvent>& events, bool has_news);
  [[nodiscard]] const Counts& counts() const { return counts_; }

 private:
  [[nodiscard]] bool is_new(std::string key);
  void count_failovers(const ClusterView& view, const std::vector<ClusterEvent>& events);

  std::int64_t started_ms_;
  Counts counts_;
  std::deque<std::string> counted_;
};

}  // namespace duet::web
