// SPDX-License-Identifier: Apache-2.0
// MoveLog: gives each move of a service one record, which both nodes keep among their events.
//
// The coordinator adds the policy's reason to its orders. The destination makes the record when the service has started
// there. Heartbeats carry it to the other node, and carry the kept records again after each join.
#pragma once

#include <map>
#include <optional>

#include "core/node/base/heartbeat.hpp"

namespace duet::node {

class MoveLog : public Component {
 public:
  MoveLog(Services& services, Heartbeat& heartbeat) : Component{services}, heartbeat_{heartbeat} {}

  /// Call before OrderDispatcher::poll(), so that its orders can name a reboot of the peer as their reason.
  void poll();
  /// Fills in `move` and `completes` of an order that this node is about to give.
  void explain(Order& order, const Plan& plan) const;
  /// Call ordered() and ended() after the order or result has been applied to the shared state.
  void ordered(const Order& order);
  void ended(NodeId node, const OpResult& result);
  void receive(const std::vector<MoveRecord>& records);

  void on_new_epoch() override;
  void on_config_changed() override;
  void on_peer_down(const Evidence& evidence) override;

 private:
  /// Where a primitive, or its promoted role, has last been active.
  struct Place {
    NodeId node;
    std::optional<Instant> away_since = {};
    bool has_ended = false;  ///< it was stopped there, or its node is down
    bool has_failed = false;
  };
  struct Move {
    MoveReason reason;
    std::optional<NodeId> to = {};  ///< set by the first order to start
    ObjectId last = {};             ///< the primitive whose start completes the move, once that is ordered
  };

  [[nodiscard]] bool is_arrival(const ObjectId& resource, Action action) const;
  /// In a group without order, a member before `last` may be the slowest.
  [[nodiscard]] bool is_completed_by(const Move& move, const ObjectId& started) const;
  void learn_place(const ObjectId& id, const ResourceState& resource);
  void node_ended(NodeId node, const MoveReason& reason);
  void update_place(NodeId node, const OpResult& result, const ResourceOnNode& on);
  void record(NodeId node, const ObjectId& service, const MoveReason& reason, const OpResult& result, bool started);

  Heartbeat& heartbeat_;
  std::map<ObjectId, Place> places_;
  std::map<ObjectId, Move> moves_;  ///< in progress, by service
  BootId peer_boot_;
  std::uint64_t sequence_ = 0;  ///< also counts the other node's moves whose records have not come yet
  bool peer_is_told_ = false;   ///< the heartbeats have had all records since the epoch began
};

}  // namespace duet::node
