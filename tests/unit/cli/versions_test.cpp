// SPDX-License-Identifier: Apache-2.0
// The status of a pair whose nodes run different versions.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

TEST_CASE("status: a mixed pair is named, and is healthy", "[cli]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.state.nodes[server1].joined_at = 9;
  daemon.view.own_minor = 6;
  const auto status_beside = [&](std::uint16_t minor, const char* line = "status") {
    daemon.view.peer_minor = minor;
    CHECK(duet(daemon, "status --check").code == 0);
    return duet(daemon, line).out;
  };
  CHECK_THAT(status_beside(5), Catch::Contains("server4 runs an older version of duet (0.5.0) than server1"));
  CHECK_THAT(status_beside(5), Catch::Contains("Current DC: server4 (version 0.5.0)"));
  CHECK_THAT(status_beside(5, "status xml"), Catch::Contains("mixed_version=\"true\""));
  CHECK_THAT(status_beside(7), Catch::Contains("server1 runs an older version of duet (1.0.0) than server4"));
  CHECK_THAT(status_beside(6) + status_beside(0), !Catch::Contains("older version"));
}

}  // namespace duet::cli::test
