// SPDX-License-Identifier: Apache-2.0
// The model of a systemd unit that probes, monitors, watches and stops share: its state, its pending job, what depends
// on it and what triggers it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/units/unit_condition.hpp"

namespace duet::units {

enum class Phase : std::uint8_t {
  running,         ///< also during a reload, and while a job for the unit waits for its turn
  changing,        ///< starting, stopping, or down with a job, as between the halves of a restart
  awaits_restart,  ///< the service has ended, and systemd will start it again because of Restart=
  stopped,
  failed,
};

/// The part of a unit's state that systemd sends with every change.
struct UnitChange {
  std::string path;          ///< object path
  std::string active_state;  ///< active, reloading, activating, deactivating, inactive, failed, ...
  std::string sub_state;
  std::string invocation;  ///< hexadecimal, and new with each start; empty: never started
  bool has_job = false;    ///< a job for the unit is waiting or runs
  std::string job;         ///< the object path of that job

  [[nodiscard]] Phase phase() const {
    if (active_state == "active" || active_state == "reloading" || active_state == "refreshing") return Phase::running;
    if (sub_state == "auto-restart") return Phase::awaits_restart;
    if (has_job) return Phase::changing;
    if (active_state == "inactive") return Phase::stopped;
    return active_state == "failed" ? Phase::failed : Phase::changing;
  }
  [[nodiscard]] bool is_up() const { return phase() == Phase::running; }
  /// The unit does not run, and systemd has no plan to start it.
  [[nodiscard]] bool is_down() const { return phase() == Phase::stopped || phase() == Phase::failed; }
  [[nodiscard]] bool is_stopping() const { return active_state == "deactivating"; }
};

struct UnitState : UnitChange {
  std::string name;        ///< the name by which other units list this one, even if it was queried by an alias
  std::string load_state;  ///< loaded, masked, not-found, ...
  std::string description;
  bool needs_reload = false;
  std::vector<std::string> dependents;    ///< units to which systemd passes on a stop of this one
  std::vector<std::string> triggers;      ///< units that this socket, timer, path or automount starts
  std::vector<std::string> triggered_by;  ///< units that start this one again while they are active; also by Upholds=
  std::vector<std::string> after;         ///< units that start before this one and stop after it
  std::vector<std::string> required;      ///< Requires= and BindsTo=, also through RequiresMountsFor=
  std::vector<UnitCondition> conditions;
  std::uint64_t started_us = 0;  ///< wall clock: when the unit was last started
  std::uint64_t changed_us = 0;  ///< when the unit reached its present state

  [[nodiscard]] bool has_file() const { return load_state == "loaded" || load_state == "masked"; }
};

}  // namespace duet::units
