// SPDX-License-Identifier: Apache-2.0
// The status of a pair whose nodes run different versions.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

TEST_CASE("status: a mixed pair is named, and is healthy", "[cli]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.state.nodes[server1].joined_at = 9;
  daemon.view.own_minor = 3;
  const auto status_beside = [&](std::uint16_t minor, const char* line = "status") {
    daemon.view.peer_minor = minor;
    CHECK(duet(daemon, "status --check").code == 0);
    return duet(daemon, line).out;
  };
  CHECK_THAT(status_beside(1), Catch::Contains("server4 runs an older version of duet (0.1.0) than server1"));
  CHECK_THAT(status_beside(2), Catch::Contains("Current DC: server4 (version 0.2.0)"));
  CHECK_THAT(status_beside(2, "status xml"), Catch::Contains("mixed_version=\"true\""));
  CHECK_THAT(status_beside(4), Catch::Contains("server1 runs an older version of duet (1.0.0) than server4"));
  CHECK_THAT(status_beside(3) + status_beside(0), !Catch::Contains("older version"));
}

}  // namespace duet::cli::test
