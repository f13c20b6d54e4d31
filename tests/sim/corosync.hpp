// SPDX-License-Identifier: Apache-2.0
// corosync of both nodes with its real rules A1 to A7: rings, detection by token and consensus, agreed delivery inside
// a ring, group membership, quorum with two_node and wait_for_all.
//
// Of A8 it has what a break of the link takes away: messages on the way are missing for one member, with gaps in the
// sequence; repetitions (F10) that may come in a later ring; and damaged messages (F12), which the codec refuses.
// Nothing of A9 to A12 is here. Encryption (A9): trust_test.cpp; node ids and the cluster's name (A10):
// cluster_check_test.cpp; a second process of a node (A11): view_tracker_test.cpp and session_test.cpp; a process that
// was not scheduled (A12) is a pause like any other, corosync's warning of it: health_test.cpp.
//
// What is modelled on purpose:
//  - a message that its sender got delivered need not have reached the other (A1): delivery to each member has its own
//    latency, and what is on the way when the link breaks is missing there;
//  - while a ring has lost a member and is not re-formed, nothing is ordered: what the process sends meanwhile is
//    accepted by its corosync and ordered in the NEXT ring, though its envelope names the old one;
//  - a paused node wakes up in its old ring, and is told some 100 ms later that the others left (A6);
//  - a token that was lost, for too short a time to give anybody up, ends in a new ring and a view of the same members;
//  - group changes and quorum come over two connections with independent delays.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>

#include "core/node/services/events.hpp"
#include "tests/sim/plan.hpp"
#include "tests/sim/rng.hpp"
#include "tests/sim/scheduler.hpp"

namespace duet::sim {

/// The process (duetd) that is connected to the corosync of its node.
class CorosyncClient {
 public:
  virtual ~CorosyncClient() = default;
  virtual void cpg_event(Event event, Duration delay) = 0;  ///< in order of the calls, after at least `delay`
  virtual void quorum_event(QuorumChanged event, Duration delay) = 0;  ///< in order among themselves only
  virtual void cpg_lost() = 0;                                         ///< the handle is broken: try again later
};

class SimCorosync {
 public:
  SimCorosync(Scheduler& scheduler, const Plan& plan);

  // -- of the node's processes; `node` is 0 or 1 for n1 and n2
  void start(int node);  ///< corosync begins in a ring of its own
  void kill(int node);   ///< no word to the peer; the client loses its handle
  void stop(int node);   ///< announced to the peer at once: leave
  void pause(int node, bool paused);
  void cancel_wait_for_all(int node);
  [[nodiscard]] bool running(int node) const { return member(node).running; }
  [[nodiscard]] bool ring_has_peer(int node) const { return member(node).both; }

  /// cpg_join: false if corosync does not run.
  bool attach(int node, CorosyncClient& client);
  enum class Goodbye { leave, crash };
  void detach(int node, Goodbye how);
  /// The handle breaks though both live (A7): the peer sees process_down.
  void break_handle(int node);
  /// False: try again (flow control, or the ring is being synchronised).
  bool send(int node, const std::shared_ptr<const StreamMessage>& message);

  /// duetd of this node has the next major version: nothing that it and the other one say is understood (F54).
  void set_next_version(int node, bool next) { next_version_[static_cast<std::size_t>(node)] = next; }
  [[nodiscard]] bool is_of_next_version(int node) const { return next_version_[static_cast<std::size_t>(node)]; }

  // -- of the network: may what `from` sends reach the other?
  void set_path(int from, bool open);
  /// Nothing comes through for this time, whatever set_path() says.
  void interrupt(Duration length);
  /// Until then every message comes twice.
  void duplicate_until(Duration end) { duplicate_until_ = end; }
  /// Until then messages take up to half a second, as over a full link.
  void slow_until(Duration end) { slow_until_ = end; }
  /// Until then so many of 100 packets are lost, and sent again.
  void lose_until(Duration end, std::uint64_t percent);
  /// Until then the link carries 100 kB a second.
  void narrow_until(Duration end) { narrow_until_ = end; }
  /// Until then some messages come with other bytes than were sent.
  void damage_until(Duration end) { damage_until_ = end; }
  /// Until then messages above this size reach only their sender. The token passes, so the ring stalls for the other
  /// node, until its corosync gives up and forms a ring of its own.
  void lose_large_until(Duration end, std::size_t bytes);
  /// Nothing of that goes on. Paths are as they were set.
  void mend();
  [[nodiscard]] bool path(int from) const { return path_[static_cast<std::size_t>(from)]; }
  [[nodiscard]] bool hears(int node) const;  ///< what the other sends

