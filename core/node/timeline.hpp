// SPDX-License-Identifier: Apache-2.0
// Timeline: what happened last in the cluster, for `duet events`. Told to people, never read by a decision.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "core/message/ipc.hpp"

namespace duet {

/// Keeps the newest limits::events, of each at most limits::reason_length of text; begins anew with each life of duetd
/// (the journal has the older ones).
class Timeline {
 public:
  /// Returns the number that it got, to be named as the cause of others.
  std::uint64_t add(ClusterEvent event);
  /// It stands there already: the same words about the same, from the same cause.
  [[nodiscard]] bool has(const ClusterEvent& event) const;
  /// Ascending.
  [[nodiscard]] std::vector<ClusterEvent> after(std::uint64_t number) const;
  [[nodiscard]] std::size_t size() const { return events_.size(); }

 private:
  std::deque<ClusterEvent> events_;
  std::uint64_t last_ = 0;
};

}  // namespace duet
