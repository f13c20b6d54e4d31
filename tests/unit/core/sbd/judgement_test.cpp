// SPDX-License-Identifier: Apache-2.0
// Whether an sbd message would reset a node.
#include "core/sbd/judgement.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/sbd/samples.hpp"

namespace duet::sbd {

TEST_CASE("sbd judgement: each thing that would make a fencing false", "[sbd][S7]") {
  ClusterConfig config;
  config.nodes = {{NodeId{1}, "server1", {}}, {NodeId{4}, "server4", {}}};
  config.devices = {{"disk", "fence_sbd", {{"devices", "/dev/c, /dev/a,/dev/b"}}, {}, {}}};
  SbdReport report = test::healthy_sbd("server1");
  REQUIRE(flaw(config, config.nodes[0], report).empty());
  const char* expected = "";
  SECTION("no daemon") {
    report = {};
    expected = "not running";
  }
  SECTION("a fault of the daemon") {
    report.fault = expected = "no watchdog";
  }
  SECTION("msgwait") {
    report.disks[2].msgwait_s = 9;
    expected = "msgwait is 9 s on /dev/c";
  }
  SECTION("another slot") {
    report.disks[1].slot = "server1.example.org";
    expected = "reads the slot";
  }
  SECTION("no slot") {
    report.disks = {report.disks[0], {"/dev/b"}, {"/dev/c"}};
    expected = "not read enough";
  }
  SECTION("one disk twice") {
    report.disks[1].uuid = "A";
    expected = "are the same";
  }
  SECTION("fewer disks in the device") {
    config.devices[0].parameters["devices"] = "/dev/a";
    expected = "other disks";
  }
  SECTION("the timeout") {
    config.properties["stonith-timeout"] = "10s";
    expected = "does not exceed msgwait";
  }
  CHECK_THAT(flaw(config, config.nodes[0], report), Catch::Contains(expected));
}

TEST_CASE("sbd judgement: one lost disk of three is a warning", "[sbd]") {
  SbdReport report = test::healthy_sbd("server1");
  CHECK_FALSE(lost_disks(report));
  report.disks[1].fault = "cannot be read";
  CHECK(lost_disks(report) == Impairment{Ability::use_sbd, "/dev/b cannot be read", true});
  report.disks[2].fault = "does not answer";
  CHECK_FALSE(lost_disks(report)->imminent);
}

TEST_CASE("sbd judgement: the disks of the nodes are compared by their UUIDs", "[sbd][S7]") {
  SbdReport one = test::healthy_sbd("server1");
  SbdReport other = test::healthy_sbd("server4");
  other.disks[2].uuid.clear();
  CHECK(share_enough_disks(one, other));
  one.disks[0].uuid.clear();
  CHECK_FALSE(share_enough_disks(one, other));
  CHECK_FALSE(watch_different_disks(one, other));
  other.disks[2].uuid = "D";
  CHECK(watch_different_disks(one, other));
}

}  // namespace duet::sbd
