// SPDX-License-Identifier: Apache-2.0
// HostTurn: slot 0 belongs to the node that has the turn from the preferred survivor's host (S5, ADR 0060).
//
//   routine  Each node asks its own host whether it could give turns. While it could, the node's heartbeats promise
//   that
//            it uses slot 0 only with a turn. It is bound until the peer has a heartbeat without that promise.
//   own      The preferred survivor takes the turn as soon as its peer is overdue, and renews it until slot 0 ends.
//   peer     The other node asks once, after the loss. If the turn is free, it need not wait for slot 1.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/node/base/turns.hpp"
#include "core/node/fencing/manual_fencing.hpp"
#include "core/xvm/turn.hpp"

namespace duet::node {

class HostTurn : public Component {
 public:
  HostTurn(Services& services, Planner& planner, Heartbeat& heartbeat, FenceTurns& turns, const ManualFencing& manual)
      : Component{services},
        fencer_{services.fencer},
        runs_{services.fence_runs},
        planner_{planner},
        heartbeat_{heartbeat},
        turns_{turns},
        manual_{manual} {}

  /// Call after the fencer, whose request may be new.
  void poll(NodeId peer);
  [[nodiscard]] TurnState state() const { return report_.state; }

  void on_fence_agent_ended(const RunEnded& ended) override;
  void on_executor_connected(const ExecWelcome& /*welcome*/) override;
  void on_config_changed() override { routine_due_ = {}; }
  void on_pause() override;

 private:
  using Kind = xvm::TurnQuestion::Kind;
  struct Call {
    std::uint64_t run = 0;
    Kind kind = Kind::ready;
    Instant sent;
    std::uint64_t outlet = 0;
  };

  /// The outlets of the node whose agent can ask for turns.
  [[nodiscard]] std::vector<DeviceStep> steps_of(NodeId node) const;
  [[nodiscard]] bool wants_own_turn(NodeId peer, const FenceRace& race);
  [[nodiscard]] bool wants_peers_turn(NodeId peer);
  void ask_routinely(const FenceRace& race);
  /// Asks nothing if the node has that outlet no longer.
  void ask(Kind kind, NodeId about, std::uint64_t outlet, const FenceRace& race);
  void read_routine(const Call& call, const OpOutcome& outcome);
  void report(TurnState state, std::uint64_t outlet = 0);
  void cancel();

  const Fencer& fencer_;
  FenceRuns& runs_;
  Planner& planner_;
  Heartbeat& heartbeat_;
  FenceTurns& turns_;
  const ManualFencing& manual_;
  TurnReport report_;
  std::optional<Call> call_;
  Instant routine_due_;
  Instant renewal_due_;
  std::size_t candidate_ = 0;         ///< which of this node's outlets is tried, modulo their number
  unsigned failures_ = 0;             ///< routine questions since a host last knew turns
  std::optional<Instant> asked_for_;  ///< the loss after which this node has asked for the peer's turn
};

}  // namespace duet::node
