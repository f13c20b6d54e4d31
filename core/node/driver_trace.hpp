// SPDX-License-Identifier: Apache-2.0
// What a driver of NodeCore traces beside the core's own events: views, quorum, messages, what is on the disk. The same
// in duetd and in the simulator, so that the same checkers can read it.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "core/node/services/events.hpp"

namespace duet {

class NodeCore;

/// Before the core takes the event. nullopt: no checker reads it.
[[nodiscard]] std::optional<TraceEvent> input_event(const Event& event);
/// Only orders, results, snapshots and reports of joins; nullopt for everything else.
[[nodiscard]] std::optional<TraceEvent> message_event(TraceKind kind, const StreamMessage& message);
/// A change that an administrator asks of this duetd, and what he is told. `client`: as the driver knows him.
[[nodiscard]] TraceEvent request_event(std::uint64_t client, const AdminRequest& request);
/// `what`: of his request.
[[nodiscard]] TraceEvent answer_event(std::uint64_t client, std::string what, const AdminReply& reply);
/// The shared state after a tick, while both nodes have joined: the same on both (S16).
[[nodiscard]] std::optional<TraceEvent> digest_event(const Event& event, const NodeCore& core);
/// Groups and mandatory orders, for S14; what is in maintenance, for S11; whether there is fencing, for S18.
[[nodiscard]] TraceEvent config_event(const ConfigEntry& entry);

/// The store of one life of a daemon.
class StoreTrace {
 public:
  /// What the daemon found there.
  [[nodiscard]] TraceEvent loaded(const StoreImage& image);
  /// The record is durable. nullopt: no checker reads it.
  [[nodiscard]] std::optional<TraceEvent> durable(const StoreRecord& record);

 private:
  std::map<ConfigPosition, std::string> hashes_;
};

}  // namespace duet
