// SPDX-License-Identifier: Apache-2.0
// apply, config restore and rollback refuse what create and update refuse.
#include <array>

#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/plan_file.hpp"

namespace duet::cli::test {

namespace {

std::string exported_with(const std::string& from, const std::string& to) {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  std::string text = duet(daemon, "export").out;
  const auto at = text.find(from);
  REQUIRE(at != std::string::npos);
  return text.replace(at, from.size(), to);
}

FakeDaemon daemon_that_finds_a_wrong_map() {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.trial = {{server1, TrialFault::other_machine, "server4", "Node1", "1234"}};
  return daemon;
}

}  // namespace

TEST_CASE("apply, restore: a slip in the file is refused before anything changes", "[cli][apply]") {
  const std::vector<std::array<std::string, 3>> slips{
      {R"("cidr_netmask")", R"("cidr_netmsk")", "VIP: 'cidr_netmsk' is not a parameter"},
      {R"("ip":)", R"("nic":)", "VIP needs parameter 'ip'"},
      {"192.168.122.100", "192.168.122", "VIP: ip '192.168.122' is not an address"},
      {"systemd:haproxy", "systemd:haprox", "haproxy: agent 'systemd:haprox' is not installed"},
      {"systemd:haproxy", "systemd:getty@", "is a template unit"},
      {"fence_xvm", "fence_xmv", "vmfence: agent 'fence_xmv' is not installed"},
      {R"("pcmk_host_map")", R"("pcmk_hostmap")", "vmfence: 'pcmk_hostmap' is not a parameter"},
      {R"("meta": {})", R"("meta": {"is-managed": "flase"})", "'flase' is not a value of is-managed"},
      {"server1:Node1;server4:Node4", "server1:Node4;server4:Node1", "map says server4 is VM Node1"}};
  for (const auto& [from, to, error] : slips) {
    const PlanFile file{exported_with(from, to)};
    for (const std::string command : {"apply -f ", "apply --dry-run -f ", "config restore --yes "}) {
      FakeDaemon daemon = daemon_that_finds_a_wrong_map();
      const Printed done = duet(daemon, command + file.path());
      CAPTURE(command, to);
      CHECK(done.code != 0);
      CHECK_THAT(done.err, Catch::Contains(error));
      CHECK(daemon.requests.empty());
    }
  }
}

TEST_CASE("rollback: tries a device that changes, unless told not to", "[cli][rollback]") {
  FakeDaemon daemon = daemon_that_finds_a_wrong_map();
  ClusterConfig earlier = daemon.view.effective;
  earlier.devices.at(0).parameters["pcmk_host_map"] = "server1:Node4;server4:Node1";
  daemon.history.items = {{{1, 1}, "a", "root@server1", "first", 0, earlier}};
  CHECK_THAT(duet(daemon, "rollback 1").err, Catch::Contains("map says"));
  CHECK_THAT(duet(daemon, "rollback 1 --confirm-within=5min").err, Catch::Contains("map says"));
  CHECK(daemon.requests.empty());
  CHECK(duet(daemon, "rollback 1 --no-proof").code == 0);
  CHECK(daemon.tried.size() == 2);
  CHECK(daemon.view.effective == earlier);
}

TEST_CASE("apply: what the file leaves as it is, is not checked again", "[cli][apply]") {
  FakeDaemon daemon = daemon_that_finds_a_wrong_map();
  REQUIRE(duet(daemon, "resource create odd Dummy odd=1 --force").code == 0);
  const PlanFile file{exported_with("192.168.122.100", "192.168.122.101")};
  CHECK(duet(daemon, "apply -f " + file.path()).code == 0);
  CHECK(daemon.tried.empty());
  CHECK_FALSE(daemon.admind.requests.empty());  // the machines were asked about the new address
}

TEST_CASE("apply: a dry run stores no secret in order to try a device", "[cli][apply]") {
  FakeDaemon daemon = daemon_that_finds_a_wrong_map();
  const PlanFile file{exported_with(R"("pcmk_host_map")", R"("passwd": "s3cret", "pcmk_host_map")")};
  const Printed done = duet(daemon, "apply --dry-run -f " + file.path());
  CHECK(done.code == 0);
  CHECK_THAT(done.err, Catch::Contains("vmfence was not tested"));
  CHECK(daemon.admind.secrets.empty());
}

TEST_CASE("stonith update: a dry run tries the device, too", "[cli][dry-run]") {
  FakeDaemon daemon = daemon_that_finds_a_wrong_map();
  CHECK(duet(daemon, "stonith update vmfence pcmk_host_map=server1:Node4;server4:Node1 --dry-run").code == 1);
}

TEST_CASE("apply: takes a host map with blanks", "[cli][apply]") {
  FakeDaemon daemon = daemon_that_finds_a_wrong_map();
  const PlanFile file{exported_with("server1:Node1;server4:Node4", "server1=Node1 server4=Node4")};
  CHECK(duet(daemon, "apply -f " + file.path()).err == "unchanged\n");
}

TEST_CASE("apply: slow checks show their progress, and quick ones do not", "[cli][apply]") {
  const PlanFile file{exported_with("192.168.122.100", "192.168.122.101")};
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const std::string line = "apply --dry-run -f " + file.path();
  CHECK_THAT(duet(daemon, line, {.clock_step = 3s}).err, Catch::Contains("Checked 1 of 2 resources"));
  CHECK_THAT(duet(daemon, line).err, !Catch::Contains("Checked"));
}

TEST_CASE("import: names the agents and devices that the cluster would refuse", "[cli][cib]") {
  const PlanFile file{R"(<cib><configuration><nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes><resources>
    <primitive id="page" class="ocf" provider="pacemaker" type="ClusterMon"/>
    <primitive id="power" class="stonith" type="fence_xvm"><instance_attributes id="p">
      <nvpair id="p1" name="port" value="A"/></instance_attributes></primitive></resources></configuration></cib>)"};
  FakeDaemon daemon;
  const Printed printed = duet(daemon, "import " + file.path());
  CHECK(printed.code == 1);
  CHECK_THAT(printed.out.substr(printed.out.find("Cannot be")),
             Catch::Contains("page: ocf:pacemaker:ClusterMon cannot work") && Catch::Contains("power: "));
}

}  // namespace duet::cli::test
