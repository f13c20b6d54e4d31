// SPDX-License-Identifier: Apache-2.0
// IncidentLog: the one place that makes the records of incidents (0054-one-record-of-an-incident.md).
//
// Both nodes follow each service through the shared state, so either can finish an outage alone. While it lasts, the
// view has it. The node on which it ends records it among its events. Heartbeats carry the record to the other node,
// and carry the kept records again after each join.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "core/node/base/heartbeat.hpp"
#include "core/node/resources/peer_loss.hpp"
#include "core/node/resources/service_table.hpp"

namespace duet::node {

class IncidentLog : public Component {
 public:
  IncidentLog(Services& services, Heartbeat& heartbeat);

  /// Call before OrderDispatcher::poll(), so that a failure is seen before the orders that repair it.
  void poll();
  /// Fills in the `move` of an order that this node is about to give.
  void explain(Order& order, const Plan& plan) const;
  /// Call ordered() and ended() after the order or result has been applied to the shared state.
  void ordered(const Order& order);
  void ended(NodeId node, const OpResult& result);
  void receive(const std::vector<OutageRecord>& records);
  /// The outages that have no final record yet.
  [[nodiscard]] std::vector<OutageRecord> unrecorded(Instant at) const;

  void on_pause() override { paused_ = now(); }
  void on_new_epoch() override { peer_is_told_ = false; }
  void on_config_changed() override { services_.reset(); }

 private:
  /// What the outages of one incident share.
  struct Origin {
    Instant began;
    std::int64_t began_ms = 0;
    MoveReason cause;
    std::uint64_t trigger = 0;  ///< the event whose further consequences belong to this incident
    bool is_unseen = false;     ///< a probe has found it, as at the end of a maintenance
  };
  struct Open {
    OutageRecord record;
    Origin origin;
    Instant since;
    bool is_of_loss = false;                   ///< it depends on the node of `loss_`
    bool is_migration = false;                 ///< so far it moves without an interruption
    bool is_touched = false;                   ///< it has been stopped or started
    bool is_noted = false;                     ///< it has an interim record
    std::optional<Instant> heard_again = {};   ///< its lost node has returned
    std::optional<Instant> worked_until = {};  ///< the end of its last operation on this node
  };
  struct Track {
    std::optional<NodeId> node = {};  ///< where it is active, was last, or is being started
    std::set<ObjectId> served = {};   ///< its members when it last served; one that is added later interrupts nothing
    Instant restored = {};            ///< the end of its last outage
    std::optional<Open> open = {};
    std::optional<MoveReason> move = {};  ///< of the move that has been ordered
  };
  /// A final record that the peer is expected to make.
  struct Awaited {
    OutageRecord record;
    Instant until;
  };

  [[nodiscard]] bool has_peer() const { return state_.joined().size() > 1; }
  [[nodiscard]] std::int64_t unix_ms(Instant at) const;
  [[nodiscard]] Instant instant_of(std::int64_t wall_ms) const;
  [[nodiscard]] std::optional<NodeId> left_on(const ObjectId& resource) const;
  [[nodiscard]] bool do_all_leave() const;
  [[nodiscard]] bool may_run_on(const ObjectId& service, NodeId node) const;
  [[nodiscard]] MemberState state_of(const ServiceMember& member, NodeId node) const;
  [[nodiscard]] std::optional<NodeId> serving_node(const std::vector<ServiceMember>& members, const Track& track) const;
  [[nodiscard]] bool is_down_on(const std::vector<ServiceMember>& members, NodeId node) const;
  [[nodiscard]] bool is_down_everywhere(const std::vector<ServiceMember>& members) const;
  [[nodiscard]] std::optional<Origin> shared_origin(const ObjectId& id, const Track& track) const;
  [[nodiscard]] Instant served_since(const Open& open) const;
  [[nodiscard]] Origin new_origin(const ServiceMember& member, MemberState state, const Track& track) const;

  void recall_place(const ClusterEvent& event);
  void read_events();
  void follow_loss(NodeId peer);
  void add_lost_services(NodeId peer, bool is_down);
  void end_loss();
  void follow_services();
  void follow_service(const ObjectId& service, const std::vector<ServiceMember>& members, Track& track);
  void follow_left_running(const ObjectId& service, const std::vector<ServiceMember>& members, Track& track);
  void follow_unfinished(const ObjectId& service, const std::vector<ServiceMember>& members, Track& track);
  void begin(const ObjectId& service, Track& track, const Origin& origin, Instant since);
  void note(Track& track, bool is_for_peer = false);
  void finish(Track& track, OutageRecord::State state);
  void record(OutageRecord outage);
  void keep(const OutageRecord& outage);
  void find_unfinished();

  Heartbeat& heartbeat_;
  std::optional<ServiceTable> services_;  ///< computed on first use
  std::map<ObjectId, Track> tracks_;
  std::map<ObjectId, OutageRecord> unfinished_;  ///< interim records of outages that this process has not seen begin
  std::map<ObjectId, NodeId> left_running_;      ///< where the events of an earlier duetd leave each resource running
  std::set<ObjectId> touched_;                   ///< the services that have had a result since the last poll
  std::vector<Awaited> awaited_;
  std::optional<PeerLoss> loss_;
  std::optional<Origin> loss_origin_;  ///< set once the loss interrupts services
  std::optional<Origin> last_origin_;
  std::optional<Origin> unseen_origin_;  ///< of the services that have stopped while no duetd ran
  std::optional<Instant> paused_;
  Instant stall_began_;  ///< of the newest stall of corosync's ring
  std::uint64_t last_event_ = 0;
  std::uint64_t sequence_ = 0;
  BootId peer_boot_;
  bool knows_places_ = false;  ///< since this process began, it has known where everything runs
  bool peer_is_told_ = false;  ///< the heartbeats have had all records since the epoch began
};

}  // namespace duet::node
