// SPDX-License-Identifier: Apache-2.0
// StepContext: who this node is, the time of the current step, and the commands that the step produces.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/node/services/events.hpp"

namespace duet::node {

using Level = LogLevel;

class StepContext {
 public:
  explicit StepContext(NodeIdentity identity) : identity_{std::move(identity)} {}

  [[nodiscard]] const NodeIdentity& identity() const { return identity_; }
  [[nodiscard]] const Incarnation& incarnation() const { return incarnation_; }
  [[nodiscard]] bool knows_boot() const { return !incarnation_.boot.get().empty(); }
  void set_node_name(const std::string& name) { identity_.name = name; }
  void set_incarnation(Incarnation incarnation);

  void begin(Instant now, WallTime wall);
  [[nodiscard]] std::vector<Command> take_commands() { return std::exchange(commands_, {}); }
  [[nodiscard]] Instant now() const { return now_; }
  [[nodiscard]] WallTime wall() const { return wall_; }
  /// Whether more than limits::loop_gap has passed since the previous step.
  [[nodiscard]] bool follows_pause() const;

  void emit(Command command) { commands_.push_back(std::move(command)); }
  void execute(ExecRequest request) { emit(Execute{std::move(request)}); }
  void log(Level level, std::string text) { emit(LogLine{level, std::move(text)}); }
  /// `rest` ends the line. The journal gets it without its quotations.
  void log(Level level, const std::string& text, const Sentence& rest) { emit(LogLine{level, text + rest, rest}); }
  void log(Level level, const std::same_as<Sentence> auto& text) = delete;  // it would count as Duet's own words
  void trace(TraceKind kind, TraceText text);

  /// A past time is ignored: every step polls everything, so overdue work must be waiting for another event.
  void wake_at(Instant at);
  void forget_wakeup() { wakeup_.reset(); }
  [[nodiscard]] std::optional<Instant> wakeup() const { return wakeup_; }

  /// Wakes the clients that follow the status or the events.
  void status_changed() { ++generation_; }
  [[nodiscard]] std::uint64_t generation() const { return generation_; }

  void begin_shutdown() { shutting_down_ = true; }
  [[nodiscard]] bool is_shutting_down() const { return shutting_down_; }
  /// Resources keep running, and the next duetd finds them. `reason` is empty after a clean leave.
  void end_process(std::string reason, bool stays_out = false);
  /// Stops all decisions, but keeps the process.
  void halt() { stopped_ = true; }
  [[nodiscard]] bool is_stopped() const { return stopped_; }

 private:
  NodeIdentity identity_;
  Incarnation incarnation_;        ///< set once; until then nothing is sent or decided
  Instant now_;                    ///< never decreases
  WallTime wall_;                  ///< for display only (S13)
  Instant previous_step_;          ///< zero in the first step
  std::vector<Command> commands_;  ///< empty between two steps
  std::optional<Instant> wakeup_;  ///< the earliest requested wakeup; later than `now_`
  std::uint64_t generation_ = 1;   ///< grows with each change of the view or the events
  bool shutting_down_ = false;     ///< a clean leave was requested; never reset
  bool stopped_ = false;           ///< no component is polled any more; never reset
};

/// Whether the policy's input has changed since the plan was made. StateWriter reports the changes of
/// the shared state, and each component those of its own.
class PlanStatus {
 public:
  void invalidate() { (is_routine_ ? postponed_ : outdated_) = true; }
  /// While `routine` is set, changes need no immediate new plan (Planner::is_routine).
  void set_routine(bool routine) { is_routine_ = routine; }
  /// Whether the plan lacks routine changes. No action may be dispatched from such a plan.
  [[nodiscard]] bool is_postponed() const { return postponed_; }
  [[nodiscard]] bool is_outdated() const { return outdated_; }
  void renewed() {
    outdated_ = postponed_ = false;
    is_new_ = true;
  }
  /// Components skip work that only depends on the policy's input unless this is true.
  [[nodiscard]] bool is_new() const { return is_new_; }
  void treat_as_new() { is_new_ = true; }
  void end_round() { is_new_ = false; }

 private:
  bool outdated_ = true;
  bool postponed_ = false;
  bool is_routine_ = false;
  bool is_new_ = true;  ///< the plan was renewed in the current round of polls
};

/// Numbers the runs of fence agents. A number contains duetd's start counter, so it is unique within a boot.
class FenceRuns {
 public:
  /// The executor numbers the runs of resource agents, without this bit.
  [[nodiscard]] static bool is_fence_run(std::uint64_t run) { return (run & fence_bit) != 0; }
  void begin_process(std::uint32_t start) { next_ = fence_bit | (std::uint64_t{start} << 32U); }
  [[nodiscard]] std::uint64_t take() { return next_++; }
  /// For Fencer and Unfencer, which take numbers themselves.
  [[nodiscard]] std::uint64_t& counter() { return next_; }

 private:
  static constexpr std::uint64_t fence_bit = std::uint64_t{1} << 62U;
  std::uint64_t next_ = fence_bit;  ///< never 0, which stands for no run
};

}  // namespace duet::node
