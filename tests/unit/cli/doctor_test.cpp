// SPDX-License-Identifier: Apache-2.0
// duet doctor: what it asks, prints and returns. The checks themselves: tests/unit/core/doctor.
#include <nlohmann/json.hpp>

#include "cli/render/doctor_text.hpp"
#include "core/codec/ipc_codec.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

NodeOutcome machine(const std::string& name, const std::string& address, const DescribeNodes& asked) {
  NodeFacts facts;
  facts.name = name;
  facts.version = "1.0.0";
  facts.addresses = {{"enp1s0", address + "/24", 1500}};
  facts.names = {{"server1", {"192.168.122.11"}, ""}, {"server4", {"192.168.122.14"}, ""}};
  facts.cluster = "TestCluster";
  facts.cluster_runs = true;
  facts.free_bytes = std::uint64_t{8} << 30U;
  facts.examined.emplace().fence_key_sha256 = std::string(64, 'b');
  for (const std::string& unit : asked.examine ? asked.examine->units : std::vector<std::string>{}) {
    facts.examined->units.push_back({unit, unit == "haproxy.service", false, false, ""});
  }
  return {name, {}, facts, {}};
}

struct Patients {
  FakeDaemon daemon;
  std::function<void(std::vector<NodeOutcome>&)> ill = [](auto&) {};
  EventsReply events_of_peer;
  Patients() {
    daemon.view = tutorial_view();
    daemon.view.corosync_connected = true;
    for (auto& [id, node] : daemon.view.state.nodes) node.in_corosync = true;
    daemon.admind.answer = [this](const SetupRequestBody& request, const auto&) {
      SetupResult result;
      if (std::holds_alternative<AskDuetdOn>(request)) {
        const Bytes reply = encode(IpcReply{1, events_of_peer});
        result.answer = {reply.begin(), reply.end()};
        return result;
      }
      const auto& asked = std::get<DescribeNodes>(request);
      result.nodes = {machine("server1", "192.168.122.11", asked), machine("server4", "192.168.122.14", asked)};
      if (asked.examine) ill(result.nodes);
      return result;
    };
  }
  Printed run(const std::string& line) {
    return duet(daemon, line,
                {.corosync_conf = "quorum {\ntwo_node: 1\n}\nnodelist {\nnode {\nring0_addr: 192.168.122.11\n}\n}\n"});
  }
};

}  // namespace

TEST_CASE("doctor: findings in columns, as the reference shows them", "[cli][doctor]") {
  using doctor::Area;
  std::vector<doctor::Check> checks(38, {{Code::passed, Severity::ok, "", "server1", "fine", ""}, Area::names});
  checks.push_back({{Code::fence_key_differs, Severity::error, "", "server1",
                     "key differs: node 3f2a51c0…, host 91c0d2e4… (SHA-256 of /etc/cluster/fence_xvm.key)",
                     "duet stonith key distribute hv1"},
                    Area::fence});
  checks.push_back(
      {{Code::name_loopback, Severity::error, "", "server4", "'server4' resolves to 127.0.1.1 (/etc/hosts line 2)",
        "remove the line or set addr= in cluster setup"},
       Area::names});
  checks.push_back(
      {{Code::unit_enabled, Severity::warning, "", "both",
        "haproxy.service is enabled at boot: systemd will start it outside the cluster", "duet doctor services --fix"},
       Area::services});
  CHECK(
      doctor_text(checks, false, false) ==
      "server1 fence   ERROR   key differs: node 3f2a51c0…, host 91c0d2e4… (SHA-256 of /etc/cluster/fence_xvm.key)\n"
      "                        fix: duet stonith key distribute hv1\n"
      "server4 names   ERROR   'server4' resolves to 127.0.1.1 (/etc/hosts line 2)     fix: remove the line or set "
      "addr= in cluster setup\n"
      "both    service WARNING haproxy.service is enabled at boot: systemd will start it outside the cluster     fix: "
      "duet doctor services --fix\n"
      "38 of 41 checks passed (2 errors, 1 warning)\n");
}

TEST_CASE("doctor: a healthy pair passes, and what could be seen is what was asked", "[cli][doctor]") {
  Patients pair;
  const auto done = pair.run("doctor");
  CHECK(done.out.find("ERROR") == std::string::npos);
  CHECK(done.out.find("WARNING") == std::string::npos);
  CHECK_THAT(done.out, Catch::Contains(" checks passed\n"));
  CHECK(done.code == 0);
  CHECK(pair.daemon.tried.size() == 1);
  const auto& asked = setup_of<DescribeNodes>(pair.daemon);
  REQUIRE(asked.examine);
  CHECK(std::count(asked.examine->units.begin(), asked.examine->units.end(), "haproxy.service") == 1);
  CHECK_THAT(pair.run("doctor -v").out, Catch::Contains("vmfence answers and reports the power state of each node"));
}

