// SPDX-License-Identifier: Apache-2.0
// FenceController: gives the current cause to the fencer, runs its agents, and turns its success into evidence.
#pragma once

#include "core/node/fencing/devices.hpp"
#include "core/node/fencing/sbd_guard.hpp"
#include "core/node/members/common_host.hpp"
#include "core/node/members/fence_facts.hpp"

namespace duet::node {

class FenceController : public Component {
 public:
  FenceController(Services& services, FenceHistory& history, EvidenceLog& evidence, DeviceMonitor& devices,
                  CommonHostCheck& common_host, const SbdGuard& sbd, FenceFacts& facts, LearntDelay& delay,
                  KnownHosts& hosts)
      : Component{services},
        fencer_{services.fencer},
        runs_{services.fence_runs},
        history_{history},
        evidence_{evidence},
        devices_{devices},
        common_host_{common_host},
        sbd_{sbd},
        facts_{facts},
        delay_{delay},
        hosts_{hosts} {}

  void poll(NodeId target);
  [[nodiscard]] bool agent_may_still_strike() const { return agent_unsupervised_; }

  void on_executor_connected(const ExecWelcome& /*welcome*/) override { agent_unsupervised_ = false; }
  void on_executor_lost() override;
  void on_config_changed() override { fencer_.retry_now(now()); }
  void on_fence_agent_ended(const RunEnded& ended) override;
  void check() const override { fencer_.check(); }

 private:
  /// A success of fence_sbd that counts only when the target's watchdog must have expired twice.
  struct SbdWait {
    RunEnded ended;
    Instant until;
  };
  void end_sbd_wait(NodeId target);
  void execute(NodeId target, ExecRequest request);
  void fail_call(std::uint64_t run, const std::string& why);
  void record_evidence(NodeId target);
  void reword(FencerNote& note);
  void report(const FencerNote& note);
  void note_off_time(const FencerNote& note);
  [[nodiscard]] FenceEvent history_event(const FencerNote& note, FenceOutcome outcome) const;

  Fencer& fencer_;
  FenceRuns& runs_;
  FenceHistory& history_;
  EvidenceLog& evidence_;
  DeviceMonitor& devices_;
  CommonHostCheck& common_host_;
  const SbdGuard& sbd_;
  FenceFacts& facts_;
  LearntDelay& delay_;
  KnownHosts& hosts_;
  std::optional<SbdWait> sbd_wait_;
  std::uint64_t sbd_run_ = 0;        ///< the last call that sent a message through sbd
  bool agent_unsupervised_ = false;  ///< duet-execd exited during a fencing; only its successor kills the agent
};

}  // namespace duet::node
