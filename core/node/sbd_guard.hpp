// SPDX-License-Identifier: Apache-2.0
// SbdGuard: with a fence_sbd device, this node starts nothing unless its sbd would reset it, and believes that device
// only if the peer has last said the same of its own.
#pragma once

#include <optional>
#include <string>

#include "core/node/component.hpp"

namespace duet::node {

class SbdGuard : public Component {
 public:
  explicit SbdGuard(Services& services) : Component{services} {}

  /// From duet-execd. sbd outlasts a restart of that, so the last report stays until there is another.
  void reported(const std::optional<SbdReport>& report);
  void poll();

  /// Adds the report and what follows from it.
  void judge(Fitness& fitness) const;
  [[nodiscard]] bool bars_starts() const;
  /// The peer is a member, and this device could not fence it.
  [[nodiscard]] bool is_useless(const FenceDevice& device) const;
  /// Why no message may be sent to the target; empty if one may.
  [[nodiscard]] std::string obstacle(NodeId target) const;
  /// Why one that was sent has proved nothing: the target has reported a flaw meanwhile.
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
  std::optional<Instant> waits_since_;  ///< for the first report
  bool peer_left_group_ = false;        ///< its duetd has gone while its corosync ran on
};

}  // namespace duet::node
