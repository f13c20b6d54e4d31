// SPDX-License-Identifier: Apache-2.0
// Waiting: how a command looks for something again and again until its time is up.
#pragma once

#include <algorithm>
#include <utility>

#include "cli/shell/shell.hpp"

namespace duet::cli {

///     for (Waiting wait{shell, 10s, 250ms}; wait.again();) { ...; if (found) return ...; }
class Waiting {
 public:
  /// `pause`: between two looks. A look that waits by itself, as with Shell::refresh(), needs none.
  Waiting(Shell& shell, Duration limit, Duration pause = {})
      : machine_{shell.machine()}, deadline_{machine_.now() + limit}, pause_{pause} {}

  /// True for the first look, and then until a look has ended at or after the limit.
  [[nodiscard]] bool again() {
    if (std::exchange(is_first_, false)) return true;
    if (left() == Duration{0}) return false;
    if (pause_ > Duration{0}) machine_.sleep(std::min(pause_, left()));
    return true;
  }
  [[nodiscard]] Duration left() const { return std::max(deadline_ - machine_.now(), Duration{0}); }

 private:
  const Machine& machine_;
  Instant deadline_;
  Duration pause_;
  bool is_first_ = true;
};

}  // namespace duet::cli
