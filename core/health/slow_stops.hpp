// SPDX-License-Identifier: Apache-2.0
// Stops that take long: how much of their timeout is left, and whether their node is fenced after it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/message/ipc.hpp"

namespace duet {

struct SlowStop {
  ObjectId resource;
  std::string node;
  std::string outlook;  ///< "times out in 47s, then server1 is fenced"
  /// The whole statement, for an output that has not named the stop yet.
  [[nodiscard]] std::string text() const { return resource + ": stop on " + node + " " + outlook; }
};

/// The stops that have taken 3 s or more; only those of the primitive `only`, unless that is empty.
[[nodiscard]] std::vector<SlowStop> slow_stops(const ClusterView& view, std::string_view only = {});

}  // namespace duet
