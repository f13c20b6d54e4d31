// SPDX-License-Identifier: Apache-2.0
// PeerTracker: what this process has observed of the other node, on its own clock. None of it is in the shared state.
// Succession adds what earlier processes of this boot have observed.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "core/node/services/observer.hpp"
#include "core/node/services/step_context.hpp"

namespace duet::node {

class PeerTracker : public Observer {
 public:
  PeerTracker(Observers& observers, const StepContext& step) : Observer{observers}, step_{step} {}

  void heard(NodeId node) { heard_[node] = step_.now(); }
  /// `node` may be this node, whose own messages show that corosync still delivers.
  [[nodiscard]] std::optional<Instant> last_heard(NodeId node) const {
    const auto found = heard_.find(node);
    return found == heard_.end() ? std::nullopt : std::optional{found->second};
  }

  void daemon_left() { absent_since_ = step_.now(); }
  /// Restarts the absence timer: until now the peer's duetd could not have returned, or could not have been noticed.
  void restart_absence() {
    if (absent_since_) absent_since_ = step_.now();
  }
  [[nodiscard]] std::optional<Instant> absent_since() const { return absent_since_; }
  void set_machine_lost(bool lost) { machine_lost_ = lost; }
  [[nodiscard]] bool saw_machine_loss() const { return machine_lost_; }
  /// When corosync reported that loss to an earlier duetd. It is handed out once.
  void inherit_loss(Instant reported) { inherited_loss_ = reported; }
  [[nodiscard]] std::optional<Instant> take_inherited_loss() { return std::exchange(inherited_loss_, std::nullopt); }
  /// The peer is back, or known to be down.
  void end_absence() {
    machine_lost_ = false;
    inherited_loss_.reset();
    absent_since_.reset();
  }

  void note_common_join() { had_common_join_ = true; }
  [[nodiscard]] bool had_common_join() const { return had_common_join_; }
  void note_meeting() { has_met_ = true; }
  [[nodiscard]] bool has_met() const { return has_met_; }
  void power_off_sent() { power_off_sent_ = step_.now(); }
  /// The last order of this process to a fence device. It is handed out once.
  [[nodiscard]] std::optional<Instant> take_power_off() { return std::exchange(power_off_sent_, std::nullopt); }
  void set_stream_minor(NodeId node, std::uint16_t minor) { stream_minors_[node] = minor; }
  [[nodiscard]] std::uint16_t stream_minor_of(NodeId node) const {
    const auto found = stream_minors_.find(node);
    return found == stream_minors_.end() ? std::uint16_t{0} : found->second;
  }

  /// A paused process receives nothing, so the silence timers restart.
  void on_pause() override {
    for (auto& [node, at] : heard_) at = step_.now();
    restart_absence();
  }
  void on_peer_down(const Evidence& evidence) override {
    end_absence();
    if (evidence.kind == EvidenceKind::administrator || evidence.kind == EvidenceKind::clean_leave) note_common_join();
  }

 private:
  const StepContext& step_;
  std::map<NodeId, Instant> heard_;      ///< the last message of each node, readable or not
  std::optional<Instant> absent_since_;  ///< the peer's duetd has left, and could have returned since this time
  std::optional<Instant> inherited_loss_;
  std::optional<Instant> power_off_sent_;
  bool has_met_ = false;       ///< this process has seen the peer's duetd, or has a handover from one that had
  bool machine_lost_ = false;  ///< corosync was seen to lose the peer; false if the peer was never seen
  /// This process has joined with the peer, so the peer cannot commit alone without evidence against this node. An
  /// administrator's confirmation and a renewed leave count as well. Never reset.
  bool had_common_join_ = false;
  std::map<NodeId, std::uint16_t> stream_minors_;  ///< from each node's last hello
};

}  // namespace duet::node
