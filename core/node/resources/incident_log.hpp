// SPDX-License-Identifier: Apache-2.0
// IncidentLog: the one place that makes the records of incidents (0054-one-record-of-an-incident.md). They are true, or
// say what their author could not see (S27).
//
// Both nodes follow each service through the shared state, so either can finish an outage alone. While it lasts, the
// view has it. The node on which it ends writes it into the OutageBook.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "core/node/resources/last_places.hpp"
#include "core/node/resources/outage_book.hpp"
#include "core/node/resources/peer_loss.hpp"
#include "core/node/resources/service_table.hpp"

namespace duet::node {

class IncidentLog : public Component {
 public:
  IncidentLog(Services& services, Heartbeat& heartbeat);

  /// Call before OrderDispatcher::poll(), so that a failure is seen before the orders that repair it.
  void poll();
  /// Fills in the `move` or the `cause` of an order that this node is about to give.
  void explain(Order& order, const Why& why, const Plan& plan) const;
  /// Call ordered() and ended() after the order or result has been applied to the shared state.
  void ordered(const Order& order);
  void ended(NodeId node, const OpResult& result);
  void receive(const std::vector<OutageRecord>& records) { book_.receive(records); }
  /// The outages that have no final record yet.
  [[nodiscard]] std::vector<OutageRecord> unrecorded(Instant at) const;

  void on_executor_connected(const ExecWelcome& /*welcome*/) override { has_executor_ = true; }
  void on_executor_lost() override { has_executor_ = false; }
  void on_pause() override { paused_ = now(); }
  void on_config_changed() override { services_.reset(); }
  void check() const override;

 private:
  using Members = std::vector<ServiceMember>;
  /// What the outages of one incident share.
  struct Origin {
    Instant began;
    std::int64_t began_ms = 0;
    MoveReason cause;
    std::uint64_t trigger = 0;  ///< the event whose further consequences belong to this incident
  };
  struct Open {
    OutageRecord record;
    Origin origin;
    Instant since;
    Instant looked;                            ///< `unseen` counts up to here
    Duration unseen{0};                        ///< the time in which it may have served
    bool is_sure = false;                      ///< at `looked`, it certainly served nowhere
    bool is_ordered = false;                   ///< it has begun with an order, so it may yet come to nothing
    bool is_guess = false;                     ///< only the events of an earlier duetd say that it has served
    bool is_of_loss = false;                   ///< it depends on the node of `loss_`
    bool is_migration = false;                 ///< so far it moves without an interruption
    bool is_noted = false;                     ///< it has an interim record
    std::set<ObjectId> touched = {};           ///< the members that have been stopped or started
    std::optional<NodeId> started_on = {};     ///< by the last result
    std::optional<Instant> idle_since = {};    ///< empty during a stop or start
    std::optional<Instant> heard_again = {};   ///< its lost node has returned
    std::optional<Instant> worked_until = {};  ///< the end of its last operation on this node
  };
  /// The record of a start beside a lost node that may have served all along.
  struct Takeover {
    OutageRecord record;
    Instant since;
  };
  struct Track {
    std::optional<NodeId> node = {};  ///< where it is active, was last, or is being started
    std::set<ObjectId> served = {};   ///< its members when it last served; one that is added later interrupts nothing
    Instant restored = {};            ///< the end of its last outage
    bool is_resting = false;          ///< an administrator wants it stopped, so its next start is a first one
    std::optional<Open> open = {};
    std::optional<MoveReason> move = {};  ///< of the move that has been ordered
    std::optional<Takeover> takeover = {};
  };
  /// Which services the next poll must look at.
  struct Backlog {
    std::set<ObjectId> touched;  ///< those that have had a result since the last poll
    std::uint64_t walked = 0;    ///< all, unless the status still has this generation
  };
  /// The newest time in which news of the services could not reach this node.
  struct Deafness {
    Instant from;
    Instant until;
    Instant last_good;
  };

