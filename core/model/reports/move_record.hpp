// SPDX-License-Identifier: Apache-2.0
// A service's move from one node to the other, as people and programs are told of it. No decision reads it.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/model/ids.hpp"

namespace duet {

/// The numbers are on disk and on the wire.
enum class MoveCause : std::uint8_t {
  fencing,
  failure,  ///< of a resource, or of the node's ability to run it
  rule,     ///< a constraint or a score, without a command that has just changed it
  reboot,   ///< also a shutdown, or a stop of the cluster on that node
  command,
};

[[nodiscard]] constexpr std::string_view to_string(MoveCause cause) {
  constexpr auto words = std::to_array<std::string_view>({"fencing", "failure", "rule", "reboot", "command"});
  return words.at(static_cast<std::size_t>(cause));
}

struct MoveReason {
  static constexpr std::size_t text_length = 300;

  MoveCause cause{};
  std::string text;
  friend bool operator==(const MoveReason&, const MoveReason&) = default;
};

/// Derived from an OutageRecord (move_of()). Releases up to 0.5.0 have stored it instead.
struct MoveRecord {
  std::uint64_t sequence = 0;  ///< orders the moves alike on both nodes
  ObjectId service;            ///< a group, a clone or a single resource
  NodeId node;                 ///< the node that has made the record
  std::string from;            ///< the nodes' names at that time
  std::string to;
  MoveReason reason;
  std::int64_t unix_ms = 0;                  ///< the end of the move
  std::optional<std::int64_t> away_ms = {};  ///< empty: the author did not see the service stop, or has not started it
  bool started = true;                       ///< false: the start on the destination has failed
  friend bool operator==(const MoveRecord&, const MoveRecord&) = default;
};

}  // namespace duet
