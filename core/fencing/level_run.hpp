// SPDX-License-Identifier: Apache-2.0
// LevelRun: sequences the agent calls that switch off and verify every power supply of one fencing level (S7).
//
//   power off (`order`) -> verify -> (the next supply) ... -> verify all but the last again -> off
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "core/fencing/context.hpp"

namespace duet {

class LevelRun {
 public:
  enum class Next : std::uint8_t {
    order,
    repeat,  ///< start again with the first supply, because a message from the target has arrived
    verify,
    off,  ///< the level has succeeded
  };

  LevelRun(const FenceContext& context, DeviceLevel level) : context_{context}, level_{std::move(level)} {}

  [[nodiscard]] Next next() const { return next_; }
  [[nodiscard]] const DeviceLevel& level() const { return level_; }
  [[nodiscard]] const DeviceStep& supply() const { return level_.steps[supply_]; }
  [[nodiscard]] bool is_at_first_supply() const { return supply_ == 0; }

  [[nodiscard]] RunFenceAgent order(const FenceRequest& request, std::uint64_t run);
  void order_succeeded(FenceAction action);
  /// Whether this answer to the status query confirms the power-off. If it does not, the level has failed.
  [[nodiscard]] bool confirms(const OpOutcome& outcome, bool may_be_powered_on);
  void heard_from_target() { heard_ = true; }

  [[nodiscard]] bool is_verified() const { return !unverified_; }
  [[nodiscard]] bool was_reset() const { return reset_sent_; }
  [[nodiscard]] std::string success_text() const;
  void check() const;

 private:
  void verify_supply();
  void supply_is_off();

  const FenceContext& context_;
  DeviceLevel level_;
  std::size_t supply_ = 0;
  Next next_ = Next::order;
  bool heard_ = false;       ///< a message from the target's boot arrived after the first power-off was sent
  bool asks_again_ = false;  ///< each supply has reported "off"; a second pass checks that they still are
  bool unverified_ = false;  ///< an agent's success was accepted without a status query
  bool reset_sent_ = false;  ///< the last action sent was the agent's own reboot
};

}  // namespace duet
