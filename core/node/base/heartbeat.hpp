// SPDX-License-Identifier: Apache-2.0
// Heartbeat: sends ticks, and concludes from them whether the stream works, whether this node is up to date, and
// whether both nodes have the same state (S12, S16).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/limits.hpp"
#include "core/node/base/alert_problems.hpp"
#include "core/node/base/planner.hpp"

namespace duet::node {

/// After so long without a message of the peer, a node acts on the suspicion that it has lost that.
inline constexpr Duration heartbeat_overdue = limits::tick_interval + 250ms;

/// For display: the times between the peer's heartbeats. A gap that ended in the loss of the peer is not among them.
struct TickGaps {
  std::optional<Instant> last_tick;  ///< empty unless both nodes have stayed joined since
  Duration longest{};
  Duration sum{};

  void note_tick(Instant now);
};

class Heartbeat : public Component {
 public:
  Heartbeat(Services& services, Planner& planner) : Component{services}, planner_{planner} {}

  void poll();
  void send_now() { due_ = now(); }
  /// The preferred survivor changes with the placement, and a split costs more time until heartbeats have confirmed it.
  void send_soon();
  [[nodiscard]] std::uint64_t next_number() const { return last_number_ + 1; }
  void stream_opened() { unanswered_.reset(); }

  /// Call for each admitted message from corosync.
  void note_delivery();
  /// Call for each message of this process, whether or not it is applied.
  void note_own_message(const StreamMessage& message);
  void apply(NodeId sender, const Tick& tick);

  /// After a pause or a new view, nothing starts until a tick that is sent from now on has been delivered.
  void require_proof() { fresh_ = false; }
  [[nodiscard]] bool is_fresh() const { return fresh_; }
  /// A node that has just been paused may be out of date about everything (S12).
  [[nodiscard]] bool allows_starts() const;
  /// Whether even this node's own heartbeat is not delivered. The peer's silence then proves nothing.
  [[nodiscard]] bool is_stalled() const;
  /// Whether the peer's heartbeats show that it receives nothing: it waits for a message that the network keeps losing.
  [[nodiscard]] bool peer_is_stalled() const;
  /// The health warning about a lasting stall of either node, or a lasting silence of the peer; otherwise empty.
  [[nodiscard]] const std::string& stall_warning() const { return stall_warning_; }
  [[nodiscard]] Instant stalled_until() const { return stalled_until_; }
  [[nodiscard]] Instant last_delivery() const { return last_delivery_; }
  /// How long a node had been silent when corosync declared it lost.
  [[nodiscard]] Duration silence_of(NodeId lost) const;

  /// Whether `favoured` has been the preferred survivor since the newest heartbeat that the peer is known to have.
  [[nodiscard]] bool is_agreed(NodeId favoured) const;
  /// A node that has fenced its peer multicasts nothing more. So if a recent heartbeat of the peer follows one that
  /// this node sent since its last pause, the peer had not fenced this node by then.
  [[nodiscard]] bool is_accepted_by(NodeId other) const;
  /// Whether the peer has a heartbeat of this process that is newer than all with a promise.
  [[nodiscard]] bool peer_knows_no_promise() const { return turns_.confirmed > turns_.last_promise; }
  /// Of the peer's newest heartbeat. It outlasts the peer's loss.
  [[nodiscard]] const TurnReport& peer_turn() const { return turns_.of_peer; }
  void forget_ticks();

  /// The following reports are sent with the heartbeats.
  void report_unfencing(bool pending) { reports_.awaits_unfencing = pending; }
  void report_fitness(const Fitness& fitness);
  void report_delay(DelayReport report);
  void report_turn(const TurnReport& report);
  /// The newest records go first. Those that are unsent at the end of an epoch are dropped.
  void report_outage(const OutageRecord& outage);
  [[nodiscard]] const Fitness& fitness() const { return reports_.fitness; }
  /// The shared state lacks this node's newest fitness while no heartbeats are sent, as in solo mode.
  [[nodiscard]] const Fitness& fitness_of(NodeId id) const {
    return id == self() ? reports_.fitness : state_.node(id).fitness;
  }
  void report_alert_problems(const std::vector<Sentence>& problems);
  [[nodiscard]] std::vector<Sentence> alert_problems() const { return alert_problems_.current(state_); }
  /// For display: when the peer has joined, which may be before this process began.
  [[nodiscard]] std::optional<Instant> peer_joined_at() const { return peer_joined_at_; }
  [[nodiscard]] const TickGaps& peer_gaps() const { return peer_gaps_; }

  void on_boot_known() override { send_now(); }
  void on_pause() override;
  void on_new_epoch() override;
  void check() const override;

 private:
  struct SentTick {
    std::uint64_t number = 0;
    Instant sent;
  };
  struct AppliedTick {
    NodeId sender;
    std::uint64_t number = 0;
    std::uint64_t digest = 0;  ///< the shared state's digest right after this heartbeat
    NodeId favoured;           ///< the preferred survivor at that point
    bool peer_has_it = false;  ///< a heartbeat of the peer has referred to this one
  };
  struct PeerPosition {
    NodeId sender;  ///< the sender of the newest heartbeat that the peer has received
    std::uint64_t number = 0;
    Instant first;  ///< when the peer first reported this position
    Instant last;
  };
  struct Turns {
    TurnReport of_peer;
    std::uint64_t last_promise = 0;  ///< the newest own heartbeat with a promise
    std::uint64_t confirmed = 0;     ///< the newest own heartbeat that the peer is known to have
  };

  void send_tick();
  void note_joins();
  void note_peer_position(const Tick& tick);
  void drop_oldest_tick();
  [[nodiscard]] std::string describe_stall() const;
  void report_stall();
  void compare_digests(NodeId sender, const Tick& tick);

  Planner& planner_;
  Instant due_;  ///< when the next heartbeat is due
  std::uint64_t last_number_ = 0;
  std::optional<SentTick> unanswered_;  ///< the oldest tick that has not been delivered
  Instant stalled_until_;               ///< when the last stall ended
  Instant last_delivery_;               ///< last delivery of a certainly recent message; unchanged by a pause
  bool fresh_ = false;
  std::uint64_t proving_tick_ = 0;  ///< the heartbeat whose delivery sets `fresh_`; 0: none sent yet
  std::vector<AppliedTick> ticks_;  ///< the newest heartbeats of both nodes, in stream order
  NodeId agreed_before_;            ///< the node for which is_agreed() held before the oldest of `ticks_`
  PeerPosition peer_position_;
  std::optional<Instant> joined_at_;
  std::optional<Instant> peer_joined_at_;
  TickGaps peer_gaps_;
  std::string stall_warning_;
  AlertProblems alert_problems_;
  Tick reports_{.digest_sender = {}, .awaits_unfencing = true};  ///< what each heartbeat repeats
  Turns turns_;
  std::vector<OutageRecord> unsent_outages_;
};

}  // namespace duet::node
