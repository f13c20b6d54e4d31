// SPDX-License-Identifier: Apache-2.0
// Starting and stopping the cluster, its corosync.conf, quorum.
#include "core/agentapi/ocf_call.hpp"
#include "core/base/limits.hpp"
#include "core/xvm/agent_options.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

const std::string conf =
    "totem {\n    version: 2\n    cluster_name: TestCluster\n    transport: knet\n    crypto_cipher: aes256\n"
    "    crypto_hash: sha256\n    token: 3000\n}\n\n"
    "nodelist {\n"
    "    node {\n        ring0_addr: 192.168.122.11\n        name: server1\n        nodeid: 1\n    }\n"
    "    node {\n        ring0_addr: 192.168.122.14\n        name: server4\n        nodeid: 2\n    }\n}\n\n"
    "quorum {\n    provider: corosync_votequorum\n    two_node: 1\n}\n";

struct Cluster {
  FakeDaemon daemon;
  Call call{.corosync_conf = conf};
  Cluster() {
    daemon.view = tutorial_view();
    daemon.admind.answer = [](const SetupRequestBody&, const auto&) {
      SetupResult result;
      result.nodes = {{"server1", {}, {}, {}}, {"server4", {}, {}, {}}};
      return result;
    };
  }
  Printed run(const std::string& line) { return duet(daemon, line, call); }
  /// duet-admind describes both machines; server4 has the address of corosync.conf and a new one.
  void describe_addresses() {
    daemon.admind.answer = [](const SetupRequestBody&, const auto&) {
      SetupResult result;
      result.nodes = {{"server1", {}, NodeFacts{}, {}}, {"server4", {}, NodeFacts{}, {}}};
      result.nodes[0].facts->addresses = {{"eth0", "192.168.122.11/24", 1500}};
      result.nodes[1].facts->addresses = {{"eth0", "192.168.122.14/24", 1500}, {"eth0", "192.168.122.15/24", 1500}};
      result.nodes[1].facts->names = {{"server4", {"192.168.122.14"}, ""}};
      return result;
    };
  }
};

}  // namespace

TEST_CASE("cluster start --wait: told of each node when it is in the cluster", "[cli][cluster]") {
  Cluster cluster;
  cluster.daemon.view.state.nodes[server4].membership = Membership::absent;
  cluster.daemon.later = [](ClusterView& view) { view.state.nodes[server4].membership = Membership::joined; };
  const auto done = cluster.run("cluster start --all --wait");
  CHECK(done.code == 0);
  CHECK(done.out == "server1: Started\nserver4: Started\n");
  CHECK(setup_of<ControlNodes>(cluster.daemon).all);
  cluster.daemon.later = nullptr;
  cluster.daemon.view.state.nodes[server4].membership = Membership::absent;
  const auto late = cluster.run("cluster start --all --wait=5");
  CHECK(late.code == 124);
  CHECK_THAT(late.err, Catch::StartsWith("Error: server4 not in the cluster after 5s\n"));
  CHECK(cluster.run("cluster start").out.empty());
}

TEST_CASE("cluster start --wait: a node that has joined alone waits a moment for its peer", "[cli][cluster]") {
  Cluster cluster;
  cluster.daemon.admind.answer = [](const SetupRequestBody&, const auto&) {
    SetupResult result;
    result.nodes = {{"server1", {}, {}, {}}};
    return result;
  };
  Membership& peer = cluster.daemon.view.state.nodes[server4].membership;
  peer = Membership::absent;
  CHECK(cluster.run("cluster start --wait").code == 0);
  int changes = 0;
  cluster.daemon.later = [&](ClusterView& view) {
    view.state.nodes[server4].membership = ++changes < 2 ? Membership::absent : Membership::joined;
  };
  CHECK(cluster.run("cluster start --wait").out == "server1: Started\n");
  CHECK(peer == Membership::joined);
}

TEST_CASE("cluster start --wait: a node that only corosync.conf has renamed", "[cli][cluster]") {
  Cluster cluster;
  cluster.daemon.view.effective.nodes.back().name = "former";
  CHECK(cluster.run("cluster start --all --wait=5").out == "server1: Started\nserver4: Started\n");
}

