// SPDX-License-Identifier: Apache-2.0
// GroupChannel: sends this node's messages, and knows in which phase the stream is (replication.md 2, 3).
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "core/node/services/corosync_view.hpp"
#include "core/node/services/observer.hpp"
#include "core/node/services/step_context.hpp"
#include "core/state/writer.hpp"

namespace duet::node {

enum class StreamPhase : std::uint8_t {
  agreed,              ///< messages are applied in corosync's order
  awaiting_hellos,     ///< a view with the peer has begun, and not both hellos have been delivered
  receiving_snapshot,  ///< the peer is the donor; other messages are held back until its state is installed
  solo,                ///< the peer is down by evidence but corosync still has it: own messages are applied directly
};

class GroupChannel : public Observer {
 public:
  GroupChannel(Observers& observers, StepContext& step, const ClusterState& state, const CorosyncView& view)
      : Observer{observers}, observers_{observers}, step_{step}, state_{state}, view_{view} {}

  [[nodiscard]] bool can_send() const;
  /// Returns false if the message cannot be sent now. A sent message is still lost if its epoch ends before delivery.
  bool send(StreamBody body);
  /// The messages that were sent in solo, for delivery.
  [[nodiscard]] std::vector<StreamMessage> take_local() { return std::exchange(local_, {}); }
  /// Begins a new epoch if this message shows that an earlier one of this process was lost.
  void detect_gap(StateWriter& writer, const StreamMessage& message);

  [[nodiscard]] StreamPhase phase() const { return phase_; }
  [[nodiscard]] bool is_solo() const { return phase_ == StreamPhase::solo; }
  [[nodiscard]] bool awaits_hellos() const { return phase_ == StreamPhase::awaiting_hellos; }
  [[nodiscard]] bool receives_snapshot() const { return phase_ == StreamPhase::receiving_snapshot; }
  /// Whether the two nodes still lack a common state.
  [[nodiscard]] bool is_merging() const { return awaits_hellos() || receives_snapshot(); }
  /// `phase` may be solo only if the channel is in solo already; begin_solo() enters that phase.
  void enter(StreamPhase phase);
  void begin_solo();

  void next_epoch(StateWriter& writer);
  /// Call after changing the epoch in the shared state without next_epoch().
  void epoch_changed();

  void add_use(ResourceUse& use) const override { use.messages += local_.size(); }
  void check() const override;

 private:
  const Observers& observers_;
  StepContext& step_;
  const ClusterState& state_;
  const CorosyncView& view_;
  StreamPhase phase_ = StreamPhase::agreed;
  std::vector<StreamMessage> local_;  ///< empty between two steps, unless the process has stopped
  std::uint64_t sequence_ = 0;        ///< the number of this process's last message
  std::uint64_t settled_ = 0;         ///< messages up to this one were delivered, or their epoch has ended
};

}  // namespace duet::node