TEST_CASE("doctor and simulate: both nodes share a host", "[cli][doctor][simulate]") {
  Patients pair;
  pair.daemon.trial[0].said = "3 status on Node1\n4 status on Node4\nhost 0 10.0.0.1\nhost 1 10.0.0.1\n";
  const std::string shared = "server1 and server4 both run on the host 10.0.0.1";
  const auto examined = pair.run("doctor fence");
  CHECK(examined.code == 0);
  CHECK_THAT(examined.out, Catch::Contains(shared) && !Catch::Contains("stonith confirm"));
  const auto predicted = pair.run("simulate --host-down server4");
  CHECK(predicted.code == 1);
  CHECK_THAT(predicted.out, Catch::Contains(shared) && Catch::Contains("VIP: stopped, was on server1"));
}

TEST_CASE("doctor and simulate: a host takes its fence device with it", "[cli][doctor][simulate]") {
  Patients pair;
  CHECK_THAT(pair.run("simulate --host-down server1").out, Catch::Contains("the prediction assumes two hosts"));
  pair.daemon.trial[0].said = "3 status on Node1\n4 status on Node4\nhost 0 10.0.0.1\nhost 1 10.0.0.2\n";
  CHECK_THAT(pair.run("doctor fence").out,
             Catch::Contains("nothing is taken over until 'duet stonith confirm server1'"));
  const auto waits = pair.run("simulate --host-down server1");
  CHECK(waits.code == 1);
  CHECK_THAT(waits.out, Catch::Contains("server1 is unreachable and cannot be fenced") && !Catch::Contains("assumes"));
  CHECK(pair.run("simulate --host-down nobody").code == 105);

  pair.daemon.view.effective.devices.push_back({"pdu", "fence_apc", {{"pcmk_host_map", "server1:1"}}, {}, {}});
  pair.daemon.view.state.devices["pdu"].verified = true;
  CHECK_THAT(pair.run("doctor fence -v").out,
             Catch::Contains("if the host of server1 dies, the other node fences it through pdu") &&
                 Catch::Contains("stonith confirm server4"));
  const auto taken_over = pair.run("simulate --host-down server1");
  CHECK(taken_over.code == 0);
  CHECK_THAT(taken_over.out, Catch::Contains("Fence server1") && Catch::Contains("VIP: server1 -> server4"));
  CHECK(pair.run("simulate --host-down server1 --host-down server4").code == 1);

  pair.daemon.view.state.devices["pdu"].seen[server4].healthy = false;
  CHECK_THAT(pair.run("doctor fence").out, Catch::Contains("nothing is taken over, because pdu fails"));
  CHECK(pair.run("simulate --host-down server1").code == 1);
}

TEST_CASE("doctor: a silent host is no reason to change a device that has worked", "[cli][doctor]") {
  Patients pair;
  pair.daemon.view.hosts = {{server4, "vmfence", "10.0.0.4", false}};
  const auto [fault, said] = GENERATE(table<TrialFault, std::string>(
      {{TrialFault::no_power_state, "Operation failed\nThe host 10.0.0.1 knows no domain \"Node4\", or its groups\n"},
       {TrialFault::no_power_state, "Timed out waiting for response\nNo host called back within 4 s.\n"},
       {TrialFault::unknown_plug, "Node1"}}));
  pair.daemon.trial = {{server1, fault, "server4", "Node4", said}};
  for (const char* command : {"doctor fence", "stonith test", "stonith update vmfence pcmk_reboot_timeout=40"}) {
    const auto done = pair.run(command);
    CHECK_THAT(done.out + done.err, Catch::Contains("vmfence: the host 10.0.0.4 of server4 does not answer") &&
                                        !Catch::Contains("pcmk_host_map") && !Catch::Contains("callback_port"));
  }
  CHECK_THAT(pair.run("doctor fence -v").out, Catch::Contains("server4 was last seen on the host 10.0.0.4"));
  CHECK_THAT(pair.run("stonith update vmfence ipport=1300").err, !Catch::Contains("10.0.0.4"));

  pair.daemon.view.hosts.front().silent = true;
  pair.ill = [](std::vector<NodeOutcome>& nodes) { nodes[0].facts->names[0].addresses = {"127.0.1.1"}; };
  CHECK(nlohmann::json::parse(pair.run("doctor --output-format=json").out)["checks"][0]["code"] == "fence_host_silent");
}