TEST_CASE("cluster stop: first what it means, then the order", "[cli][cluster]") {
  Cluster cluster;
  const auto done = cluster.run("cluster stop");
  CHECK(done.code == 0);
  CHECK(done.out.empty());
  CHECK_THAT(done.err, Catch::StartsWith("Stop haproxy server1\nStop VIP server1\nStart VIP server4\n"));
  CHECK(setup_of<ControlNodes>(cluster.daemon).verb == ClusterVerb::stop);
  const auto shown = cluster.run("cluster stop --all --dry-run");
  CHECK_THAT(shown.out, Catch::Contains("Stop VIP server1\n"));
  CHECK(shown.out.find("Start ") == std::string::npos);
  CHECK_THAT(shown.out, Catch::EndsWith("Stop duetd and corosync on all nodes\nNothing was changed.\n"));
  CHECK(cluster.run("cluster stop server44").code == 105);
  CHECK(cluster.run("cluster stop server4 --all").code == 64);
  CHECK(cluster.daemon.admind.requests.size() == 1);
}

TEST_CASE("cluster stop: refuses to stop the service for good, unless that is what was said", "[cli][cluster]") {
  Cluster cluster;
  cluster.daemon.view.state.nodes[server4].membership = Membership::absent;
  cluster.daemon.view.state.solo = true;
  const auto refused = cluster.run("cluster stop");
  CHECK(refused.code == 107);
  CHECK(refused.err ==
        "Error: VIP would stop: server1 is leaving the cluster; server4 is not in the cluster\n"
        "  Fix:  to stop it with the cluster: duet cluster stop --all; to proceed anyway, add --force\n");
  CHECK(cluster.daemon.admind.requests.empty());
  CHECK(cluster.run("cluster stop server4").code == 0);
  CHECK(cluster.run("cluster stop --yes").code == 107);
  CHECK(cluster.run("cluster stop --force").code == 0);
  CHECK(cluster.run("cluster stop --all").code == 0);
  cluster.daemon.down = true;  // corosync may still run
  CHECK(cluster.run("cluster stop").code == 0);
  CHECK(cluster.daemon.admind.requests.size() == 4);
}

TEST_CASE("cluster stop: refuses to leave DLM running", "[cli][cluster]") {
  Cluster cluster;
  ClusterView& view = cluster.daemon.view;
  view.effective.primitives.push_back({"dlm", {"ocf", "pacemaker", "controld"}, {}, {}, {}});
  run_on(view, "dlm", server1);
  CHECK(cluster.run("cluster stop").code == 0);
  view.effective.primitives.back().meta["is-managed"] = "false";
  const auto refused = cluster.run("cluster stop");
  CHECK(refused.code == 107);
  CHECK_THAT(refused.err, Catch::Contains("dlm would be left running on server1"));
  CHECK(cluster.run("cluster stop server4").code == 0);
  CHECK(cluster.run("cluster stop --force").code == 0);
  CHECK_THAT(cluster.run("cluster destroy --yes").err, Catch::Contains("dlm would be left running on server1"));
  run_on(view, "dlm", server4);
  CHECK_THAT(cluster.run("cluster node remove server4 --yes").err, Catch::Contains("left running on server4"));
}

TEST_CASE("DLM: its order and its fencing cannot be deleted while it runs", "[cli][cluster]") {
  Cluster cluster;
  ClusterView& view = cluster.daemon.view;
  view.effective.primitives.push_back({"dlm", {"ocf", "pacemaker", "controld"}, {}, {}, {{"target-role", "Stopped"}}});
  view.effective.primitives.push_back({"locks", {"ocf", "heartbeat", "lvmlockd"}, {}, {}, {}});
  view.effective.orders.push_back({"order", "dlm", "locks"});
  view.effective.primitives.push_back(
      {"volume", {"ocf", "heartbeat", "LVM-activate"}, {{"vg_access_mode", "lvmlockd"}}, {}, {}});
  view.effective.orders.push_back({"second", "locks", "volume"});
  view.effective.orders.push_back({"third", "dlm", "volume"});
  view.committed.config = view.effective;
  const auto [command, reason] = GENERATE(
      table<std::string, std::string>({{"constraint delete order", "locks needs dlm"},
                                       {"resource delete dlm", "locks needs dlm"},
                                       {"resource delete locks", "volume needs locks"},
                                       {"property set stonith-enabled=false --yes", "dlm still runs on server1"}}));
  CHECK(cluster.run(command + " --dry-run").code == 0);
  run_on(view, "dlm", server1);
  CHECK_THAT(cluster.run(command).err, Catch::Contains(reason));
  CHECK(cluster.run(command + " --dry-run --force").code == 0);
}

