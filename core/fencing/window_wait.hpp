// SPDX-License-Identifier: Apache-2.0
// WindowWait: the delay before a power-off. A machine that is off cannot fence back, so during the delay this node
// queries the state of the level's power supplies. A host may still report a machine that has just died as "on", so
// the queries repeat until the delay ends.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/fencing/context.hpp"

namespace duet {

class WindowWait {
 public:
  enum class For : std::uint8_t { nothing, first_window, level_delay, back_off, own_slot, hold };

  explicit WindowWait(FenceContext& context) : context_{context} {}

  /// Starts a wait. With `asks`, the first status query is made at once.
  void begin(For what, Instant until, bool asks = false);
  void move_end(Instant until) { until_ = until; }
  void end() { begin(For::nothing, until_); }

  [[nodiscard]] For what() const { return what_; }
  [[nodiscard]] Instant until() const { return until_; }
  [[nodiscard]] bool is_asking() const { return asking_; }
  [[nodiscard]] bool is_over(Instant now) const { return what_ != For::nothing && !asking_ && now >= until_; }
  /// The index of the supply that is asked.
  [[nodiscard]] std::size_t supply() const { return supply_; }
  /// Whether that many status queries fit between `from` and `until`.
  [[nodiscard]] static bool can_ask(std::size_t supplies, Instant from, Instant until);

  void resume_asking(std::size_t supplies, Instant now);
  void ask(const DeviceLevel& level, const std::string& target, std::uint64_t& next_run);
  /// Takes the answer of one supply. Returns whether all of them have now given a trusted "off".
  [[nodiscard]] bool all_are_off(bool is_off, std::size_t supplies, Instant now);
  [[nodiscard]] std::optional<Instant> next_wakeup() const;
  void check() const;

 private:
  FenceContext& context_;
  For what_ = For::nothing;
  Instant until_;
  bool asking_ = false;
  std::size_t supply_ = 0;
  std::optional<Instant> ask_again_;
};

}  // namespace duet
