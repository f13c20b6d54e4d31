// SPDX-License-Identifier: Apache-2.0
// --safe: a change is refused if it would stop, move or demote resources that were not named.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

TEST_CASE("safe: refuses what would stop others", "[cli][safe]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const auto refused = duet(daemon, "resource disable VIP --safe");
  CHECK(refused.code == 107);
  CHECK(refused.err.starts_with("Error: haproxy would stop: "));
  CHECK(duet(daemon, "resource safe-disable VIP").code == 107);
  CHECK(duet(daemon, "resource disable VIP --safe --no-strict").code == 107);
  CHECK(duet(daemon, "node standby --all --safe").code == 107);
  CHECK(daemon.view.effective == tutorial_view().effective);
  CHECK(duet(daemon, "resource disable haproxy --safe").code == 0);
}

TEST_CASE("safe: --no-strict lets others move", "[cli][safe]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  CHECK_THAT(duet(daemon, "resource ban haproxy server1 --safe").err,
             Catch::StartsWith("Error: this would also stop VIP\n"));
  CHECK(duet(daemon, "resource ban haproxy server1 --safe --no-strict").code == 0);
}

}  // namespace duet::cli::test
