// SPDX-License-Identifier: Apache-2.0
// SbdGuard: with a fence_sbd device, this node starts nothing unless its sbd would reset it. It trusts the device only
// if the peer's last report says that the peer's sbd would reset the peer.
#pragma once

#include <optional>
#include <string>

#include "core/node/services/component.hpp"

namespace duet::node {

class SbdGuard : public Component {
 public:
  explicit SbdGuard(Services& services) : Component{services} {}

  /// Takes duet-execd's report. sbd outlasts a restart of duet-execd, so the last report stays until the next one.
  void reported(const std::optional<SbdReport>& report);
  void poll();

  /// Adds the sbd report, and any impairment that follows from it, to `fitness`.
  void judge(Fitness& fitness) const;
  [[nodiscard]] bool bars_starts() const;
  /// Whether the peer is a member that this sbd device could not fence.
  [[nodiscard]] bool is_useless(const FenceDevice& device) const;
  /// Why no message may be sent to the target; empty if one may.
  [[nodiscard]] std::string obstacle(NodeId target) const;
  /// Why a sent sbd message proves nothing: the flaw that the target has reported meanwhile. Empty if there is none.
  [[nodiscard]] std::string reported_flaw(NodeId target) const;
  [[nodiscard]] bool saw_daemon_leave() const { return peer_left_group_; }

  void on_boot_known() override { waits_since_ = now(); }
  void on_executor_connected(const ExecWelcome& /*welcome*/) override { told_.reset(); }

 private:
  [[nodiscard]] bool is_needed() const;
  [[nodiscard]] std::optional<bool> is_relied_on_by(const NodeState& peer) const;
  [[nodiscard]] std::string flaw_of(NodeId node, const SbdReport& report) const;
  [[nodiscard]] std::optional<Impairment> impairment() const;

  std::optional<SbdReport> own_;
  std::optional<bool> told_;            ///< the last RelyOnSbd
  std::optional<Instant> waits_since_;  ///< when the wait for the first report began
  bool peer_left_group_ = false;        ///< the peer's duetd ended while its corosync kept running
};

}  // namespace duet::node
