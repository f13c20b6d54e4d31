// SPDX-License-Identifier: Apache-2.0
// Timeline: what happened last in the cluster, for `duet events`. Told to people, never read by a decision.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "core/message/ipc.hpp"

namespace duet {

/// Keeps limits::events, of each at most limits::reason_length of text. Each sort of event has a share of them that the
/// other sorts cannot displace, so that a flapping resource or node does not push out a fencing.
class Timeline {
 public:
  Timeline() = default;
  // A copy's `records_` would point into the original.
  Timeline(Timeline&&) = default;
  Timeline& operator=(Timeline&&) = default;
  /// Continues after the events of earlier incarnations, which are ascending.
  explicit Timeline(std::vector<ClusterEvent> earlier);
  /// Returns the number that it got, to be named as the cause of others.
  std::uint64_t add(ClusterEvent event);
  /// It stands there already: the same words about the same, from the same cause.
  [[nodiscard]] bool has(const ClusterEvent& event) const;
  /// Ascending.
  [[nodiscard]] std::vector<ClusterEvent> after(std::uint64_t number) const;
  /// Null if the event has been dropped. This pointer and those of outages() are valid until the next add().
  [[nodiscard]] const ClusterEvent* find(std::uint64_t number) const;
  /// An interim record is dropped when the final one comes, unless it tells of a move.
  [[nodiscard]] std::vector<const OutageRecord*> outages() const;
  [[nodiscard]] std::uint64_t last_number() const { return last_; }
  [[nodiscard]] std::size_t size() const { return events_.size(); }

 private:
  void keep(ClusterEvent event);
  void drop_one();
  void drop(std::uint64_t number);

  std::map<std::uint64_t, ClusterEvent> events_;  ///< by number
  std::array<std::set<std::uint64_t>, 6> sorts_;  ///< the numbers, divided by sort
  std::vector<const ClusterEvent*> records_;      ///< those with an outage, ascending
  std::uint64_t last_ = 0;
};

}  // namespace duet
