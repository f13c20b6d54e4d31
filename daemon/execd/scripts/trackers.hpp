// SPDX-License-Identifier: Apache-2.0
// Trackers: a Checker for each test that a tracker asks for, and the verdicts that follow from its attempts.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "core/message/exec.hpp"
#include "core/model/state/script_state.hpp"
#include "daemon/execd/watches/checker.hpp"

namespace duet::execd {

/// Applies fall and rise. Pure.
class TrackerTally {
 public:
  /// `earlier` is the verdict from which it goes on.
  TrackerTally(const Attributes& test, TrackerVerdict earlier);

  void take(const CheckReport& report);
  [[nodiscard]] const TrackerVerdict& verdict() const { return verdict_; }

 private:
  unsigned fall_;
  unsigned rise_;
  unsigned contrary_ = 0;  ///< attempts in a row that contradict the verdict
  TrackerVerdict verdict_;
};

class Trackers {
 public:
  Trackers(Loop& loop, std::string program, std::function<void()> changed);

  /// A test that runs already is not disturbed.
  void set(const RunTrackers& order);
  /// By the names of their attributes. Those that are awaited are missing.
  [[nodiscard]] Attributes verdicts() const;

 private:
  struct Running {
    TrackerTally tally;
    std::optional<Checker> checker = {};
    Running(const Attributes& test, TrackerVerdict earlier) : tally{test, std::move(earlier)} {}
  };
  void begin(const WantedTracker& wanted);

  Loop& loop_;
  std::string program_;
  std::function<void()> changed_;
  std::vector<WantedTracker> wanted_;
  Reaper reaper_{loop_};
  std::map<Attributes, Running> running_;  ///< by test; declared last, because a Checker's destructor uses the reaper
};

}  // namespace duet::execd