TEST_CASE("resource delete: warns of what it breaks, whether or not the resource runs", "[cli][cluster]") {
  Cluster cluster;
  ClusterView& view = cluster.daemon.view;
  view.effective.primitives.push_back({"dlm", {"ocf", "pacemaker", "controld"}, {}, {}, {}});
  view.effective.primitives.push_back({"between", {"ocf", "heartbeat", "Dummy"}, {}, {}, {}});
  view.effective.primitives.push_back({"locks", {"ocf", "heartbeat", "lvmlockd"}, {}, {}, {}});
  view.effective.orders = {{"first", "dlm", "between"}, {"second", "between", "locks"}};
  view.committed.config = view.effective;
  if (GENERATE(false, true)) run_on(view, "between", server1);
  CHECK_THAT(cluster.run("resource delete between --dry-run").err, Catch::Contains("locks has no mandatory order"));
}

TEST_CASE("corosync.conf: DLM follows neither new addresses nor a new name", "[cli][corosync]") {
  Cluster cluster;
  const char* move = "cluster link update 0 server4=192.168.122.15";
  cluster.daemon.view.effective.primitives.push_back({"dlm", {"ocf", "pacemaker", "controld"}, {}, {}, {}});
  CHECK(cluster.run(move).code == 0);
  CHECK_THAT(cluster.run("cluster rename Other").err, Catch::Contains("would not start under a new cluster name"));
  CHECK(cluster.run("cluster rename Other --force").code == 0);
  run_on(cluster.daemon.view, "dlm", server4);
  CHECK_THAT(cluster.run(move).err, Catch::Contains("dlm on server4 uses the addresses of the first link"));
  CHECK(cluster.run("cluster link add server1=10.1.0.11 server4=10.1.0.14").code == 0);
}

TEST_CASE("cluster enable, disable, kill, destroy", "[cli][cluster]") {
  Cluster cluster;
  CHECK(cluster.run("cluster enable --all").code == 0);
  CHECK(cluster.run("cluster disable server4").code == 0);
  CHECK(setup_of<ControlNodes>(cluster.daemon, 1).names == std::vector<std::string>{"server4"});
  CHECK(cluster.run("cluster kill").code == 0);
  CHECK(cluster.run("cluster destroy --all").code == 107);
  CHECK(cluster.daemon.admind.requests.size() == 3);
  CHECK(cluster.run("cluster destroy --all --yes").code == 0);
  CHECK(setup_of<ControlNodes>(cluster.daemon, 3).verb == ClusterVerb::destroy);
  for (const auto* line : {"cluster enable", "cluster kill", "cluster destroy", "cluster start", "cluster sync"})
    CHECK_THAT(cluster.run(std::string{line} + " --dry-run").out, Catch::EndsWith("Nothing was changed.\n"));
  CHECK(cluster.daemon.admind.requests.size() == 4);
}

TEST_CASE("without a cluster, destroy asks nothing, and pcs may enable the future one", "[cli][cluster]") {
  Cluster cluster;
  cluster.call = {.stopped_units = {"pacemaker.service"}};
  CHECK(cluster.run("cluster destroy").code == 107);  // a member that has lost its file
  cluster.daemon.down = true;
  CHECK(cluster.run("cluster destroy").code == 0);
  CHECK(setup_of<ControlNodes>(cluster.daemon).verb == ClusterVerb::destroy);
  CHECK_THAT(cluster.run("cluster enable").err, Catch::Contains("Fix:  duet init "));
  cluster.call = {.as_pcs = true};
  CHECK(cluster.run("cluster destroy").code == 107);  // Pacemaker runs
  CHECK(cluster.run("cluster enable").code == 0);
  CHECK(setup_of<ControlNodes>(cluster.daemon, 1).verb == ClusterVerb::enable);
}

