// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/services/step_context.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("step context: the earliest wake-up counts, and a process ends once", "[node]") {
  node::StepContext step{{n1, "n1", "c", {}, "v"}};
  step.begin(Instant{10s}, {});
  CHECK_FALSE(step.follows_pause());
  for (const Duration at : {12s, 11s, 10s, 13s}) step.wake_at(Instant{at});
  CHECK(step.wakeup() == Instant{11s});
  step.begin(Instant{12s}, {});
  CHECK(step.follows_pause());
  CHECK_FALSE(step.wakeup());
  step.end_process("first");
  step.end_process("second");
  const auto commands = step.take_commands();
  REQUIRE(commands.size() == 1);
  CHECK(std::get<Stopped>(commands[0]).reason == "first");
}

}  // namespace duet::test
