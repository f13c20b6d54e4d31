// SPDX-License-Identifier: Apache-2.0
// DescriptorWait: defers operations while this process is out of file descriptors. They would fail through no fault of
// their resources, and a failed stop gets the node fenced.
#pragma once

#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "core/message/exec.hpp"
#include "platform/loop/loop.hpp"

namespace duet::execd {

/// This process or the machine has too few descriptors left to read a few files.
[[nodiscard]] bool lacks_descriptors();

class DescriptorWait {
 public:
  DescriptorWait(Loop& loop, std::function<void(const RunAgent&)> run)
      : run_{std::move(run)}, retry_{loop, [this] { release(); }} {}

  /// Runs the order now, when the shortage is over, or after its timeout.
  void add(const RunAgent& order);
  /// False if that order is not waiting.
  [[nodiscard]] bool drop(std::uint64_t run);
  /// After a lost connection, duetd repeats the orders that have not begun.
  void clear() { waiting_.clear(); }

 private:
  struct Waiting {
    RunAgent order;
    Instant until;
  };
  void release();

  std::function<void(const RunAgent&)> run_;
  Timer retry_;
  std::vector<Waiting> waiting_;  ///< duetd gives one order for each resource at a time
};

}  // namespace duet::execd
