// SPDX-License-Identifier: Apache-2.0
// UnitStop: stops the family of a unit, in the same way whatever else systemd is doing.
//
// An ordinary stop job reaches the dependents, but waits for the jobs of all units that are ordered after its own. That
// includes duetd, whose stop waits for this one. So each member's job is also released from systemd's order once
// the members that must stop before it are down. Only the states of the members end the stop, never a job's result.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "daemon/execd/runs/paused_triggers.hpp"
#include "daemon/execd/runs/unit_family.hpp"
#include "platform/loop/loop.hpp"

namespace duet::execd {

/// Stops a systemd unit. It retries after every error until destroyed, because a failed stop gets the node fenced.
class UnitStop {
 public:
  /// `done` is called once, from the loop, when the whole family is gone. It may destroy the object. Until then,
  /// `progress` gets each state of the family.
  UnitStop(Loop& loop, units::UnitManager& units, PausedTriggers paused, std::string unit, std::function<void()> done,
           std::function<void(const UnitFamily&)> progress);
  UnitStop(const UnitStop&) = delete;
  UnitStop& operator=(const UnitStop&) = delete;

  /// Names the unit or the error of systemd that holds up this stop, for the timeout's message; empty if unknown.
  [[nodiscard]] std::string obstacle() const;

 private:
  void look();
  void take_family(const Result<UnitFamily>& family);
  bool queue_jobs();
  void release_jobs();
  bool may_release(const FamilyMember& member);
  void ask(units::JobKind kind, const std::string& name);

  units::UnitManager& units_;
  PausedTriggers paused_;
  std::string unit_;
  std::function<void()> done_;
  std::function<void(const UnitFamily&)> progress_;
  UnitFamily family_;
  std::set<std::string> queued_;               ///< the members that have had their first job
  std::set<std::string> jobs_;                 ///< object paths of the members' jobs
  std::string refusal_;                        ///< systemd's last error for a requested job
  std::map<std::string, Instant> next_since_;  ///< when each member became the next one to stop
  bool looking_ = false;
  bool outdated_ = false;  ///< a job has ended while the family was being read
  Timer again_;
  std::shared_ptr<const units::UnitManager::Observers> observer_;
};

}  // namespace duet::execd
