// SPDX-License-Identifier: Apache-2.0
// What --dry-run says.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

std::string preview_of(const std::string& line, ClusterView view = tutorial_view()) {
  FakeDaemon daemon;
  daemon.view = std::move(view);
  const std::string out = duet(daemon, line + " --dry-run").out;
  REQUIRE_THAT(out, Catch::EndsWith("Nothing was changed.\n"));
  return out.substr(0, out.rfind("Nothing was changed."));
}

}  // namespace

TEST_CASE("preview: a standby or move has its steps in order", "[cli][dry-run]") {
  CHECK(preview_of(GENERATE("node standby server1", "resource move hagroup server4")) ==
        "Stop haproxy server1\nStop VIP server1\nStart VIP server4\nStart haproxy server4\n"
        "VIP would move from server1 to server4\nhaproxy would move from server1 to server4\n");
}

TEST_CASE("preview: nothing is said to happen when nothing would", "[cli][dry-run]") {
  CHECK(preview_of("resource meta VIP priority=3") == "Nothing would start, stop or move.\n");
  CHECK(preview_of("resource move hagroup server1") == "hagroup is on server1 already\n");
}

TEST_CASE("preview: new parameters restart the resource and what depends on it", "[cli][dry-run]") {
  CHECK(preview_of("resource update VIP arp_count=3") ==
        "Stop haproxy server1\nStop VIP server1\nStart VIP server1\nStart haproxy server1\n");
}

TEST_CASE("preview: a service that would stay down, and why", "[cli][dry-run][S18]") {
  ClusterView unfenced = tutorial_view();
  unfenced.effective.devices.clear();
  CHECK_THAT(preview_of("resource create web Dummy", unfenced),
             Catch::Contains("Waits: Start web server4: Resource start-up disabled since no STONITH"));
  CHECK(preview_of("resource disable VIP") ==
        "Stop haproxy server1\nStop VIP server1\nVIP would not run any more\nhaproxy would not run any more\n");
}

TEST_CASE("preview: nothing starts while corosync is configured unsafely", "[cli][dry-run]") {
  ClusterView unsafe = tutorial_view();
  unsafe.unsafe.emplace_back().text = "corosync is unsafe";
  CHECK_THAT(preview_of("resource update VIP arp_count=3", unsafe), Catch::Contains("Waits: Start VIP"));
}

TEST_CASE("preview: a resource that is deleted while it runs", "[cli][dry-run]") {
  CHECK(preview_of("resource delete haproxy --no-stop") == "haproxy is deleted while it is active on server1\n");
}

}  // namespace duet::cli::test
