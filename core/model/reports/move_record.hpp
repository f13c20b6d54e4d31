// SPDX-License-Identifier: Apache-2.0
// A service's move from one node to the other, as people and programs are told of it. No decision reads it.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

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

/// One clause of a cause. Duet's words are kept apart from what a user or another program wrote.
struct CauseFact {
  /// The numbers are on disk and on the wire.
  enum class Kind : std::uint8_t {
    lost,           ///< `node` fell silent
    node_end,       ///< `words` say how a node has ended
    then,           ///< likewise, after the service had begun to leave it
    failed,         ///< `words` say which operation of `resource` has failed on `node`
    mute,           ///< the check of `resource` has failed on `node`
    hung,           ///< `resource` accepts no clients on `node`
    found_stopped,  ///< by a probe
    stopped,        ///< for no known reason
    cluster_down,
    rule,         ///< `words` are the policy's reason, for `resource` if that is named
    disabled,     ///< an administrator has disabled `resource`; no `words` if the command follows
    command,      ///< `words` name the author of the command in `quotation`
    just_before,  ///< `words` tell of the last event that has changed the plan
  };

  Kind kind{};
  ObjectId resource = {};
  std::string node = {};
  std::string words = {};
  std::string quotation = {};
  std::uint32_t quotation_at = 0;  ///< its place in `words`
  friend bool operator==(const CauseFact&, const CauseFact&) = default;

  /// Moves that part of `words` into `quotation`. Does nothing if `at` is npos.
  [[nodiscard]] CauseFact quoting(std::size_t at, std::size_t length = std::string::npos) &&;
  /// Likewise for what stands in quotation marks, as the policy cites an agent.
  [[nodiscard]] CauseFact quoting_marked() &&;
};

struct MoveReason {
  static constexpr std::size_t text_length = 300;
  static constexpr std::size_t facts_max = 6;

  MoveCause cause{};
  std::string text;                   ///< made from `facts`; all that 0.6.0 stores and reads
  std::vector<CauseFact> facts = {};  ///< empty if 0.6.0 has made or relayed it
  friend bool operator==(const MoveReason&, const MoveReason&) = default;

  /// Cuts the facts to what the codec takes, and makes the sentence.
  [[nodiscard]] static MoveReason of(MoveCause cause, std::vector<CauseFact> facts);
  /// With further facts at its end.
  [[nodiscard]] MoveReason followed_by(const std::vector<CauseFact>& more) const;
  [[nodiscard]] bool has(CauseFact::Kind kind) const;
};

/// What an audience gets of the words of others.
struct Quoting {
  std::function<std::string(std::string_view)> of_program;
  std::function<std::string(std::string_view)> of_command;
};
/// The reason with all of Duet's own words, and of each quotation what `quoting` leaves. A reason without facts counts
/// as one quotation.
[[nodiscard]] MoveReason retold(const MoveReason& reason, const Quoting& quoting);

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
  bool is_upper_bound = false;               ///< it may have served for much of `away_ms`
  friend bool operator==(const MoveRecord&, const MoveRecord&) = default;
};

}  // namespace duet
