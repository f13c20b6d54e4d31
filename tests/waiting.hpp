// SPDX-License-Identifier: Apache-2.0
// How tests with real processes, sockets and clocks wait, on a machine that may be busy with other things.
#pragma once

#include <poll.h>

#include "platform/clock/clock.hpp"

namespace duet::test {

/// Only ends a wait that hangs: no promise of any program, and nobody waits for it when all is well.
inline constexpr Duration patience = 120s;

/// Waits until `condition` holds; false if it never does.
template <class Condition>
[[nodiscard]] bool eventually(Condition condition) {
  const Instant end = boot_now() + patience;
  while (!condition()) {
    if (boot_now() > end) return false;
    poll(nullptr, 0, 2);
  }
  return true;
}

/// Runs the loop until `condition` holds; false if it never does.
template <class Loop, class Condition>
[[nodiscard]] bool run_until(Loop& loop, Condition condition) {
  const Instant end = boot_now() + patience;
  while (!condition() && boot_now() < end) loop.run_for(5ms);
  return condition();
}

/// For a time-out of the product that must expire, but only after some work is done. Repeats `attempt(limit)` with a
/// longer limit until it returns true: a busy machine spoils only the short ones, and a mistake of ours all of them.
template <class Attempt>
[[nodiscard]] bool with_growing_limit(Duration first, Attempt attempt) {
  for (Duration limit = first; limit < patience; limit *= 4) {
    if (attempt(limit)) return true;
  }
  return false;
}

}  // namespace duet::test
