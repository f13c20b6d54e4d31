// SPDX-License-Identifier: Apache-2.0
// UnitOperation: one order for a systemd unit, from the run-time drop-in to the end of the job (agents.md 2).
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/message/exec.hpp"
#include "daemon/execd/common/settings.hpp"
#include "daemon/execd/runs/unit_stop.hpp"
#include "platform/loop/loop.hpp"
#include "platform/units/unit_manager.hpp"

namespace duet::execd {

/// Removes the drop-in of a unit and the directory if it is empty. True if there was one: systemd must reload then.
bool remove_drop_in(const Settings& settings, const std::string& unit);
/// The same for all units. systemd must reload afterwards.
void remove_drop_ins(const Settings& settings);

/// Ends by itself at the order's time-out; a passing trouble (systemd executes itself anew, the bus is restarted) is
/// tried again until then.
class UnitOperation {
 public:
  using Done = std::function<void(OpOutcome)>;
  /// As units::last_words_of(). Answers from the loop, or never.
  using Journal = std::function<void(const std::string& unit, WallTime since, std::function<void(const std::string&)>)>;
  /// Gets the timeout to which a stop with `follows_unit` has been raised, or 0 when systemd is no longer at work.
  using Raised = std::function<void(Duration)>;
  /// `done` is called once, from the loop.
  static std::unique_ptr<UnitOperation> begin(Loop& loop, units::UnitManager& units, const Settings& settings,
                                              const RunAgent& order, Done done, Journal journal = {},
                                              Raised raised = {});
  UnitOperation(const UnitOperation&) = delete;
  UnitOperation& operator=(const UnitOperation&) = delete;
  /// The wait ends, and the job of a start is cancelled.
  void cancel();

 private:
  UnitOperation(Loop& loop, units::UnitManager& units, const Settings& settings, const RunAgent& order, Done done);
  void step();
  void follow_stop(const UnitFamily& family);
  void take_state(const Result<units::UnitState>& state);
  void take_state_for_look(const units::UnitState& state);
  void take_state_for_probe(const units::UnitState& state);
  void take_family_for_probe(const Result<UnitFamily>& family);
  void take_state_for_monitor(const units::UnitState& state);
  void take_state_for_start(const units::UnitState& state);
  void take_state_after_start(const units::UnitState& state);
  void look_again_later(const units::UnitState& state);
  void begin_start();
  void revive_trigger();
  void add_requirements(const units::UnitState& state);
  void check_requirement();
  void take_job(const Result<std::string>& job);
  void take_end_of_job(const std::string& result);
  void take_error(const Error& error);
  void time_out();
  void finish(OpStatus status, int code, const Sentence& reason);
  void finish_with_journal(int code, WallTime since, const std::string& failure, const std::string& advice);
  /// Wraps a callback so that it does nothing once this operation has ended.
  template <class Function>
  auto guarded(Function function) {
    return [function, life = std::weak_ptr{life_}](const auto& value) {
      if (!life.expired()) function(value);
    };
  }

  Loop& loop_;
  units::UnitManager& units_;
  const Settings& settings_;
  PausedTriggers paused_;
  RunAgent order_;
  Done done_;
  Journal journal_;
  Raised raised_;
  std::function<void()> finish_unexplained_;  ///< set while the journal is read
  std::string unit_;
  std::string job_;                    ///< path of the job that is waited for
  std::string pending_path_;           ///< path of the unit whose next change is waited for
  std::string obstacle_;               ///< why a probe waits although the unit is down
  std::vector<std::string> triggers_;  ///< that a start has yet to look at
  std::vector<std::string> required_;  ///< likewise
  std::set<std::string> seen_required_;
  std::unique_ptr<UnitStop> stop_;
  std::map<std::string, Duration> own_timeouts_;  ///< of the units that were seen stopping
  Duration timeout_;                              ///< the order's, until follow_stop() raises it
  std::optional<Instant> stopped_since_;          ///< as a monitor has seen it
  bool ended_ = false;
  bool reloaded_ = false;
  bool owes_reload_ = false;  ///< a probe has written the drop-in
  bool started_ = false;      ///< the start's job is done; what is left is to see whether it runs
  Instant began_;
  WallTime began_wall_;
  Timer again_;
  Timer deadline_;
  std::shared_ptr<int> life_ = std::make_shared<int>(0);
  std::shared_ptr<const units::UnitManager::Observers> observer_;
};

}  // namespace duet::execd