TEST_CASE("a change waits for a node that is starting, and for no other", "[cli][cluster]") {
  Cluster cluster;
  ClusterView& view = cluster.daemon.view;
  NodeState& peer = view.state.nodes[server4];
  peer = {};
  int joins_at = 5;
  cluster.daemon.later = [&](ClusterView&) {
    if (cluster.daemon.questions >= joins_at) peer.membership = Membership::joined;
  };
  const auto has_waited = [&](const char* line = "property set no-quorum-policy=stop") {
    return cluster.run(line).err.find("Waiting up to 15s for both nodes to join") != std::string::npos;
  };
  SECTION("a new cluster") {
    CHECK(has_waited());
    CHECK(peer.membership == Membership::joined);
  }
  SECTION("a peer that has not been seen since the start, and never comes") {
    peer.unclean = true;
    view.quorate = GENERATE(false, true);
    joins_at = 1000;
    CHECK_FALSE(has_waited("stonith confirm server4 --yes"));
    CHECK(has_waited());
  }
  SECTION("a lost peer") {
    peer.unclean = true;
    view.heartbeats_heard_ms = 5000;
    CHECK_FALSE(has_waited());
  }
  SECTION("a peer that has left") {
    view.state.solo = true;
    CHECK_FALSE(has_waited());
  }
}

TEST_CASE("a change is sent again if the peer has begun to join meanwhile", "[cli][cluster]") {
  Cluster cluster;
  cluster.daemon.refuse = Error{Errc::busy, "server4 is still joining"};
  cluster.daemon.later = [&](ClusterView&) {
    if (!cluster.daemon.requests.empty()) cluster.daemon.refuse.reset();
  };
  CHECK(cluster.run("property set no-quorum-policy=stop").code == 0);
  CHECK(cluster.daemon.view.effective.properties.contains("no-quorum-policy"));
}

TEST_CASE("cluster stop: a node that is named twice is stopped once", "[cli][cluster]") {
  Cluster cluster;
  CHECK(cluster.run("cluster stop server1 server1").code == 0);
  CHECK(setup_of<ControlNodes>(cluster.daemon).names == std::vector<std::string>{"server1"});
}

TEST_CASE("--safe refuses to take the only node of a service away by force", "[cli][cluster]") {
  Cluster cluster;
  REQUIRE(cluster.run("node standby server4").code == 0);
  const auto asked = cluster.daemon.admind.requests.size();
  for (const std::string line : {"cluster kill", "cluster destroy --all --yes", "stonith fence server1"}) {
    CAPTURE(line);
    const auto refused = cluster.run(line + " --safe");
    CHECK(refused.code == 107);
    CHECK_THAT(refused.err, Catch::Contains(" stop"));
    CHECK(cluster.run(line + " --dry-run").err.find("Warning") == std::string::npos);
  }
  CHECK(cluster.daemon.admind.requests.size() == asked);
  SECTION("the fencing of a lost node is not held up") {
    cluster.daemon.view.state.nodes.at(server1).membership = Membership::absent;
    CHECK(cluster.run("stonith fence server1 --safe --dry-run").code == 0);
  }
}

TEST_CASE("--safe refuses the loss of a node whose service nothing would start elsewhere", "[cli][cluster]") {
  Cluster cluster;
  const std::string line = GENERATE("cluster kill --safe", "stonith fence server1 --safe");
  CHECK_THAT(cluster.run(line + " --dry-run").err, !Catch::Contains("would stop"));
  REQUIRE(cluster.run(GENERATE("resource unmanage hagroup", "property set maintenance-mode=true")).code == 0);
  const auto refused = cluster.run(line);
  CHECK(refused.code == 107);
  CHECK_THAT(refused.err, Catch::Contains("VIP would stop") && !Catch::Contains("standby"));
}

TEST_CASE("errors of nodes: one in full, several in a list", "[cli][cluster]") {
  Cluster cluster;
  const Error error{Errc::not_running, "server4 does not answer", "connection refused", "start duet-admind there"};
  cluster.daemon.admind.answer = [&](const SetupRequestBody&, const auto&) {
    SetupResult result;
    result.error = Error{Errc::not_running, "1 of 2 nodes could not be enabled", "server4: no answer", {}};
    result.nodes = {{"server1", {}, {}, {}}, {"server4", error, {}, {}}};
    return result;
  };
  const auto one = cluster.run("cluster enable --all");
  CHECK(one.code == 69);
  CHECK(one.err == "Error: server4 does not answer\n  Why:  connection refused\n  Fix:  start duet-admind there\n");
  cluster.daemon.admind.answer = [&](const SetupRequestBody&, const auto&) {
    SetupResult result;
    result.error = Error{Errc::refused, "2 of 2 nodes could not be enabled", "all in one line", {}};
    result.nodes = {{"server1", error, {}, {}}, {"server4", error, {}, {}}};
    return result;
  };
  const auto both = cluster.run("cluster enable --all");
  CHECK(both.code == 1);
  CHECK_THAT(both.err, Catch::StartsWith("Error: 2 of 2 nodes could not be enabled\n"
                                         "  server1: server4 does not answer\n    Why:  connection refused\n"));
}