  [[nodiscard]] bool has_peer() const { return state_.joined().size() > 1; }
  [[nodiscard]] static std::int64_t span_ms(Instant from, Instant to);
  [[nodiscard]] std::int64_t unix_ms(Instant at) const;
  [[nodiscard]] Instant instant_of(std::int64_t wall_ms) const;
  [[nodiscard]] Origin origin_at(Instant began, MoveReason cause) const;
  [[nodiscard]] bool do_all_leave() const;
  [[nodiscard]] bool is_cluster_stopping() const;
  [[nodiscard]] bool hears_all() const;
  [[nodiscard]] bool is_single(const Members& members) const;
  [[nodiscard]] bool may_run_on(const ObjectId& service, NodeId node) const;
  [[nodiscard]] const Fitness& fitness_of(NodeId node) const;
  [[nodiscard]] MemberState state_of(const ServiceMember& member, NodeId node) const;
  [[nodiscard]] std::optional<NodeId> serving_node(const Members& members, const Track& track) const;
  [[nodiscard]] bool is_down_on(const Members& members, NodeId node) const;
  [[nodiscard]] bool is_down_everywhere(const Members& members) const;
  [[nodiscard]] bool is_wanted_stop(const MoveReason& cause) const;
  [[nodiscard]] std::optional<Origin> shared_origin(const ObjectId& id, const Track& track) const;
  [[nodiscard]] Origin new_origin(const ServiceMember& member, MemberState state, const Track& track,
                                  const Order* order) const;
  [[nodiscard]] Instant served_since(const Open& open) const;
  [[nodiscard]] static OutageRecord record_of(const Open& open, Instant end);

  void learn_services();
  [[nodiscard]] bool hand_down(const Track& old);
  void follow_hearing();
  void read_events();
  void follow_loss(NodeId peer);
  void add_lost_services(NodeId peer, bool is_down);
  void end_loss();
  void follow_failure(const ClusterEvent& failure);
  void follow_services();
  /// `order`: the one that has just been applied.
  void follow_service(const ObjectId& service, const Members& members, Track& track, const Order* order = nullptr);
  void follow_serving(const Members& members, Track& track, NodeId node);
  void follow_open(const ObjectId& service, Track& track);
  void look_for_outage(const ObjectId& service, const Members& members, Track& track, const Order* order);
  void follow_first_start(const ObjectId& service, const Members& members, Track& track, const Order* order);
  void follow_unfinished(const ObjectId& service, const Members& members, Track& track);
  void count_unseen(const Members& members, Open& open) const;
  void begin(const ObjectId& service, Track& track, const Origin& origin, Instant since);
  void note(Track& track, bool is_for_peer = false);
  void finish(Track& track, OutageRecord::State state);
  void withdraw(Track& track);
  void count_services(OutageRecord& outage);

  Heartbeat& heartbeat_;
  OutageBook book_;
  LastPlaces last_places_;
  std::optional<ServiceTable> services_;  ///< computed on first use
  std::map<ObjectId, Track> tracks_;
  Backlog backlog_;
  std::optional<PeerLoss> loss_;
  std::optional<Origin> loss_origin_;  ///< set once the loss interrupts services
  std::optional<Origin> last_origin_;
  std::optional<Origin> unseen_origin_;            ///< of the services that have stopped while no duetd ran
  std::pair<std::int64_t, std::uint32_t> widest_;  ///< the beginning of the last incident, and its services
  std::optional<Instant> started_;
  std::optional<Instant> paused_;
  std::optional<Instant> heard_member_;  ///< when news of the peer's services could last get through
  Deafness deafness_;
  Instant stall_began_;  ///< of the newest stall of corosync's ring
  std::uint64_t last_event_ = 0;
  BootId peer_boot_;
  bool has_executor_ = false;
  bool knows_places_ = false;  ///< since this process began, it has known where everything runs
};

}  // namespace duet::node
