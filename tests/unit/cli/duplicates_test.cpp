// SPDX-License-Identifier: Apache-2.0
// The same address, unit or unique parameter in two resources.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

TEST_CASE("duplicates: an address or unit belongs to one resource, however it is written", "[cli][unique]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  REQUIRE(duet(daemon, "resource create V6 IPaddr2 ip=2001:db8::10").code == 0);
  daemon.view.effective.primitives.push_back({"old", {"lsb", "", "nginx.service"}, {}, {}, {}});
  daemon.requests.clear();
  for (const std::string line :
       {"resource create V IPaddr2 ip=192.168.122.100 cidr_netmask=32", "resource update V6 ip=192.168.122.100",
        "resource create V ocf:duet:IPaddr2 ip=192.168.122.100 --disabled",
        "resource create V IPaddr2 ip=192.168.122.100 --dry-run", "resource create V IPaddr2 ip=2001:DB8:0::10",
        "resource create web systemd:haproxy", "resource create web systemd:nginx"}) {
    const Printed done = duet(daemon, line);
    CAPTURE(line, done.err);
    CHECK(done.code == 1);
    CHECK_THAT(done.err, Catch::Contains("would both have the"));
  }
  CHECK(daemon.requests.empty());
}

TEST_CASE("duplicates: the parameters of a unique group count together", "[cli][unique]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const auto create = [&](const std::string& words) {
    return duet(daemon, "resource create " + words.substr(0, 1) + " ocf:alpha:twin" + words.substr(1)).code;
  };
  CHECK(create("a") == 0);
  CHECK(create("b") == 0);  // a default may be derived from the id
  CHECK(create("c config=/etc/twin.conf") == 1);
  CHECK(create("c config=/etc/c.conf host=h port=1") == 0);
  CHECK(create("d config=/etc/c.conf") == 1);
  CHECK(create("d host=h port=1") == 1);
  CHECK(create("d host=h port=2") == 0);
  CHECK(duet(daemon, "resource create e ocf:beta:twin config=/etc/c.conf").code == 0);
}

TEST_CASE("duplicates: one that is stored already blocks no other change", "[cli][unique]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  REQUIRE(duet(daemon, "resource create V IPaddr2 ip=192.168.122.100 --skip-check=unique").code == 0);
  CHECK(duet(daemon, "resource update V cidr_netmask=25").code == 0);
  CHECK(duet(daemon, "resource disable V").code == 0);
  CHECK(duet(daemon, "resource create W IPaddr2 ip=192.168.122.100").code == 1);
}

TEST_CASE("duplicates: an exclusive volume group cannot be cloned to both nodes", "[cli][review]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  Primitive& volume = daemon.view.effective.primitives.front();
  volume.agent = {"ocf", "heartbeat", "LVM-activate"};
  volume.parameters = {{"vgname", "web"}, {"vg_access_mode", GENERATE("system_id", "tagging")}};
  SECTION("a clone with two instances is refused") {
    CHECK_THAT(duet(daemon, "resource clone hagroup").err, Catch::Contains("volume group web on both nodes"));
    CHECK(daemon.requests.empty());
  }
  SECTION("a second instance is refused later too") {
    REQUIRE(duet(daemon, "resource clone hagroup clone-max=1").code == 0);
    CHECK(duet(daemon, "resource meta hagroup-clone clone-max=2").code == 1);
  }
  SECTION("a skipped check blocks no later change") {
    REQUIRE(duet(daemon, "resource clone hagroup --skip-check=unique").code == 0);
    CHECK(duet(daemon, "resource meta VIP priority=3").code == 0);
  }
  SECTION("a shared volume group is accepted") {
    volume.parameters["vg_access_mode"] = "lvmlockd";
    CHECK(duet(daemon, "resource clone hagroup").code == 0);
  }
}

}  // namespace duet::cli::test
