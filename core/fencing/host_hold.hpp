// SPDX-License-Identifier: Apache-2.0
// HostHold: a host that has paused a node for a job, such as a snapshot, defers ("holds") the power-off and reports
// that immediately. A hold is neither a success nor a failure: the fencer retries the same device, without timing out,
// escalating to the next level or increasing its back-off.
#pragma once

#include <optional>

#include "core/fencing/schedule.hpp"

namespace duet {

class HostHold {
 public:
  static constexpr const char* text = "the host holds the power-off because of a snapshot, backup or migration";

  static void ask_for_report(const FenceAgent* agent, RunFenceAgent& order);
  /// Reads a fence agent's result. Returns `pause` or `resume` if duet-virtd holds the power-off, otherwise nothing.
  [[nodiscard]] std::optional<PowerOff::After> read(const FenceAgent* agent, const OpOutcome& outcome, Instant now);
  void waits_for_slot() { hold_->waited_for_slot = true; }
  [[nodiscard]] bool is_active() const { return hold_.has_value(); }

 private:
  struct Hold {
    Instant first;  ///< when the host first reported the hold
    Instant last;
    bool waited_for_slot = false;
  };
  std::optional<Hold> hold_;
};

}  // namespace duet