TEST_CASE("cluster config: as pcs shows it, as JSON, as the command that makes it", "[cli][corosync]") {
  Cluster cluster;
  CHECK(cluster.run("cluster config").out ==
        "Cluster Name: TestCluster\nTransport: knet\nNodes:\n"
        "  server1:\n    Link 0 address: 192.168.122.11\n    nodeid: 1\n"
        "  server4:\n    Link 0 address: 192.168.122.14\n    nodeid: 2\n"
        "Totem Options:\n  token: 3000\nCrypto Options:\n  cipher: aes256\n  hash: sha256\n");
  CHECK_THAT(cluster.run("cluster config show --output-format=json").out,
             Catch::Contains("\"totem_options\": {\n    \"token\": \"3000\"\n  }"));
  const auto command = cluster.run("cluster config --output-format=cmd").out;
  CHECK(command ==
        "duet cluster setup TestCluster server1 addr=192.168.122.11 server4 addr=192.168.122.14 transport knet crypto "
        "cipher=aes256 hash=sha256 totem token=3000\n");
  CHECK(cluster.run(command.substr(5, command.size() - 6)).code == 0);
  CHECK(cluster.run("cluster corosync").out == conf);
  cluster.call.corosync_conf.clear();
  CHECK(cluster.run("cluster config").code == 105);
}

TEST_CASE("corosync.conf: the edit is made here, on the file that it is based on", "[cli][corosync]") {
  struct Row {
    const char* line;
    const char* change;
  };
  const auto row = GENERATE(values<Row>({
      {"cluster config update totem token=5000", "-     token: 3000\n+     token: 5000\n"},
      {"cluster config update totem token=fast",
       "-     token: 3000\n+     token: 1000\n+     consensus: 300\n+     hold: 100\n+     interface {\n"
       "+         linknumber: 0\n+         knet_ping_interval: 200\n+         knet_ping_timeout: 500\n"
       "+         knet_pong_count: 1\n+     }\n"},
      {"cluster config update totem token=default", "-     token: 3000\n"},
      {"cluster rename Other",
       "-     cluster_name: TestCluster\n+     cluster_name: Other\n+ duet {\n+     former_names: TestCluster\n+ }\n"},
      {"cluster link add server1=10.1.0.11 server4=10.1.0.14",
       "+         ring1_addr: 10.1.0.11\n+         ring1_addr: 10.1.0.14\n"},
      {"cluster link update 0 server4=192.168.122.15",
       "-         ring0_addr: 192.168.122.14\n+         ring0_addr: 192.168.122.15\n"},
      {"quorum update wait_for_all=1", "+     wait_for_all: 1\n"},
  }));
  CAPTURE(row.line);
  Cluster cluster;
  CHECK(cluster.run(std::string{row.line} + " --dry-run").out == std::string{row.change} + "Nothing was changed.\n");
  CHECK(cluster.daemon.admind.requests.empty());
  CHECK(cluster.run(row.line).code == 0);
  const auto& request = setup_of<ChangeCorosync>(cluster.daemon);
  CHECK(request.based_on.size() == 64);
  cluster.call.corosync_conf = request.conf;  // once more changes nothing
  const bool adds = std::string{row.line}.starts_with("cluster link add");
  if (!adds) CHECK(cluster.run(row.line).err.ends_with("unchanged\n"));
}

TEST_CASE("corosync.conf: what is not possible is refused here", "[cli][corosync]") {
  Cluster cluster;
  for (const auto* line : {"cluster link delete 0", "cluster link delete x", "cluster config update totem tokn=5",
                           "cluster config update transport udpu", "cluster link add server1=10.1.0.11 server9=1.2.3.4",
                           "cluster rename 'two words'", "quorum update last_man_standing=1"}) {
    CAPTURE(line);
    const auto done = cluster.run(line);
    CHECK(done.code != 0);
    CHECK(done.err.starts_with("Error: "));
  }
  CHECK(cluster.daemon.admind.requests.empty());
}

