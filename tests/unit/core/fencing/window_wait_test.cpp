// SPDX-License-Identifier: Apache-2.0
// The power state queries during a fencing delay.
#include "core/fencing/window_wait.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("window wait: the supplies are asked again only if that cannot prolong the wait", "[fencing][L9]") {
  const Instant now{100s};
  const Duration left = GENERATE(2499ms, 2500ms);
  FenceContext context;
  WindowWait wait{context};
  wait.begin(WindowWait::For::first_window, now + left, true);
  CHECK_FALSE(wait.all_are_off(true, 2, now));
  CHECK(wait.supply() == 1);
  CHECK_FALSE(wait.all_are_off(false, 2, now));
  CHECK(wait.next_wakeup() == now + (left == 2500ms ? 500ms : left));
  CHECK(wait.is_over(now + left));
}

}  // namespace duet
