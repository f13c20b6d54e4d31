// SPDX-License-Identifier: Apache-2.0
// stonith sbd, and changes and imports that concern sbd. Real disks are in tests/e2e/fencing/test_sbd.py.
#include "cli/commands/pacemaker/inherited_sbd.hpp"
#include "cli/formats/cib/cib.hpp"
#include "cli/words/words.hpp"
#include "core/doctor/hosts.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/cib_samples.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/core/sbd/samples.hpp"

namespace duet::cli::test {

namespace {

struct SbdCluster {
  SbdCluster() {
    daemon.view = tutorial_view();
    daemon.admind.answer = [this](const SetupRequestBody& request, const auto& /*say*/) { return answer(request); };
  }
  SetupResult answer(const SetupRequestBody& request) {
    SetupResult result;
    if (const auto* order = std::get_if<ControlSbdOn>(&request)) {
      result.text = texts[order->node];
      if (changes_sbd(order->request.verb)) changed[order->node] = order->request.variables;
      return result;
    }
    NodeFacts facts;
    facts.examined.emplace().units = {{sbd_unit, installed, false, true, ""}};
    result.nodes = {{"server1", {}, facts, {}}, {"server4", {}, facts, {}}};
    return result;
  }
  void use_sbd() {
    daemon.view.effective.devices.push_back({"disk", "fence_sbd", {}, {}, {}});
    daemon.view.committed.config = daemon.view.effective;
    daemon.view.state.nodes[server1].fitness.sbd = duet::test::healthy_sbd("server1");
    daemon.view.state.nodes[server4].fitness.sbd = duet::test::healthy_sbd("server4");
  }