TEST_CASE("cluster sync, reload, authkey", "[cli][corosync]") {
  Cluster cluster;
  CHECK(cluster.run("cluster sync").code == 0);
  CHECK(setup_of<ChangeCorosync>(cluster.daemon).conf.empty());
  CHECK(cluster.run("cluster authkey corosync").code == 0);
  CHECK(setup_of<ChangeCorosync>(cluster.daemon, 1).new_key);
  CHECK(cluster.run("cluster authkey corosync /root/key").code == 64);
  CHECK(cluster.run("cluster reload corosync").out == "Corosync reloaded\n");
  CHECK(cluster.run("stonith key distribute").code == 0);
  CHECK(std::holds_alternative<DistributeFenceKey>(cluster.daemon.admind.requests.back()));
  cluster.daemon.admind.answer = [](const SetupRequestBody& request, const auto&) {
    SetupResult result;
    const auto* wanted = std::get_if<DistributeFenceKey>(&request);
    result.text = wanted != nullptr && wanted->renew ? "NEW-CODE" : "CODE";
    result.hosts = {{"server1", {"192.0.2.1", "2001:db8::1"}, 2224, ""}};
    return result;
  };
  const Printed offer = cluster.run("stonith key distribute hv1");
  CHECK(offer.out == "duet-virtd setup --from=192.0.2.1,2001:db8::1 --token=CODE\n");
  CHECK_THAT(offer.err, Catch::Contains("on hv1"));
  CHECK(setup_of<DistributeFenceKey>(cluster.daemon, 5).host == "hv1");
  cluster.daemon.trial[0].said = "3 status on Node1\n4 status on Node4\nhost 0 10.0.0.1\nhost 1 10.0.0.1\n";
  CHECK_THAT(cluster.run("stonith key rotate hv1").out, Catch::EndsWith("--token=NEW-CODE\n"));
}

TEST_CASE("stonith key: the host gets the machines of the map, and none is guessed", "[cli][stonith][hostkey]") {
  Cluster cluster;
  cluster.describe_addresses();
  const auto offered = [&](const std::string& line) {
    REQUIRE(cluster.run(line).code == 0);
    return std::get<DistributeFenceKey>(cluster.daemon.admind.requests.back()).domains;
  };
  CHECK(offered("stonith key distribute hv1") == "192.168.122.11:Node1,192.168.122.14:Node4,192.168.122.15:Node4");
  cluster.daemon.view.effective.devices.front().parameters.erase("pcmk_host_map");
  CHECK(offered("stonith key distribute hv1").empty());
  CHECK(offered("stonith key distribute hv1 --fence-map=server1:a;server4:b") ==
        "192.168.122.11:a,192.168.122.14:b,192.168.122.15:b");
  cluster.daemon.view.effective.primitives.push_back(
      {"floating", {"ocf", "duet", "IPaddr2"}, {{"ip", "192.168.122.15"}}, {}, {}});
  CHECK(offered("stonith key rotate hv1 --force --fence-map=server1:a;server4:b") ==
        "192.168.122.11:a,192.168.122.14:b");
  cluster.daemon.admind.answer = [answer = cluster.daemon.admind.answer](const auto& request, const auto& say) {
    SetupResult result = answer(request, say);
    result.hosts = {{"server1", {"192.168.122.11", "192.168.122.15"}, 2224, ""}};
    return result;
  };
  CHECK_THAT(cluster.run("stonith key rotate hv1 --force").out, Catch::Contains("--from=192.168.122.11 --token"));
  CHECK(cluster.run("stonith key distribute hv1 --fence-map=server9:a").code == 105);
  CHECK(cluster.run("stonith key distribute hv1 --fence-map=server1").code == 64);
  CHECK(cluster.run("stonith key distribute --fence-map=server1:a").code == 64);
}

TEST_CASE("stonith key rotate: one host is refused unless it runs both nodes", "[cli][stonith][hostkey]") {
  Cluster cluster;
  CHECK(cluster.run("stonith key rotate hv1").code == 107);  // the test names no host
  cluster.daemon.trial[0].said = "3 status on Node1\n4 status on Node4\nhost 0 10.0.0.1\nhost 1 10.0.0.2\n";
  const Printed refused = cluster.run("stonith key rotate hv1");
  CHECK(refused.code == 107);
  CHECK_THAT(refused.err, Catch::Contains("the nodes run on two hosts") && Catch::Contains("rotate HOST1 HOST2"));
  CHECK(cluster.run("stonith key rotate hv1 --dry-run").code == 107);
  CHECK(cluster.daemon.admind.requests.empty());
  CHECK(cluster.run("stonith key rotate hv1 --force").code == 0);
}

