// SPDX-License-Identifier: Apache-2.0
// FenceJob: one request, from its cause until it succeeds or is cancelled.
//
//   wait -> level -> success
//            |-> held by the host -> wait -> the same level
//            `-> failed -> wait -> the next level, or after the last one and the back-off, the first
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/fencing/host_hold.hpp"
#include "core/fencing/level_run.hpp"
#include "core/fencing/power_restorer.hpp"
#include "core/fencing/silence_watch.hpp"
#include "core/fencing/window_wait.hpp"
#include "core/message/ipc.hpp"

namespace duet {

/// The methods that Fencer forwards to this class are documented in fencer.hpp.
class FenceJob {
 public:
  FenceJob(FenceContext& context, PowerRestorer& restorer, FenceRequest request, std::string id,
           std::vector<DeviceLevel> levels, Instant now);

  [[nodiscard]] const FenceRequest& request() const { return request_; }
  [[nodiscard]] bool has_begun() const { return attempts_ > 0; }
  [[nodiscard]] bool has_succeeded() const { return run_ && run_->next() == LevelRun::Next::off; }
  [[nodiscard]] bool is_between_calls() const;
  [[nodiscard]] bool backs_off() const;
  [[nodiscard]] bool could_rely_on_host() const;
  [[nodiscard]] std::optional<Instant> next_wakeup() const;
  [[nodiscard]] FencingProgress progress(Instant now) const;

  void use(std::vector<DeviceLevel> levels);
  /// Adopts the current cause. `request` must name the same target and boot.
  void update(const FenceRequest& request, Instant now);
  void rely_on_host(RaceProof proof);
  void retry_now(Instant now);
  void heard_from_target();
  void advance(Instant now, std::uint64_t& next_run);
  [[nodiscard]] bool ended(std::uint64_t run, const OpOutcome& outcome, Instant now, bool from_duet_virtd);
  void executor_lost(Instant now);
  void cancel(const std::string& why);
  void check() const;

 private:
  using After = PowerOff::After;
  using For = WindowWait::For;
  using Kind = FencerNote::Kind;
  using Reading = PowerStates::Reading;
  struct Call {
    std::uint64_t run = 0;
    Instant dispatched;
  };
  /// The first window is fixed when the cause arises, because that wait has been announced.
  struct First {
    FenceRace race;
    Instant raised;
    bool answered = false;  ///< the first query for the power state has ended
  };
  /// The event from which the current or the next power-off is scheduled.
  struct Turn {
    After after = After::wait;
    Instant since;
    RaceProof proof = RaceProof::none;
    std::optional<Window> overtaken = {};  ///< the window of its orders, if the target was lost after it was planned
  };

  [[nodiscard]] const DeviceStep* supply() const;
  [[nodiscard]] PowerOff order_in(const Turn& turn) const;
  [[nodiscard]] Window window(const Turn& turn) const;
  [[nodiscard]] bool peer_goes_first() const { return lets_peer_go_first(first_.race, first_.raised); }
  [[nodiscard]] bool asks_in_first_wait() const;
  void follow_host_turn(Instant now);
  void announce_wait();
  [[nodiscard]] std::string wait_text() const;
  [[nodiscard]] std::string step_text() const;
  /// Why the level is no evidence against the target's boot; empty if it is.
  [[nodiscard]] std::string staleness(const DeviceLevel& level) const;
  void begin_level(Instant now);
  void wait_for_window(Instant now);
  void give_order(Instant now, std::uint64_t run);
  /// Returns the result of SilenceWatch::watch() for the order under way.
  std::optional<Duration> watch_order(Instant now);
  void limit_turn(Instant now);
  void state_read(Reading reading, const OpOutcome& outcome, Instant now);
  void end_silent_order(Instant now);
  void silent_device_read(std::uint64_t run, Reading reading, const OpOutcome& outcome, Instant now);
  void order_ended(const OpOutcome& outcome, bool was_silent, Instant now);
  [[nodiscard]] bool is_held(const OpOutcome& outcome, Instant now);
  void verification_ended(const OpOutcome& outcome, Instant now);
  void level_advanced(Instant now);
  void level_failed(const Sentence& why, Instant now);
  FencerNote& note(Kind kind, const Sentence& text, bool ok = true);
  FencerNote& note_result(const char* step, const Sentence& text, bool ok, const OpOutcome& outcome);

  FenceContext& context_;
  PowerRestorer& restorer_;
  FenceRequest request_;
  std::string id_;
  First first_;
  Turn turn_;
  std::vector<DeviceLevel> levels_;
  std::size_t level_ = 0;
  std::uint32_t attempts_ = 0;  ///< attempts for which a fence device was configured
  std::uint32_t failures_ = 0;  ///< failed attempts, including those without a device
  Sentence last_error_;
  std::optional<Instant> device_back_;  ///< a silent device may get orders again from then on, which ends the back-off
  WindowWait wait_{context_};
  std::optional<LevelRun> run_;
  std::optional<Call> call_;  ///< the order or the verification that is under way
  HostHold hold_;
  SilenceWatch silence_{context_};
};

}  // namespace duet