TEST_CASE("doctor: a host that answers and lacks the machine is not called silent", "[cli][doctor]") {
  Patients pair;
  pair.daemon.view.hosts = {{server4, "vmfence", "10.0.0.4", false}};
  pair.daemon.trial = {{server1, TrialFault::no_power_state, "server4", "Node4",
                        "The host 10.0.0.1 knows no domain \"Node4\". The host 10.0.0.4 says the same.\n"}};
  CHECK_THAT(pair.run("doctor fence").out, Catch::Contains("has no VM 'Node4'") && !Catch::Contains("of server4 does"));
}

TEST_CASE("stonith history: a confirmation is not called an attempt", "[cli][stonith]") {
  FakeDaemon daemon;
  daemon.view = states().at("dead-host")();
  FenceEvent confirmed = daemon.view.state.fencing.front();
  confirmed.outcome = FenceOutcome::succeeded;
  confirmed.manual = true;
  daemon.view.state.fencing.push_back(confirmed);
  CHECK_THAT(duet(daemon, "stonith history").out, Catch::Contains("(an administrator later confirmed that it is off)"));
}

TEST_CASE("doctor: a power-off by the other node that took too long for the delay", "[cli][doctor]") {
  Patients pair;
  pair.events_of_peer.items = {{.number = 1,
                                .unix_ms = 1,
                                .took_ms = 3200,
                                .kind = EventKind::fencing,
                                .node = server1,
                                .subject = "vmfence",
                                .text = "powered off",
                                .facts = EventFacts{EventAction::power_off, EventResult::ok}}};
  const auto uncounted = pair.run("doctor fence -v");
  CHECK(uncounted.code == 0);
  CHECK_THAT(uncounted.out, Catch::Contains("the fencing delay stays 5s"));
  pair.daemon.view.effective.properties["priority-fencing-delay"] = "5s";
  const auto slow = pair.run("doctor fence");
  CHECK(slow.code == 1);
  CHECK_THAT(slow.out, Catch::Contains("vmfence has needed up to 3.2 s to power server1 off") &&
                           Catch::Contains("duet property set priority-fencing-delay=7s"));
  pair.daemon.view.effective.properties["priority-fencing-delay"] = "7s";
  CHECK(pair.run("doctor fence").code == 0);
}

TEST_CASE("doctor: a learnt delay is shown with its reason, and is a warning only at its cap", "[cli][doctor]") {
  const auto [took_ms, learnt_ms, code, text] = GENERATE(table<std::int64_t, std::int64_t, int, std::string>(
      {{8000, 16000, 0, "8.0 s to power server1 off, so Duet has raised the fencing delay to 16s"},
       {8000, 0, 0, "changes from 5s to 16s when both nodes have stored that"},
       {20000, 30000, 1, "duet property set priority-fencing-delay=40s"}}));
  Patients pair;
  pair.daemon.view.delay = DelayStatus{"vmfence", "server1", took_ms, learnt_ms, learnt_ms > 0};
  const auto said = pair.run("doctor fence -v");
  CHECK(said.code == code);
  CHECK_THAT(said.out, Catch::Contains(text));
}

TEST_CASE("doctor: an agent that the other node lacks or refuses is an error", "[cli][doctor]") {
  Patients pair;
  pair.ill = [](std::vector<NodeOutcome>& nodes) {
    nodes[1].facts->examined->agents = {{"ocf:heartbeat:IPaddr2", false, ""},
                                        {"stonith:fence_xvm", true, "it is empty"}};
  };
  const auto done = pair.run("doctor agents");
  CHECK(done.code == 2);
  CHECK_THAT(done.out, Catch::Contains("server4 agents ERROR") &&
                           Catch::Contains("agent ocf:heartbeat:IPaddr2 is not installed") &&
                           Catch::Contains("agent stonith:fence_xvm cannot be run: it is empty"));
  CHECK(setup_of<DescribeNodes>(pair.daemon).examine->agents ==
        std::vector<std::string>{"ocf:heartbeat:IPaddr2", "stonith:fence_xvm", "systemd:haproxy"});
}

