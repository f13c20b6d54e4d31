// SPDX-License-Identifier: Apache-2.0
// OwnFitness: determines which abilities this node lacks, and passes the result to the heartbeat.
#pragma once

#include <optional>

#include "core/node/base/heartbeat.hpp"
#include "core/node/fencing/devices.hpp"
#include "core/node/fencing/dlm_requests.hpp"
#include "core/node/fencing/sbd_guard.hpp"
#include "core/node/members/own_readiness.hpp"

namespace duet::node {

class OwnFitness : public Component {
 public:
  OwnFitness(Services& services, Heartbeat& heartbeat, const DeviceMonitor& devices, SbdGuard& sbd,
             OwnReadiness& readiness, const DlmRequests& dlm)
      : Component{services},
        executor_{services.executor},
        fencer_{services.fencer},
        unfencer_{services.unfencer},
        heartbeat_{heartbeat},
        devices_{devices},
        sbd_{sbd},
        readiness_{readiness},
        dlm_{dlm} {}

  void executor_reported(const Fitness& fitness);
  /// An executor that works through a long queue of operations reports late, but it is not silent.
  void executor_began_run() {
    if (executor_heard_) executor_heard_ = now();
  }
  void disks_checked(const Fitness& fitness) { of_disks_ = fitness; }
  /// May end the process.
  void poll();

  void on_executor_connected(const ExecWelcome& welcome) override;
  void on_executor_lost() override;
  void on_pause() override;

 private:
  [[nodiscard]] Fitness judge() const;
  void judge_devices(Fitness& fitness) const;
  [[nodiscard]] bool fails(const FenceDevice& device) const;
  void log_changes(const Fitness& before, const Fitness& after);
  [[nodiscard]] bool holds_up_peer() const;

  const Executor& executor_;
  const Fencer& fencer_;
  const Unfencer& unfencer_;
  Heartbeat& heartbeat_;
  const DeviceMonitor& devices_;
  SbdGuard& sbd_;
  OwnReadiness& readiness_;
  const DlmRequests& dlm_;
  Fitness of_executor_;
  Fitness of_disks_;
  std::optional<Instant> executor_lost_;
  std::optional<Instant> executor_heard_;  ///< empty if duet-execd sends no periodic reports
  std::optional<Instant> joining_since_;
  struct Interruptions {
    int count = 0;
    Instant first;
    Instant last;
  };
  Interruptions interruptions_;  ///< consecutive exits of duet-execd while a result was outstanding
};

}  // namespace duet::node