  FakeDaemon daemon;
  bool installed = true;
  std::map<std::string, std::string> texts;
  std::map<std::string, Attributes> changed;
};

}  // namespace

TEST_CASE_METHOD(SbdCluster, "sbd enable: each node gets its own paths and its name", "[cli][sbd]") {
  const Printed said =
      duet(daemon,
           "stonith sbd enable device=/dev/a device=/dev/b@server4 watchdog=/dev/watchdog1@server1 SBD_STARTMODE=clean",
           {.as_pcs = true});
  REQUIRE(said.code == 0);
  CHECK(changed["server1"] == Attributes{{"SBD_DEVICE", "/dev/a"},
                                         {"SBD_OPTS", "-n server1"},
                                         {"SBD_STARTMODE", "clean"},
                                         {"SBD_WATCHDOG_DEV", "/dev/watchdog1"}});
  CHECK(changed["server4"]["SBD_DEVICE"] == "/dev/b");
  CHECK(changed["server4"]["SBD_WATCHDOG_DEV"] == "/dev/watchdog");
}

TEST_CASE_METHOD(SbdCluster, "sbd: what is refused changes nothing", "[cli][sbd]") {
  use_sbd();
  texts["server4"] = "another UUID";
  const auto [words, reason] = GENERATE(table<const char*, const char*>({
      {"stonith sbd enable --force", "diskless"},
      {"stonith sbd enable device=/dev/a watchdog=/dev/null", "without a watchdog"},
      {"stonith sbd enable device=/dev/a SBD_OPTS=-c", "set by this command"},
      {"stonith sbd enable device=/dev/a@server9", "not a node"},
      {"stonith sbd enable device=/dev/a", "not see the same disks"},
      {"stonith sbd disable", "needs sbd"},
      {"stonith sbd device setup device=/dev/a watchdog-timeout=3", "have watchdog-timeout=5"},
      {"stonith sbd device setup device=/dev/a loop-timeout=3", "a msgwait of 10 s is too short"},
      {"stonith sbd device setup device=/dev/d watchdog-timeout=10 msgwait-timeout=14", "too short"},
      {"stonith sbd device setup device=/dev/null", "not a block device"},
      {"stonith sbd device message /dev/a server1 halt", "not a message"},
      {"property set stonith-timeout=10s", "does not exceed msgwait"},
  }));
  const Printed said = duet(daemon, std::string{words});
  CHECK(said.code != 0);
  CHECK_THAT(said.err, Catch::Contains(reason));
  CHECK((changed.empty() && daemon.programs.empty()));
}

TEST_CASE_METHOD(SbdCluster, "sbd: status and config", "[cli][sbd]") {
  use_sbd();
  daemon.view.state.nodes[server4].fitness.sbd->disks[1].fault = "cannot be read";
  CHECK_THAT(duet(daemon, "stonith sbd status").out,
             Catch::Contains("server1: YES | YES |  NO\n") && Catch::Contains("Disk /dev/b: FAILED, cannot be read"));
  texts = {{"server1", "SBD_DEVICE=/dev/a\nSBD_STARTMODE=clean\nSBD_PACEMAKER=yes"}, {"server4", "SBD_PACEMAKER=yes"}};
  CHECK_THAT(duet(daemon, "stonith sbd config").out,
             Catch::StartsWith("SBD_PACEMAKER=yes\nSBD_STARTMODE=clean (on server1)\n") &&
                 Catch::Contains("server1: \"/dev/a\""));
}

TEST_CASE("sbd: a CIB with disks is carried over, and a diskless one is not", "[cli][cib][sbd]") {
  const auto import_with = [](const std::string& resources) {
    const auto root = parse_xml(cib_of("<crm_config>" + pair_xml("cluster_property_set", "have-watchdog", "true") +
                                       "</crm_config><resources>" + resources + "</resources>"));
    Cib cib = read_cib(root.value(), {}).value();
    review_cib(cib);
    return cib;
  };
  const Cib cib = import_with("<primitive id='s' class='stonith' type='external/sbd'>" +
                              pair_xml("instance_attributes", "sbd_device", "/dev/a;/dev/b;") + "</primitive>");
  CHECK(cib.texts(Fate::unsupported).empty());
  CHECK(cib.config.devices.at(0).agent == "fence_sbd");
  CHECK(cib.config.devices.at(0).parameters == Attributes{{"devices", "/dev/a,/dev/b"}});
  CHECK_THAT(join(import_with("").texts(Fate::unsupported), " "), Catch::Contains("diskless"));
}

TEST_CASE("sbd watchdog test: only root resets a node, and only outside the cluster", "[cli][sbd]") {
  FakeDaemon daemon;
  Call call;
  // A path that is no watchdog, so that a broken guard cannot reset the machine of this test.
  const auto refusal = [&] { return duet(daemon, "stonith sbd watchdog test /dev/null --force", call).err; };
  CHECK_THAT(refusal(), Catch::Contains("only root"));
  call.root = true;
  for (const std::string unit : {"duetd.service", "corosync.service", "sbd.service"}) {
    CHECK_THAT(refusal(), Catch::Contains(unit + " is running"));
    call.stopped_units.push_back(unit);
  }
  CHECK_THAT(refusal(), Catch::Contains("no watchdog '/dev/null'"));
}

TEST_CASE_METHOD(SbdCluster, "sbd disable: nothing is ordered where sbd is not installed", "[cli][sbd]") {
  installed = GENERATE(true, false);
  CHECK(duet(daemon, "stonith sbd disable").code == 0);
  CHECK(changed.size() == (installed ? 2U : 0U));
}

TEST_CASE_METHOD(SbdCluster, "sbd: a takeover needs a daemon that can do without Pacemaker", "[cli][sbd]") {
  use_sbd();
  ClusterConfig& config = daemon.view.effective;
  std::map<NodeId, SbdReport> reports{{server1, duet::test::healthy_sbd("server1")},
                                      {server4, duet::test::healthy_sbd("server4")}};
  const auto refusal = [&] {
    const auto judged = judge_inherited_sbd(config, reports);
    return judged ? std::string{} : judged.error().what;
  };
  std::vector<SbdDisk>& disks = reports[server4].disks;
  disks[0].fault = "cannot be read";
  CHECK(refusal().empty());
  disks[2].uuid = "another";
  CHECK_THAT(refusal(), Catch::Contains("different disks"));
  disks[2].msgwait_s = 6;
  CHECK_THAT(refusal(), Catch::StartsWith("server4 cannot use sbd: msgwait is 6 s"));
  config.properties["stonith-enabled"] = "false";
  CHECK(refusal().empty());
  disks[1].fault = "cannot be read";
  CHECK(refusal() == "server4 would reset when Pacemaker stops");
}

TEST_CASE_METHOD(SbdCluster, "sbd: a change waits for the report of a node that has just joined", "[cli][sbd]") {
  use_sbd();
  daemon.view.effective.devices.back().meta["target-role"] = "Stopped";
  daemon.view.committed.config = daemon.view.effective;
  daemon.view.state.nodes[server1].fitness.sbd.reset();
  CHECK_THAT(duet(daemon, "stonith enable disk").err, Catch::Contains("the daemon is not running"));
  daemon.questions = 0;
  daemon.later = [this](ClusterView& view) {
    if (daemon.questions > 20) view.state.nodes[server1].fitness.sbd = duet::test::healthy_sbd("server1");
  };
  CHECK(duet(daemon, "stonith enable disk").code == 0);
}

TEST_CASE_METHOD(SbdCluster, "sbd enable: the disks that a device relies on stay", "[cli][sbd]") {
  use_sbd();
  CHECK_THAT(duet(daemon, "stonith sbd enable device=/dev/a device=/dev/b device=/dev/d").err,
             Catch::Contains("other disks"));
  CHECK(changed.empty());
  CHECK(duet(daemon, "stonith sbd enable device=/dev/c device=/dev/b device=/dev/a").code == 0);
}

TEST_CASE_METHOD(SbdCluster, "sbd: no prediction for a dead host counts on it unless both daemons run", "[cli][sbd]") {
  use_sbd();
  ClusterView& view = daemon.view;
  view.state.devices["disk"].seen[server4].healthy = true;
  const auto fails = [&] {
    return doctor::failing_devices(view.effective, view, *view.effective.node(server1)).contains("disk");
  };
  CHECK_FALSE(fails());
  view.state.nodes[GENERATE(true, false) ? server1 : server4].fitness.sbd.reset();
  CHECK(fails());
}

TEST_CASE_METHOD(SbdCluster, "sbd: a msgwait without margin is no warning", "[cli][sbd]") {
  use_sbd();
  CHECK(duet(daemon, "stonith sbd status").err.empty());
  CHECK_THAT(duet(daemon, "doctor fence -v").out, Catch::Contains("msgwait is 5 s too short"));

  // The check of the disk follows that of the timeouts, so its refusal shows that they were accepted.
  CHECK_THAT(duet(daemon, "stonith sbd device setup device=/dev/null msgwait-timeout=10").err,
             Catch::Contains("not a block device") && !Catch::Contains("msgwait"));
}

}  // namespace duet::cli::test
