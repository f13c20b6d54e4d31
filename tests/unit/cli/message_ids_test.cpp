// SPDX-License-Identifier: Apache-2.0
// The ids of messages are stable: scripts and people look for them. Each is provoked once, with its text.

#include <set>

#include "cli/commands/cluster/administer.hpp"
#include "core/base/format.hpp"
#include "core/setup/pairing.hpp"
#include "core/setup/set_up_addresses.hpp"
#include "core/setup/setup_check.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/furnished.hpp"
#include "tests/unit/core/setup/machines.hpp"

namespace duet::cli::test {

namespace {

struct IdRow {
  std::string id;
  std::string line;
  std::string text;  ///< in front of the id
  std::function<void(FakeDaemon&)> prepare = {};
};

/// duet-admind fails with this error, as it makes it itself.
std::function<void(FakeDaemon&)> fails_with(const Error& error) {
  return [error](FakeDaemon& daemon) {
    daemon.admind.answer = [error](const SetupRequestBody&, const auto&) {
      SetupResult result;
      result.error = error;
      return result;
    };
  };
}

Error name_of_itself() {
  auto nodes = setup::fresh_machines();
  nodes[0].facts->names.pop_back();
  nodes[1].facts->names[1] = {"server4", {"127.0.1.1"}, "/etc/hosts line 2"};
  return setup::plan_links(setup::wanted_cluster(), nodes).errors.at(0);
}

Error refused_code() {
  return setup::PairingOffer{"server4"}.accept(Instant{}, {}, "").error();
}

std::function<void(FakeDaemon&)> trial_finds(TrialFault fault, const std::string& plug, const std::string& said) {
  return [=](FakeDaemon& daemon) { daemon.trial = {{server1, fault, plug.empty() ? "" : "server1", plug, said}}; };
}

/// Both machines in 192.168.122.0/24; a stranger has .99, and haproxy is broken.
void examined(FakeDaemon& daemon) {
  for (auto& [id, node] : daemon.view.state.nodes) node.in_corosync = true;
  daemon.admind.answer = [](const SetupRequestBody&, const auto&) {
    NodeFacts facts;
    facts.name = "server1";
    facts.addresses = {{"enp1s0", "192.168.122.11/24", 1500}};
    facts.examined.emplace();
    facts.examined->occupied = {{"192.168.122.99", "52:54:00:ab:cd:ef"}};
    facts.examined->units = {{"haproxy.service", true, false, false, "haproxy.cfg:31: unknown keyword 'blance'"}};
    SetupResult result;
    result.nodes = {{"server1", {}, facts, {}}};
    return result;
  };
}

void fencing_fails(FakeDaemon& daemon) {
  daemon.later = [](ClusterView& view) {
    FenceEvent event;
    event.id = "f1";
    event.target = server4;
    event.outcome = FenceOutcome::failed;
    event.detail = "VM Node4 is still running";
    view.state.fencing = {event};
  };
}

std::vector<IdRow> all_rows() {
  const std::string device = "stonith create v fence_xvm pcmk_host_list=server1,server4";
  const std::string address = "resource create V ocf:heartbeat:IPaddr2 cidr_netmask=24 ip=";
  const auto no_answer = [](setup::NoAnswer reason) {
    return fails_with(setup::no_answer("server4", "192.168.122.14", 2224, reason));
  };
  return {
      {"E01", "resorce", "Error: no command 'resorce'"},
      {"E02", "resource create V ocf:heartbeat:IPadr2",
       "Error: agent 'ocf:heartbeat:IPadr2' is not installed on server1"},
      {"E03", address + "1 ipp=2", "Error: 'ipp' is not a parameter of ocf:heartbeat:IPaddr2"},
      {"E04", "property set no-quorum-policyy=stop", "Error: no property 'no-quorum-policyy'"},
      {"E05", "resource create V IPaddr2", "Error: V needs parameter 'ip'"},
      {"E06", "resource group add hagroup nothere", "Error: cannot add 'nothere' to group hagroup: no such resource"},
      {"E07", "resource create VIP Dummy", "Error: VIP exists with other settings"},
      {"E08", "cluster start --all", "Error: server4 does not answer on 192.168.122.14:2224 (connection refused)",
       no_answer(setup::NoAnswer::refused)},
      {"E09", "cluster start --all", "Error: server4 does not answer on 192.168.122.14:2224 (time-out)",
       no_answer(setup::NoAnswer::timed_out)},
      {"E10", "cluster setup X server1 server4", "Error: 'server4' is 127.0.1.1 on server4 itself (/etc/hosts line 2)",
       fails_with(name_of_itself())},
      {"E11", "cluster auth server4 --token CODE", "Error: server4 refused the code", fails_with(refused_code())},
      {"E12", device, "Error: v: no host answered on 225.0.0.12:1229 within 4 s",
       trial_finds(TrialFault::no_answer, "", "Timed out waiting for response\nNo host called back within 4 s.\n")},
      {"E13", device, "Error: v: a host answered, but the key differs",
       trial_finds(TrialFault::no_answer, "", "Invalid response to challenge")},
      {"E14", device, "Error: v: the device has no VM 'Node 1'",
       trial_finds(TrialFault::unknown_plug, "Node 1", "Node1, Node4")},
      {"E15", "stonith create v fence_xvm pcmk_host_map='server1:Node1;server4'",
       "Error: pcmk_host_map \"server1:Node1;server4\": 'server4' is not NODE:PLUG"},
      {"E16", device, "Error: map says server1 is VM web3, but web3 is off and server1 is in the cluster",
       trial_finds(TrialFault::alive_but_off, "web3", "")},
      {"E17", "stonith fence server4", "Error: fencing server4 failed after ", fencing_fails},
      {"E20", "cluster stop", "Error: VIP would stop: server1 is leaving the cluster",
       [](FakeDaemon& daemon) { daemon.view.state.nodes[server4].membership = Membership::absent; }},
      {"E21", address + "192.168.123.100",
       "Error: 192.168.123.100/24 fits no interface of server1 (has 192.168.122.11/24 on enp1s0)", examined},
      {"E22", address + "192.168.122.99",
       "Error: 192.168.122.99 is in use by 52:54:00:ab:cd:ef (answered ARP on server1)", examined},
      {"E23", "resource create web systemd:haproxy",
       "Error: haproxy would not start on server1: haproxy.cfg:31: unknown keyword 'blance'", examined},
      {"E24", "resource bundle create B", "Error: duet does not support bundles"},
      {"E25", "cluster edit", "Error: 'cluster edit' is not available in this version yet"},
      {"E26", "cluster setup X a b c", "Error: a cluster has exactly two nodes; 3 given"},
      {"E28", "stonith create v fence_xvm passwd=x", "Error: secrets are not taken from the command line"},
      {"E29", "resource create V IPaddr2 ip=192.168.122.100 nic=eth0", "Error: V and VIP would both have the address"},
      {"W01", "property set stonith-enabled=false",
       "Warning: fencing is disabled: if the nodes lose contact, both may run hagroup"},
      {"W03", "resource create B Dummy",
       "Warning: A and B have no common group or constraint: they may run on different nodes",
       [](FakeDaemon& daemon) { REQUIRE(duet(daemon, "resource create A Dummy").code == 0); }},
  };
}

}  // namespace

TEST_CASE("messages: every id, with the words of the reference", "[cli][messages]") {
  std::set<std::string> seen;
  for (const IdRow& row : all_rows()) {
    DYNAMIC_SECTION(row.id) {
      FakeDaemon daemon = furnished();
      if (row.prepare) row.prepare(daemon);
      const Call call{.corosync_conf = corosync_conf};
      const auto done = duet(daemon, row.line + " -v", call);
      CHECK_THAT(done.err, Catch::Contains(row.text) && Catch::Contains(" [" + row.id + "]\n"));
      if (row.id.starts_with('E')) CHECK(done.code != 0);
    }
    seen.insert(row.id);
  }
  seen.insert({"E18", "E19", "E27"});  // of the connection: connection_test.cpp
  for (int number = 1; number <= 29; ++number) CHECK(seen.contains(formatted("E{:02}", number)));
}

TEST_CASE("messages: the id is the typed one, whatever the text says", "[cli][messages]") {
  CHECK(failure_of(Error{Errc::refused, "any (time-out)", "", "", MessageId::code_refused}).id == "E11");
  CHECK(failure_of(Error{Errc::timeout, "server4 does not answer (time-out)"}).id.empty());
}

TEST_CASE("messages: without a configuration a resource is not reported as missing", "[cli][messages]") {
  FakeDaemon daemon = furnished();
  daemon.view.effective = {};
  const auto done = duet(daemon, "resource disable VIP");
  CHECK(done.code == 69);
  CHECK_THAT(done.err, Catch::StartsWith("Error: the configuration is not available on server1"));
}

}  // namespace duet::cli::test