 private:
  enum class ItemKind : std::uint8_t { message, join, leave, crash };
  struct Item {
    ItemKind kind = ItemKind::message;
    int from = 0;
    std::shared_ptr<const StreamMessage> message;
    std::uint64_t client = 0;  ///< which connection of `from` comes, goes or speaks
    bool again = false;        ///< a repetition is not repeated
    bool next_version = false;
  };
  struct Member {
    bool running = false;
    bool paused = false;
    std::uint64_t instance = 0;  ///< counts the starts of corosync
    std::uint64_t ring = 0;
    bool both = false;                ///< its ring holds the other node too
    std::uint64_t peer_instance = 0;  ///< which corosync of the other
    bool seen_all = false;            ///< wait_for_all is satisfied
    std::array<bool, 2> group{};      ///< processes in the group, as this corosync knows it
    CorosyncClient* client = nullptr;
    std::uint64_t client_number = 0;  ///< counts the connections
    bool joined = false;              ///< the client has been told of its own join
    bool attached = false;
    std::vector<Item> queue;                               ///< accepted, not ordered yet
    std::vector<Item> missing;                             ///< ordered, on the way when the link broke
    std::vector<Item> carried;                             ///< who came and went when the ring ended: told in the next
    std::vector<std::pair<std::uint64_t, Item>> buffered;  ///< (ring, item) that came while the node was paused
    Duration arrival{0};                                   ///< of the newest ordered item: arrivals keep their order
    Duration sync_until{0};
    bool visit_planned = false;
    std::uint64_t loss_watch = 0;  ///< generation of the running loss detection; 0 = none
    Duration token_missed{0};      ///< since when it runs
  };

  [[nodiscard]] Member& member(int node) { return members_[static_cast<std::size_t>(node)]; }
  [[nodiscard]] const Member& member(int node) const { return members_[static_cast<std::size_t>(node)]; }
  [[nodiscard]] bool reachable() const;         ///< both run, are awake, and hear each other
  [[nodiscard]] bool same_ring() const;         ///< both are in one ring of their present instances
  [[nodiscard]] bool in_order(int node) const;  ///< the token of its ring can go round
  void topology_changed();
  void watch_loss(int node);
  void plan_new_ring();
  [[nodiscard]] bool is_too_large(int node, const Item& item) const;
  [[nodiscard]] bool cannot_receive(int node) const;
  void plan_receive_failure(int node, Duration wait);
  void fail_to_receive(int node);
  void plan_merge();
  void carry_over(int node, const Item& item);
  void drop_missing(int node);
  void split(int node, LeaveReason reason);
  void merge();
  void plan_visit(int node);
  void visit(int node);
  void order(int ring_owner, const Item& item);
  void repeat(int node, const Item& item);
  void arrive(int node, std::uint64_t instance, std::uint64_t ring, const Item& item);
  void deliver(int node, const Item& item);
  [[nodiscard]] Duration way(int node, const Item& item);
  void tell_view(int node, std::vector<ViewChanged::Left> left, std::vector<NodeId> joined);
  void tell_quorum(int node);
  [[nodiscard]] bool is_quorate(int node) const;
  void cast_vote();
  void plan_vote();
  static NodeId id(int node) { return NodeId{static_cast<std::uint32_t>(node + 1)}; }

  Scheduler& scheduler_;
  const Plan& plan_;
  const Duration net_;
  const bool duplicates_;
  const bool rings_;          ///< every ring is a view
  const Duration vote_time_;  ///< that a quorum device needs; 0: there is none
  std::optional<int> voted_;
  Rng rng_;
  std::array<Member, 2> members_;
  std::array<bool, 2> path_{true, true};
  std::array<bool, 2> next_version_{};
  std::uint64_t ring_counter_ = 0;
  std::uint64_t watch_counter_ = 0;
  bool merge_planned_ = false;
  Duration duplicate_until_{-1};
  Duration slow_until_{-1};
  Duration lose_until_{-1};
  std::uint64_t lost_percent_ = 0;
  Duration narrow_until_{-1};
  Duration damage_until_{-1};
  Duration interrupted_until_{0};
  Duration large_lost_until_{-1};
  std::size_t largest_ = 0;
};

}  // namespace duet::sim
