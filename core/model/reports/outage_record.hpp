// SPDX-License-Identifier: Apache-2.0
// The record of an incident: one OutageRecord for each service that it has affected. It is shown to people, and no
// decision reads it (docs/internals/adr/0054-one-record-of-an-incident.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/model/reports/move_record.hpp"
#include "core/model/state/state.hpp"

namespace duet {

/// The part of an incident in which a node was lost or fenced.
struct NodeLoss {
  /// The numbers are on disk and on the wire.
  enum class End : std::uint8_t { pending, fenced, confirmed, assumed, rebooted, returned };

  std::string node;
  CauseKind cause{};
  std::string reason = {};  ///< of the fencing, in a few words; empty: none was requested
  End end{};
  std::int64_t noticed_ms = 0;  ///< from the beginning of the incident
  std::int64_t ended_ms = 0;    ///< likewise
  bool taken_over = false;      ///< a stateless service was served again before `end` was known
  std::uint32_t failed_fencings = 0;
  friend bool operator==(const NodeLoss&, const NodeLoss&) = default;
};

struct OutageRecord {
  static constexpr std::size_t kept = 100;  ///< with the loss of a node, and as many without
  static constexpr std::size_t per_tick = 8;

  /// The numbers are on disk and on the wire.
  enum class State : std::uint8_t {
    down,
    served,
    stopped,  ///< the service was disabled or deleted while it was down
    unknown,  ///< no duetd has seen the end
  };

  // The outages of one incident have the same beginning and cause.
  std::int64_t began_ms = 0;
  MoveReason cause = {};
  std::optional<NodeLoss> loss = {};

  NodeId author = {};
  ObjectId service = {};                ///< a group, a clone or a single resource; empty: the loss has affected none
  std::string from = {};                ///< the nodes' names at that time
  std::string to = {};                  ///< where it serves again, or was last to be started
  std::string failed_on = {};           ///< where its start has last failed
  std::optional<MoveReason> move = {};  ///< why it has left `from`
  std::int64_t down_ms = 0;             ///< Unix time
  std::int64_t lasted_ms = 0;           ///< while it is down: so far
  bool began_unseen = false;            ///< it may have been down before `down_ms`
  State state{};
  std::uint64_t sequence =
      0;  ///< above that of every record which its author knew; it orders moves whatever the clocks say
  std::uint32_t failed_starts = 0;
  std::int64_t waited_ms = 0;   ///< of `lasted_ms`: nothing happened, until an administrator acted
  std::int64_t unseen_ms = 0;   ///< of `lasted_ms`: the author could not see a node, where the service may have served
  std::int64_t earlier_ms = 0;  ///< it may have been down for so long before the author could notice
  std::uint32_t services = 0;   ///< how many the incident has affected so far; 0: not counted
  bool is_withdrawn = false;    ///< it only takes back an earlier record, which has turned out to be no outage
  friend bool operator==(const OutageRecord&, const OutageRecord&) = default;

  [[nodiscard]] std::int64_t end_ms() const { return down_ms + lasted_ms; }
  /// Its node was lost and has returned with it, so nobody knows whether it was down at all.
  [[nodiscard]] bool was_out_of_contact() const {
    return state == State::served && from == to && loss && loss->end == NodeLoss::End::returned;
  }
  /// Whether this is the last word on the outage of which `other` has told before.
  [[nodiscard]] bool replaces(const OutageRecord& other) const {
    return down_ms == other.down_ms && service == other.service && state != State::down &&
           (other.state == State::down || (author == other.author && sequence > other.sequence));
  }
  /// Whether both describe the same time of the same service, as an interim record and the final one do.
  [[nodiscard]] bool overlaps(const OutageRecord& other) const {
    return service == other.service &&
           (down_ms == other.down_ms || (down_ms < other.end_ms() && other.down_ms < end_ms()));
  }
};

/// The move with which the outage has ended or failed, if any.
[[nodiscard]] std::optional<MoveRecord> move_of(const OutageRecord& outage);
/// "server1 was fenced (unreachable)"
[[nodiscard]] std::string loss_text(const NodeLoss& loss);
/// The record as an audience gets it that may not read the words of others.
[[nodiscard]] OutageRecord retold(OutageRecord outage, const Quoting& quoting);
/// The text that follows the name of the service.
[[nodiscard]] std::string move_text(const MoveRecord& move);
/// Likewise, without a reason: "served again on server1, away for 0.312s".
[[nodiscard]] std::string outcome_text(const OutageRecord& outage);
/// Likewise, with the reason.
[[nodiscard]] std::string outage_text(const OutageRecord& outage);

}  // namespace duet
