// SPDX-License-Identifier: Apache-2.0
// PowerRestorer: powers the target on after its fencing, and leaves no supply off after a fencing that was cancelled.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/fencing/context.hpp"

namespace duet {

class PowerRestorer {
 public:
  explicit PowerRestorer(FenceContext& context) : context_{context} {}

  /// Call before each power-off. `several`: the target has other power supplies, which may keep it running.
  void before_off(const DeviceStep& supply, bool several, FenceAction action, Instant now);
  /// `was_reset`: the level has reset the machine, and so has left it on.
  void after_success(const FenceRequest& request, const DeviceLevel& level, bool was_reset, Instant now);
  void after_cancel(const FenceRequest& request);
  void leave_off() { switched_off_.clear(); }
  /// Call when a newer boot of the target has sent its hello.
  void target_runs();
  /// A device may still carry out an `on` whose agent was killed.
  [[nodiscard]] bool may_still_power_on(Instant now) const { return now < doubted_until_; }

  void advance(Instant now, std::uint64_t& next_run);
  [[nodiscard]] bool ended(std::uint64_t run, const OpOutcome& outcome, Instant now);
  void executor_lost(Instant now);
  [[nodiscard]] std::optional<Instant> next_wakeup() const;
  void check() const;

 private:
  struct SwitchOn {
    FenceRequest request;
    std::vector<DeviceStep> steps;
    bool several = false;  ///< the machine has several supplies, and may already be running on one
    Instant due = {};
    std::uint64_t run = 0;
    std::uint32_t tries = 0;
  };
  [[nodiscard]] bool restores_power(const DeviceStep& step) const;
  void forget(const DeviceStep& supply);
  void doubt(Instant now) { doubted_until_ = now + switch_on_->steps.front().on_timeout; }

  FenceContext& context_;
  std::vector<DeviceStep> switched_off_;  ///< the supplies that were sent a power-off, if there are several
  std::optional<SwitchOn> switch_on_;
  Instant doubted_until_;
};

}  // namespace duet
