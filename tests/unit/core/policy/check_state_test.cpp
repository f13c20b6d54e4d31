// SPDX-License-Identifier: Apache-2.0
// When a verdict of a check is expected.
#include "core/policy/check_state.hpp"

#include "tests/unit/core/policy/helpers.hpp"

namespace duet::test {

TEST_CASE("check state: no verdict is awaited of a check that does not run", "[policy]") {
  const auto state_of = [](const std::string& text) {
    const PolicyCase input = Scene::parse("primitive A " + text);
    return check_state(input.config, input.state, input.config.primitives.front(), NodeId{1});
  };
  const std::string checked = "check-script=alive op monitor interval=1s\n";
  CHECK(state_of(checked + "check A server1 awaited") == CheckState::awaited);
  CHECK(state_of(checked + "check A server1 impossible") == CheckState::impossible);
  CHECK(state_of("maintenance=true " + checked + "check A server1 awaited") == CheckState::none);
  CHECK(state_of("check-script=alive\ncheck A server1 awaited") == CheckState::none);
}

}  // namespace duet::test