TEST_CASE("cluster link update: fencing is tested without the former address", "[cli][corosync][hostkey]") {
  Cluster cluster;
  cluster.describe_addresses();
  std::string& file = cluster.call.corosync_conf;
  if (GENERATE(false, true)) file.replace(file.find("192.168.122.14"), 14, "server4");
  const std::string move = "cluster link update 0 server4=192.168.122.15";
  CHECK(cluster.run(move + " --dry-run").code == 0);
  CHECK(cluster.daemon.tried.empty());
  CHECK_THAT(cluster.run(move).err, !Catch::Contains("duet-virtd"));
  REQUIRE(cluster.daemon.tried.size() == 1);
  CHECK_THAT(cluster.daemon.tried[0].parameters.at("avoid_addresses"), Catch::StartsWith("192.168.122.14,"));
  cluster.daemon.trial[1] = {server4, TrialFault::no_answer, "", "", "Timed out waiting for response"};
  const Printed unknown = cluster.run(move);
  CHECK(unknown.code == 0);
  CHECK_THAT(unknown.err, Catch::Contains("fencing fails without 192.168.122.14") &&
                              Catch::Contains("duet-virtd setup --domains=192.168.122.11:Node1,192.168.122.14:Node4,"
                                              "192.168.122.15:Node4\n"));
}

TEST_CASE("cluster link update: the test of fencing avoids any number of floating addresses", "[cli][corosync]") {
  Cluster cluster;
  cluster.describe_addresses();
  std::vector<Primitive>& primitives = cluster.daemon.view.effective.primitives;
  std::vector<std::string> addresses{"192.168.122.14"};
  while (primitives.size() < limits::resources) {
    const std::string number = std::to_string(1000 + primitives.size());
    addresses.push_back("2001:db8:aaaa:bbbb:cccc:dddd:eeee:" + number);
    primitives.push_back({"ip" + number, {"ocf", "duet", "IPaddr2"}, {{"ip", addresses.back()}}, {}, {}});
  }
  CHECK(cluster.run("cluster link update 0 server4=192.168.122.15").code == 0);
  REQUIRE(cluster.daemon.tried.size() == 1);
  const auto& parameters = cluster.daemon.tried[0].parameters;
  for (const auto& [name, value] : parameters) CHECK(value.size() <= limits::parameter_value_length);
  const xvm::AgentCall call = xvm::read_stdin(stonith_input("monitor", parameters).value());
  CHECK(call.errors.empty());
  CHECK(std::ranges::all_of(addresses, [&](const auto& one) { return call.options.avoids(*net::parse_address(one)); }));
}

TEST_CASE("cluster node: a machine is replaced in its place", "[cli][cluster]") {
  Cluster cluster;
  CHECK(cluster.run("cluster node remove server9").code == 105);
  CHECK(cluster.run("cluster node remove server1 --yes").code == 1);
  CHECK(cluster.run("cluster node remove server4").code == 107);
  CHECK(cluster.daemon.admind.requests.empty());
  CHECK(cluster.run("cluster node remove server4 --yes").code == 0);
  CHECK(setup_of<ControlNodes>(cluster.daemon).verb == ClusterVerb::destroy);
  CHECK(setup_of<ForgetHosts>(cluster.daemon, 1).names == std::vector<std::string>{"server4"});
  CHECK_THAT(cluster.run("cluster node add server4 --token=C0DE").err, Catch::Contains("still a member"));
  cluster.daemon.view.state.nodes[server4] = {};
  cluster.daemon.view.state.nodes[server4].evidence.emplace().kind = EvidenceKind::clean_leave;
  NodeFacts machine;
  machine.addresses = {{"eth0", "192.168.122.14/24", 1500}};
  machine.examined.emplace();
  cluster.daemon.admind.answer = [&](const SetupRequestBody&, const auto&) {
    SetupResult result;
    result.nodes = {{"server4", {}, machine, {}}};
    return result;
  };
  CHECK(cluster.run("cluster node add server4 --token=C0DE --start").code == 0);
  CHECK(std::holds_alternative<PairHosts>(cluster.daemon.admind.requests.at(2)));
  CHECK(setup_of<ChangeCorosync>(cluster.daemon, 4).new_key);
  CHECK(setup_of<ControlNodes>(cluster.daemon, 5).names == std::vector<std::string>{"server4"});

  cluster.daemon.later = [&](ClusterView& view) {
    if (std::holds_alternative<ControlNodes>(cluster.daemon.admind.requests.back())) {
      view.state.nodes[server4].membership = Membership::joined;
    }
  };
  cluster.daemon.admind.requests = {PairHosts{}};
  cluster.daemon.trial[1] = {server4, TrialFault::no_answer, "", "", "Timed out waiting for response"};
  const Printed replaced = cluster.run("cluster node replace server4");
  CHECK(replaced.code == 0);
  CHECK_THAT(replaced.err, Catch::Contains("fencing fails: vmfence: no host answered"));
  cluster.daemon.later = nullptr;
  cluster.daemon.view.state.nodes[server4].membership = Membership::absent;

  // A unit that has not stopped in spite of the order keeps the node from joining.
  cluster.daemon.view.effective.primitives.push_back(
      {"www", AgentRef::parse("ocf:heartbeat:apache").value(), {}, {}, {}});
  machine.examined->units = {{"apache2.service", true, true, true, ""}};
  cluster.daemon.admind.requests.clear();
  CHECK_THAT(cluster.run("cluster node replace server4").err, Catch::Contains("apache2.service still runs"));
  CHECK(setup_of<ControlNodes>(cluster.daemon, 2).units == std::vector<std::string>{"apache2.service"});
  CHECK(cluster.daemon.admind.requests.size() == 4);
  CHECK(cluster.run("cluster node clear server4").code == 0);
}

