// SPDX-License-Identifier: Apache-2.0
// cluster take-over and hand-back with keepalived: what is refused, and the order of the steps on the way back.
#include <map>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/codec/machine_codec.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

struct KeepalivedMachines {
  KeepalivedMachines() {
    daemon.down = true;
    daemon.admind.answer = [this](const SetupRequestBody& request, const auto& /*say*/) { return answer(request); };
    for (const auto& [name, priority] : {std::pair{"server1", 101}, {"server4", 100}}) {
      const std::string text = formatted(
          "vrrp_instance web {{\ninterface eth0\nvirtual_router_id 51\npriority {}\n"
          "virtual_ipaddress {{\n10.0.0.100/24\n}}\n}}\n",
          priority);
      facts[name] = {.installed = true, .running = true, .config_id = name, .files = {{"/k.conf", text, ""}}};
    }
    facts["server1"].held = {"10.0.0.100"};
  }

  SetupResult answer(const SetupRequestBody& request) {
    SetupResult result;
    if (std::holds_alternative<ListHosts>(request)) {
      for (const std::string& name : paired) result.hosts.push_back({name, {}, 2224, ""});
    } else if (const auto* asked = std::get_if<DescribeNodes>(&request)) {
      const std::string& node = asked->names.at(0);
      result.nodes = {{node, {}, NodeFacts{.version = node == "server4" ? peer_version : "0.7.0"}, {}}};
    } else if (const auto* order = std::get_if<ControlKeepalivedOn>(&request)) {
      constexpr std::array verbs{"survey", "begin", "block", "halt", "elect", "restore"};
      const std::string verb = verbs.at(std::to_underlying(order->request.verb));
      if (verb != "survey") steps.push_back(verb + " " + join(order->names, " "));
      if (verb == failing) result.error = Error{Errc::backend, "it has failed"};
      const Bytes bytes = encode(facts.at(order->names.at(0)));
      result.answer.assign(bytes.begin(), bytes.end());
    }
    return result;
  }

  Printed run(const std::string& line) {
    Call call;
    call.host_name = "server1";
    call.stopped_units = {"pacemaker.service", "duetd.service"};
    return duet(daemon, line, call);
  }

  FakeDaemon daemon;
  std::map<std::string, KeepalivedFacts> facts;
  std::vector<std::string> paired{"server1", "server4"};
  std::string peer_version = "0.7.0";
  std::string failing;
  std::vector<std::string> steps;
};

}  // namespace

TEST_CASE_METHOD(KeepalivedMachines, "keepalived: the dry run shows the commands", "[cli][keepalived]") {
  const Printed said = run("cluster take-over --dry-run");
  INFO(said.err);
  CHECK(said.code == 0);
  CHECK_THAT(said.out, Catch::Contains("ip=10.0.0.100") && Catch::Contains("prefers server1=101 server4=100"));
  CHECK(run("cluster take-over").code == 107);
  CHECK(steps.empty());
}

TEST_CASE_METHOD(KeepalivedMachines, "keepalived: what is refused changes nothing", "[cli][keepalived]") {
  KeepalivedFacts& peer = facts["server4"];
  const std::map<std::string, std::function<void()>> causes{
      {"not paired", [&] { paired.pop_back(); }},
      {"several others: server4, third", [&] { paired.emplace_back("third"); }},
      {"server4 has duet 0.6.0", [&] { peer_version = "0.6.0"; }},
      {"does not run on server4", [&] { peer.running = false; }},
      {"server4: /k.conf has changed", [&] { peer.edited = "/k.conf"; }},
      {"server4: it is no root's",
       [&] {
         peer.fault = Error{Errc::not_permitted, "it is no root's"};
       }},
      {"virtual_server",
       [&] { peer.files[0].text += "virtual_server 10.0.0.100 80 {\nreal_server 10.0.0.1 80 {\n}\n}\n"; }},
      {"10.0.0.100 is on both nodes", [&] { peer.held = {"10.0.0.100"}; }},
      {"10.0.0.100 is on no node", [&] { facts["server1"].held.clear(); }}};
  const auto& [reason, cause] = *std::next(causes.begin(), GENERATE(range(0, 9)));
  cause();
  const Printed said = run("cluster take-over --yes");
  CHECK(said.code != 0);
  CHECK_THAT(said.err, Catch::Contains(reason));
  CHECK(steps.empty());
}

TEST_CASE_METHOD(KeepalivedMachines, "keepalived: an interrupted hand-back ends the backup first",
                 "[cli][keepalived]") {
  for (auto& node : facts) node.second.stage = KeepalivedStage::returning;
  std::vector<std::string> wanted{"block server1 server4", "halt server4", "halt server1", "elect server1 server4"};
  SECTION("and then holds an election") {}
  SECTION("and starts as at a boot after a failed election") {
    failing = "elect";
    wanted.insert(wanted.end(), {"block server1 server4", "halt server4", "halt server1"});
  }
  SECTION("and holds no election without the address") {
    facts["server1"].held.clear();
    wanted = {"block server1 server4", "halt server1 server4"};
  }
  wanted.emplace_back("restore server1 server4");
  const Printed said = run("cluster hand-back --yes");
  INFO(said.err);
  CHECK(said.code == 0);
  CHECK(steps == wanted);
}

}  // namespace duet::cli::test
