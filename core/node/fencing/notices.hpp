// SPDX-License-Identifier: Apache-2.0
// PowerStateCheck: asks the fence device whether the peer is off, before corosync has lost it (S4(g)).
// A host's notice is only a reason to ask. A trusted "off" from every supply is a cause, and only the verified fencing
// that follows is evidence. Forged notices trigger at most one query per second.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/node/fencing/evidence.hpp"
#include "core/node/fencing/refuted_devices.hpp"

namespace duet::node {

class PowerStateCheck : public Component {
 public:
  struct Suspicion {
    NodeId target;
    BootId boot;  ///< the target's boot when the suspicion arose
    std::string text;
    Instant since;                  ///< the time of the notice or last heartbeat; later, of the final "off"
    std::vector<DeviceStep> steps;  ///< the supplies that have yet to answer; none: all are off
    bool by_silence = false;        ///< no host has sent a notice
  };

  PowerStateCheck(Services& services, Heartbeat& heartbeat, const EvidenceLog& evidence, RefutedDevices& refuted)
      : Component{services},
        fencer_{services.fencer},
        states_{services.fencer.power_states()},
        runs_{services.fence_runs},
        heartbeat_{heartbeat},
        evidence_{evidence},
        refuted_{refuted} {}

  /// Handles a host's notice that a machine has stopped.
  void noticed(const xvm::Notice& notice);
  [[nodiscard]] bool is_idle() const { return !check_ && !next_; }
  void begin(Suspicion suspicion);
  void poll();
  void received(const StreamMessage& message) { refuted_.received(message); }
  void own_tick_delivered(std::uint64_t number);
  [[nodiscard]] std::optional<FenceRequest> cause() const;

  void on_executor_connected(const ExecWelcome& welcome) override;
  void on_pause() override;
  void on_fence_agent_ended(const RunEnded& ended) override;
  void check() const override;

 private:
  struct Check : Suspicion {
    std::uint64_t tick = 0;  ///< our first heartbeat after the check, or its second round, began
    bool one_tick_back = false;
    bool acted_on = false;             ///< a fencing has begun since all supplies were off
    std::vector<DeviceStep> off = {};  ///< the supplies that have answered
  };
  [[nodiscard]] PowerStates::Reason reason() const {
    return check_->by_silence ? PowerStates::Reason::overdue : PowerStates::Reason::notice;
  }
  void follow_hosts();
  [[nodiscard]] std::vector<DeviceStep> noticed_steps(const Node& target, const xvm::Notice& notice) const;
  [[nodiscard]] bool is_settled(const Suspicion& suspicion) const;
  [[nodiscard]] bool is_over(const Check& check) const;
  void ask_next_supply();
  void dismiss(const std::string& why);
  void end_check();

  const Fencer& fencer_;
  PowerStates& states_;
  FenceRuns& runs_;
  Heartbeat& heartbeat_;
  const EvidenceLog& evidence_;
  RefutedDevices& refuted_;
  std::optional<Check> check_;        ///< the check in progress, or a completed one that is now a fencing cause
  std::optional<Suspicion> next_;     ///< the newest notice that has arrived meanwhile
  std::vector<Attributes> followed_;  ///< the hosts of the last FollowNotices
};

}  // namespace duet::node