TEST_CASE("cluster node: files that the new node lacks are left to a consent and a roll-out", "[cli][cluster]") {
  Cluster cluster;
  cluster.call.file_root = "/nonexistent";
  cluster.daemon.view.state.nodes[server4] = {};
  cluster.daemon.view.state.nodes[server4].evidence.emplace().kind = EvidenceKind::clean_leave;
  cluster.daemon.admind.answer = [](const SetupRequestBody& request, const auto&) {
    NodeFacts machine;
    machine.addresses = {{"eth0", "192.168.122.14/24", 1500}};
    FileSurvey& survey = machine.examined.emplace().files.emplace();
    survey.places = {{"haproxy", "/etc/haproxy", PlaceKind::packaged, false}};
    const auto* asked = std::get_if<DescribeNodes>(&request);
    if (asked != nullptr && asked->names == std::vector<std::string>{"server1"})
      survey.files = {{"haproxy/a.cfg", "a"}, {"haproxy/b.pem", "b"}, {"haproxy/link", "c", EntryKind::other}};
    SetupResult result;
    result.nodes = {{"server4", {}, machine, {}}};
    return result;
  };
  CHECK_THAT(cluster.run("cluster node add server4 --token=C0DE").err,
             Catch::Contains("as root on server4: duet consent give; ") &&
                 Catch::Contains("duet rollout /etc/haproxy/a.cfg /etc/haproxy/a.cfg /etc/haproxy/b.pem "
                                 "/etc/haproxy/b.pem\n") &&
                 Catch::Contains("never sent\n  Fix:  copy that"));
}

TEST_CASE("cluster node clear: a member keeps its key", "[cli][cluster]") {
  Cluster cluster;
  CHECK(cluster.run("cluster node clear server4").code == 107);
  CHECK(cluster.run("cluster node clear server1").code == 107);
  CHECK(cluster.daemon.admind.requests.empty());
  CHECK(cluster.run("cluster node clear server4 --force").code == 0);
}

TEST_CASE("quorum: options, and going on without the other node", "[cli][quorum]") {
  Cluster cluster;
  CHECK(cluster.run("quorum config").out == "Options:\n  two_node: 1\n  wait_for_all: 1\n");
  CHECK_THAT(cluster.run("quorum update wait_for_all=0").err, Catch::StartsWith("Warning: without wait_for_all"));
  CHECK(cluster.run("quorum device add model net").code == 64);
  cluster.daemon.admind.requests.clear();
  CHECK(cluster.run("quorum unblock --yes").code == 1);  // it does not wait
  cluster.daemon.view = states().at("waiting-for-all")();
  const auto asked = cluster.run("quorum unblock");
  CHECK(asked.code == 107);
  CHECK_THAT(asked.err, Catch::Contains("No resource starts here until server4 is fenced"));
  CHECK(cluster.daemon.admind.requests.empty());
  CHECK(cluster.run("quorum unblock --yes").out == "Quorum unblocked\n");
  CHECK(std::holds_alternative<UnblockQuorum>(cluster.daemon.admind.requests.back()));
}

}  // namespace duet::cli::test