TEST_CASE("doctor: exit codes, areas and nodes", "[cli][doctor]") {
  Patients pair;
  pair.ill = [](std::vector<NodeOutcome>& nodes) {
    for (NodeOutcome& node : nodes) {
      for (UnitFact& unit : node.facts->examined->units) unit.enabled = unit.name == "haproxy.service";
    }
    nodes[1].facts->examined->units.back().installed = true;
  };
  CHECK(pair.run("doctor").code == 1);
  CHECK(pair.run("doctor --fail-on=error").code == 0);
  CHECK(pair.run("doctor names").code == 0);
  CHECK(pair.daemon.tried.size() == 2);  // not for the names
  pair.daemon.trial[1] = {server4, TrialFault::no_answer, "", "", "Timed out waiting for response"};
  const auto bad = pair.run("doctor fence");
  CHECK(bad.code == 2);
  CHECK_THAT(bad.out, Catch::Contains("no host answered on 225.0.0.12:1229"));
  CHECK_THAT(bad.out, Catch::Contains("fix: on the host: duet-virtd --check; ") && Catch::Contains("callback_port"));
  CHECK_THAT(bad.out, Catch::Contains("firewall-cmd --permanent --zone=libvirt --add-service=duet-virtd && "));
  CHECK(pair.run("doctor fense").err == "Error: doctor has no area 'fense'\n  Fix:  did you mean 'fence'?\n");
  CHECK(pair.run("doctor --fail-on=never").code == 64);
}

TEST_CASE("doctor --fix: carries out what loses nothing, here, when it may", "[cli][doctor]") {
  Patients pair;
  pair.ill = [](std::vector<NodeOutcome>& nodes) {
    for (UnitFact& unit : nodes[0].facts->examined->units) {
      if (unit.name == "haproxy.service") unit.enabled = true;
      if (unit.name == "keepalived.service") unit.active = true;  // somebody may use it: advice only
    }
  };
  pair.daemon.programs_work = true;
  const Printed unsure = pair.run("doctor service --fix");
  CHECK(unsure.code == 107);
  CHECK(pair.daemon.programs.empty());
  const Printed mended = pair.run("doctor service foreign --fix --yes");
  CHECK(pair.daemon.programs == std::vector<std::string>{"/usr/bin/systemctl disable haproxy.service",
                                                         "/usr/bin/systemctl is-enabled haproxy.service"});
  CHECK_THAT(mended.out, Catch::EndsWith("done: systemctl disable haproxy.service\n"));
  CHECK(pair.run("doctor service --fix --yes").code == 0);
  pair.daemon.programs_work = false;
  CHECK(pair.run("doctor service --fix --yes").code == 1);
  pair.ill = [](std::vector<NodeOutcome>& nodes) {
    for (UnitFact& unit : nodes[1].facts->examined->units) unit.enabled = unit.name == "haproxy.service";
  };
  pair.daemon.programs.clear();
  const Printed elsewhere = pair.run("doctor service --fix --yes");
  CHECK(elsewhere.code == 1);
  CHECK_THAT(elsewhere.err, Catch::Contains("on server4: duet doctor --fix\n"));
  CHECK(pair.daemon.programs.empty());
}

TEST_CASE("doctor: without daemons it says which one is missing", "[cli][doctor]") {
  Patients pair;
  pair.daemon.down = true;
  pair.daemon.admind.down = true;
  const auto done = pair.run("doctor --output-format=json");
  CHECK(done.code == 2);
  const auto json = nlohmann::json::parse(done.out);
  CHECK(json["schema"] == "duet.doctor/1");
  CHECK(json["errors"] == 1);
  CHECK(json["checks"][0]["area"] == "firewall");
}

TEST_CASE("doctor: a configuration that is not tested has not passed", "[cli][doctor]") {
  const doctor::Check untested{{Code::configuration_untested, Severity::hint, "web", "server1", "web is not tested"},
                               doctor::Area::services};
  const doctor::Check tested{{Code::passed, Severity::ok, "", "server4", "web has passed"}, doctor::Area::services};
  const auto json = nlohmann::json::parse(doctor_json({untested, tested}));
  CHECK(json["checks"][0]["passed"] == false);
  CHECK(json["checks"][1]["passed"] == true);
  CHECK(json["passed"] == 1);
  CHECK(json["warnings"] == 0);
}

TEST_CASE("doctor: a terminal gets whole words, and commands that can be copied", "[cli][doctor]") {
  const doctor::Check check{
      {Code::unit_stop_timeout, Severity::warning, "web", "both", "a slow stop of web has the node fenced",
       "on one node: duet resource update web op stop timeout=100s; then look again"},
      doctor::Area::services};
  CHECK(doctor_text({check}, false, false, 44) ==
        "both service WARNING a slow stop of web\n"
        "    has the node fenced\n"
        "  fix: on one node:\n"
        "    duet resource update web op stop \\\n"
        "    timeout=100s; then look again\n"
        "0 of 1 checks passed (1 warning)\n");
}

}  // namespace duet::cli::test
