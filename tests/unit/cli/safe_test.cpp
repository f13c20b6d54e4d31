// SPDX-License-Identifier: Apache-2.0
// --safe: a change is refused if it would stop resources that were not named.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

TEST_CASE("safe: refuses what would stop others", "[cli][safe]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.preview = "Stop haproxy server1\nStop VIP server1\n";
  const auto refused = duet(daemon, "resource disable VIP --safe");
  CHECK(refused.code == 107);
  CHECK(refused.err.starts_with("Error: this would also stop haproxy\n"));
  CHECK(daemon.requests.size() == 1);
  CHECK(duet(daemon, "resource safe-disable VIP").code == 107);
  daemon.preview = "Stop haproxy server1\nStop VIP server1\nStart haproxy server4\n";
  CHECK(duet(daemon, "resource disable VIP --safe").code == 107);
  CHECK(duet(daemon, "resource disable VIP --safe --no-strict").code == 0);
}

TEST_CASE("safe: only the steps of a preview count, not words in names or reasons", "[cli][safe]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.preview = "Stop haproxy startup-node\nStop VIP startup-node\n";
  CHECK(duet(daemon, "resource disable VIP --safe --no-strict").code == 107);
  daemon.preview = "Stop haproxy server1\nWaits: Start haproxy server4: server4 is joining\n";
  CHECK(duet(daemon, "resource disable VIP --safe --no-strict").code == 107);
  daemon.preview = "Waits: Stop haproxy server1: server1 is joining\n";
  CHECK(duet(daemon, "resource disable VIP --safe").code == 107);
  daemon.preview = "Stop VIP laptop\nStart haproxy laptop\n";
  CHECK(duet(daemon, "resource disable VIP --safe").code == 0);
}

}  // namespace duet::cli::test
