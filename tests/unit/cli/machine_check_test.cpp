// SPDX-License-Identifier: Apache-2.0
// E21, E22, E23: what the machines say to a resource before it is committed.

#include "core/base/format.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/plan_file.hpp"

namespace duet::cli::test {

namespace {

using Catch::Contains;

/// Two machines in 192.168.122.0/24 that answer as they are asked.
struct Machines {
  FakeDaemon daemon;
  std::vector<OccupiedAddress> occupied;  ///< as server4 sees it
  std::string complaint;                  ///< of haproxy on server4
  std::vector<AgentFact> agents;          ///< of server4
  std::string held;                       ///< one more address of server1

  Machines() {
    daemon.view = tutorial_view();
    for (auto& [id, node] : daemon.view.state.nodes) node.in_corosync = true;
    daemon.admind.answer = [this](const SetupRequestBody& request, const auto&) {
      SetupResult result;
      for (const std::string& name : std::get<DescribeNodes>(request).names) {
        NodeFacts facts;
        facts.name = name;
        facts.addresses = {{"enp1s0", name == "server1" ? "192.168.122.11/24" : "192.168.122.14/24", 1500}};
        if (name == "server1" && !held.empty()) facts.addresses.push_back({"enp1s0", held + "/24", 1500});
        facts.examined.emplace();
        if (name == "server4") {
          facts.examined->occupied = occupied;
          facts.examined->agents = agents;
          facts.examined->units = {{"haproxy.service", true, false, false, complaint},
                                   {"nginx.service", false, false, false, ""}};
        }
        result.nodes.push_back({name, {}, facts, {}});
      }
      return result;
    };
  }
  /// These tests reuse the tutorial's address and unit.
  Printed run(const std::string& line) { return duet(daemon, "--skip-check=unique " + line); }
};

}  // namespace

TEST_CASE("machines: an address that fits no interface is refused", "[cli][messages]") {
  Machines machines;
  const std::string create = "resource create V ocf:heartbeat:IPaddr2 ip=192.168.123.100 cidr_netmask=24";
  const auto refused = machines.run(create + " -v");
  CHECK(refused.code == 1);
  CHECK_THAT(refused.err,
             Contains("192.168.123.100/24 fits no interface of server1 (has 192.168.122.11/24 on enp1s0)") &&
                 Contains("[E21]") && Contains("--skip-check=address"));
  CHECK(machines.daemon.requests.empty());
  CHECK(machines.run(create + " nic=enp1s0").code == 0);
  CHECK(machines.run("resource update VIP ip=192.168.123.7").code == 1);
}

TEST_CASE("machines: an address that a stranger has is refused, one that a node has is taken over", "[cli][messages]") {
  Machines machines;
  machines.occupied = {{"192.168.122.100", "52:54:00:ab:cd:ef"}};
  const std::string create = "resource create V ocf:heartbeat:IPaddr2 ip=192.168.122.100";
  CHECK_THAT(machines.run(create).err,
             Contains("Error: 192.168.122.100 is in use by 52:54:00:ab:cd:ef (answered ARP on server4)\n"));
  CHECK(setup_of<DescribeNodes>(machines.daemon).examine->vacant == std::vector<std::string>{"192.168.122.100"});
  machines.held = "192.168.122.100";
  CHECK(machines.run(create).code == 0);
}

TEST_CASE("machines: one question covers all new addresses of a file", "[cli]") {
  Machines machines;
  std::vector<std::size_t> asked;
  machines.daemon.admind.answer = [&, answer = machines.daemon.admind.answer](const SetupRequestBody& request,
                                                                              const auto& more) {
    const auto& vacant = std::get<DescribeNodes>(request).examine->vacant;
    if (!vacant.empty()) asked.push_back(vacant.size());
    return answer(request, more);
  };
  std::string resources;
  for (int i = 101; i <= 200; ++i) {
    resources += formatted(R"({}{{"id": "ip{}", "agent": "ocf:heartbeat:IPaddr2", "parameters": {{"ip": "{}{}"}}}})",
                           i == 101 ? "" : ",", i, "192.168.122.", i);
  }
  const PlanFile file{R"({"schema": "duet.config/1", "resources": [)" + resources + "]}"};
  machines.occupied = {{"192.168.122.199", "52:54:00:ab:cd:ef"}};
  CHECK_THAT(machines.run("apply -f " + file.path()).err, Contains("Error: ip199: 192.168.122.199 is in use"));
  CHECK(asked == std::vector<std::size_t>{100});
  CHECK(machines.daemon.requests.empty());
}

TEST_CASE("machines: one question covers many new units of a file, and each gets its own answer", "[cli]") {
  Machines machines;
  machines.complaint = "broken";
  machines.agents = {{"ocf:heartbeat:Dummy", false, ""}};
  std::string text;
  for (int i = 0; i < 23; ++i) text += formatted("duet resource create n{} systemd:nginx\n", i);
  const PlanFile file{text + "duet resource create D Dummy\nduet resource create web systemd:haproxy\n"};
  const auto refused = machines.run("apply -f " + file.path());
  CHECK_THAT(refused.err, Contains("Error: web: haproxy would not start on server4") && Contains("D cannot run") &&
                              !Contains("n0 cannot run"));
  REQUIRE(machines.daemon.admind.requests.size() == 1);
  CHECK(setup_of<DescribeNodes>(machines.daemon).examine->units ==
        std::vector<std::string>{"nginx.service", "haproxy.service"});
}

TEST_CASE("machines: haproxy with a broken configuration is refused", "[cli][messages]") {
  Machines machines;
  machines.complaint = "haproxy.cfg:31: unknown keyword 'blance'";
  CHECK_THAT(machines.run("resource create web systemd:haproxy").err,
             Contains("Error: haproxy would not start on server4: haproxy.cfg:31: unknown keyword 'blance'\n") &&
                 Contains("correct its configuration on server4"));
  CHECK(machines.run("resource create web systemd:haproxy --skip-check=service").code == 0);
}

TEST_CASE("machines: an agent that the other node would not run is refused, a missing one is a warning",
          "[cli][messages]") {
  Machines machines;
  machines.agents = {{"ocf:heartbeat:Dummy", true, "/opt/Dummy does not belong to root"}};
  for (const auto* line : {"resource create D Dummy", "resource create D Dummy --disabled"}) {
    const auto refused = machines.run(line);
    CHECK(refused.code == 1);
    CHECK_THAT(refused.err, Contains("ocf:heartbeat:Dummy cannot be run on server4") &&
                                Contains("/opt/Dummy does not belong to root"));
  }
  CHECK(machines.daemon.requests.empty());
  CHECK(setup_of<DescribeNodes>(machines.daemon).examine->agents == std::vector<std::string>{"ocf:heartbeat:Dummy"});
  machines.agents = {{"ocf:heartbeat:Dummy", false, ""}};
  const auto warned = machines.run("resource create D Dummy");
  CHECK(warned.code == 0);
  CHECK_THAT(warned.err, Contains("agent ocf:heartbeat:Dummy is not installed on server4: D cannot run there"));
}

TEST_CASE("machines: a unit that the other node lacks is a warning", "[cli][messages]") {
  Machines machines;
  const auto warned = machines.run("resource create N systemd:nginx");
  CHECK(warned.code == 0);
  CHECK_THAT(warned.err, Contains("on server4: nginx.service is not installed"));
}

TEST_CASE("machines: they are asked only when something new is to be known", "[cli][messages]") {
  Machines machines;
  machines.complaint = "broken";
  machines.occupied = {{"192.168.122.101", "52:54:00:ab:cd:ef"}};
  for (const auto* line : {"resource create D Dummy --skip-check=agent",
                           "resource create N systemd:nginx --skip-check=agent --skip-check=service",
                           "resource update VIP op monitor interval=5s", "resource update haproxy meta priority=1"}) {
    CAPTURE(line);
    CHECK(machines.run(line).code == 0);
  }
  CHECK(machines.daemon.admind.requests.empty());
  machines.daemon.view.state.nodes[server4].in_corosync = false;  // a machine that is off is not waited for
  CHECK(machines.run("resource create c IPaddr2 ip=192.168.122.101").code == 0);
  CHECK(setup_of<DescribeNodes>(machines.daemon).names == std::vector<std::string>{"server1"});
  CHECK(machines.run("resource create b IPaddr2 ip=192.168.122.101 --skip-check=address").code == 0);
  CHECK(setup_of<DescribeNodes>(machines.daemon, 1).examine->vacant.empty());
  machines.daemon.view.state.nodes[server4].in_corosync = true;
  CHECK(machines.run("resource create a systemd:haproxy --disabled").code == 0);
}

TEST_CASE("machines: without duet-admind a resource is created in silence", "[cli][messages]") {
  Machines machines;
  machines.daemon.admind.down = true;
  const auto done = machines.run("resource create V ocf:heartbeat:IPaddr2 ip=192.168.123.100 --group hagroup");
  CHECK(done.code == 0);
  CHECK(done.err.empty());
}

TEST_CASE("machines: a node that is too slow for the examination is named", "[cli][messages]") {
  Machines machines;
  machines.daemon.admind.answer = [answer = machines.daemon.admind.answer](const auto& request, const auto& say) {
    SetupResult result = answer(request, say);
    result.nodes.back().facts.reset();
    result.nodes.back().error = Error{Errc::timeout, "no answer in time"};
    return result;
  };
  const auto done = machines.run("resource create V ocf:heartbeat:IPaddr2 ip=192.168.122.100 --group hagroup");
  CHECK(done.code == 0);
  CHECK_THAT(done.err, Contains("V was not examined on server4"));
}

TEST_CASE("machines: corosync's address of the peer is named as that, also if the check is skipped", "[cli]") {
  Machines machines;
  const Call call{.corosync_conf = "nodelist {\nnode {\nname: server4\nnodeid: 2\nring0_addr: 192.168.122.14\n}\n}\n"};
  const std::string line = "resource update VIP ip=192.168.122.14 --dry-run";
  const auto refused = duet(machines.daemon, line, call);
  CHECK(refused.code == 1);
  CHECK_THAT(refused.err, Contains("is corosync's address of server4"));
  CHECK_THAT(duet(machines.daemon, line + " --skip-check=address", call).err, Contains("would have a node fenced"));
  CHECK_THAT(duet(machines.daemon, line).err, Contains("(has only that address itself)"));
}

TEST_CASE("machines: a server may bind a floating address of the same change", "[cli][messages]") {
  Machines machines;
  machines.daemon.view.effective.primitives.pop_back();
  machines.daemon.view.effective.groups.clear();
  machines.daemon.view.state.resources.erase("haproxy");
  machines.daemon.view.committed.config = machines.daemon.view.effective;
  const std::string bound = GENERATE("192.168.122.101", "192.168.122.10");
  machines.complaint = "bind() to " + bound + ":80 failed (99: Cannot assign requested address)";
  const auto done = machines.run("init TestCluster server4 --vip=192.168.122.101/24 --service=haproxy --dry-run");
  CAPTURE(done.err);
  CHECK(done.code == (bound == "192.168.122.101" ? 0 : 1));
  CHECK((done.err.find("would not start") == std::string::npos) == (done.code == 0));
}

}  // namespace duet::cli::test
