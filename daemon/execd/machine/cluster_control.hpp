// SPDX-License-Identifier: Apache-2.0
// ClusterControl: starts, stops and removes the cluster of this machine: corosync and duetd, in the right order.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/message/machine.hpp"
#include "platform/loop/loop.hpp"
#include "platform/units/unit_job.hpp"
#include "platform/units/unit_manager.hpp"

namespace duet::execd {

/// One order at a time. Only `kill` is carried out at once: whoever waits for something slower gets its end told then.
class ClusterControl {
 public:
  using Done = std::function<void(const Result<void>&)>;
  /// What needs a disk; all answer in the loop.
  struct Hooks {
    std::function<void(Done)> remove_files;  ///< the last step of `destroy`
    /// What a service logged about its trouble since then; empty if nothing.
    std::function<void(const std::string& service, WallTime since, std::function<void(const std::string&)>)> complaints;
    std::function<void(Done)> retire_state = {};  ///< see NodeFiles::retire_state()
    /// The first step of `start`: corosync would run Debian's sample, and does not name an empty file.
    std::function<void(Done)> check_conf = [](const Done& done) { done({}); };
    std::function<void(Done)> lift_gate = [](const Done& done) { done({}); };  ///< see UnitGate::lift()
    std::function<void()> remove_drop_ins = [] {};  ///< `lift_gate` follows, and has systemd read its files
  };
  ClusterControl(Loop& loop, units::UnitManager& units, Hooks hooks);
  ClusterControl(const ClusterControl&) = delete;
  ClusterControl& operator=(const ClusterControl&) = delete;

  /// Errors: busy (another order goes on), and those of units::UnitJob.
  /// `services`: see ControlCluster::units.
  void carry_out(ClusterVerb verb, Done done, const std::vector<std::string>& services = {});

 private:
  struct Sequence;
  using Step = std::function<void(Sequence&, Done)>;
  struct Sequence {
    std::vector<Step> steps;
    std::size_t at = 0;
    Done done;
    std::unique_ptr<units::UnitJob> job = nullptr;  ///< of the present step, if it is one
    std::unique_ptr<Timer> again = nullptr;         ///< for a step that systemd could not be asked for
    int tries = 0;
  };
  [[nodiscard]] std::vector<Step> steps_of(ClusterVerb verb);
  [[nodiscard]] Step job(units::JobKind kind, const std::string& unit);
  [[nodiscard]] Step start(const char* service);
  [[nodiscard]] Step kill(const char* unit);
  [[nodiscard]] Step forgive(const char* unit);
  void next(const std::shared_ptr<Sequence>& sequence);
  void end(const std::shared_ptr<Sequence>& sequence, const Result<void>& result);

  Loop& loop_;
  units::UnitManager& units_;
  Hooks hooks_;
  std::vector<std::shared_ptr<Sequence>> running_;
  std::weak_ptr<Sequence> slow_;  ///< the one that is not a `kill`
};

}  // namespace duet::execd
