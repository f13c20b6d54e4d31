// SPDX-License-Identifier: Apache-2.0
// The output and exit codes that agents expect of Pacemaker's programs, and that DRBD expects of its handlers.
#include "agents/tools/tool.hpp"

#include "core/model/state/agent_calls.hpp"
#include "core/model/state/node_attributes.hpp"
#include "tests/catch.hpp"

namespace duet::tools {

namespace {

/// Node A of a cluster with the promotable clone of `db`.
struct FakeCluster : Cluster {
  FakeCluster() {
    seen.self = NodeId{1};
    seen.node_name = "A";
    seen.effective.nodes = {{NodeId{1}, "A", {}}, {NodeId{2}, "B", {}}};
    seen.effective.primitives = {{"db", {"ocf", "linbit", "drbd"}, {{"drbd_resource", "r0"}}, {}, {}}};
    seen.effective.clones = {{"db-clone", "db", {{"promotable", "true"}, {"notify", "true"}}}};
    for (const Node& node : seen.effective.nodes) seen.state.nodes[node.id].membership = Membership::joined;
  }
  Result<ClusterView> view(std::uint64_t /*newer_than*/) override { return seen; }
  Result<bool> write(const WriteAttribute& request) override {
    merge_attribute(seen.state, {request.key, request.value, {1, ++writes, seen.self}, {}, request.delay});
    return peer_is_reachable;
  }
  Reply execute(const char* /*path*/, std::vector<std::string> words) override {
    executed = std::move(words);
    Reply reply = answers.front();
    if (answers.size() > 1) answers.erase(answers.begin());
    return reply;
  }
  Instant now() override { return time = time + 1s; }
  void pause() override {}
  Result<void> fence_for_dlm(NodeId /*target*/) override { return {}; }

  /// Runs the tool and returns "EXIT-CODE:OUTPUT".
  std::string run(const std::string& program, const std::vector<std::string>& arguments) {
    const Reply reply = run_tool({program, arguments, "db:1", "r0"}, *this);
    return std::to_string(reply.exit_code) + ":" + reply.out;
  }

  ClusterView seen;
  std::vector<std::string> executed;
  std::vector<Reply> answers{{0, "UpToDate/UpToDate\n"}};
  std::uint64_t writes = 0;
  bool peer_is_reachable = true;
  Instant time;
};

}  // namespace

TEST_CASE("tools: crm_attribute and crm_master", "[tools]") {
  FakeCluster cluster;
  CHECK(cluster.run("crm_attribute", {"-p", "-G", "-q"}) == "105:");
  CHECK(cluster.run("crm_attribute", {"-p", "-G", "-q", "-d", "5"}) == "0:5\n");
  CHECK(cluster.run("crm_attribute", {"-p", "-v", "-INFINITY"}) == "0:");
  CHECK(cluster.run("crm_master", {"-l", "reboot", "-G"}) == "0:scope=status  name=master-db value=-INFINITY\n");
  CHECK(cluster.run("crm_master", {"--node", "b", "--update", "1|a b"}) == "0:");
  CHECK(cluster.run("crm_attribute", {"-N", "B", "-n", "master-db", "-Q"}) == "0:1|a b\n");
  CHECK(cluster.run("crm_master", {"-N", "C", "-v", "1"}) == "105:");
  CHECK(cluster.run("crm_attribute", {"-n", "never", "-l", "reboot", "-D"}) == "0:");
  CHECK(cluster.run("crm_attribute", {"-n", "stonith-enabled", "-v", "false"}) == "1:");
  CHECK(cluster.run("crm_attribute", {"--pattern", "x"}) == "64:");
}

TEST_CASE("tools: attrd_updater sees dampened and private values, and crm_attribute does not", "[tools]") {
  FakeCluster cluster;
  CHECK(cluster.run("attrd_updater", {"-n", "p", "-Q"}) == "78:");
  CHECK(cluster.run("attrd_updater", {"-n", "p", "-B", "1", "-d", "5s"}) == "0:");
  CHECK(cluster.run("attrd_updater", {"-n", "p", "-v", "0", "-d", "5s"}) == "0:");
  CHECK(cluster.run("attrd_updater", {"-n", "p", "-Q"}) == "0:name=\"p\" host=\"A\" value=\"0\"\n");
  CHECK(cluster.run("crm_attribute", {"-n", "p", "-l", "reboot", "-q"}) == "0:1\n");
  CHECK(cluster.run("attrd_updater", {"--private", "--name", "x", "--update", "1"}) == "0:");
  CHECK(cluster.run("attrd_updater", {"--name", "x", "--query", "--node", "B"}) ==
        "0:name=\"x\" host=\"B\" value=\"\"\n");
  CHECK(cluster.run("crm_attribute", {"-n", "x", "-l", "reboot", "-q"}) == "105:");
}

TEST_CASE("tools: crm_node and crm_resource", "[tools]") {
  FakeCluster cluster;
  CHECK(cluster.run("crm_node", {"-n"}) == "0:A\n");
  CHECK(cluster.run("crm_node", {"--partition"}) == "0:A B \n");
  CHECK(cluster.run("crm_resource", {"--resource", "db", "--meta", "--get-parameter", "notify"}) == "0:true\n");
  CHECK(cluster.run("crm_resource", {"--resource", "other", "--locate"}) == "105:");
  CHECK(cluster.run("pacemakerd", {"-$"}).starts_with("0:Pacemaker 2.1.5\n"));
}

TEST_CASE("tools: DRBD is told that its peer was fenced only with evidence", "[tools]") {
  FakeCluster cluster;
  CHECK(cluster.run("duet-fence-peer", {}) == "4:");
  CHECK(cluster.run("crm_attribute", {"-n", "promote-only-db", "-q"}) == "0:A\n");
  cluster.peer_is_reachable = false;
  CHECK(cluster.run("duet-fence-peer", {}) == "5:");
  Evidence& evidence = cluster.seen.state.nodes[NodeId{2}].evidence.emplace();
  evidence.kind = EvidenceKind::fencing_disabled;
  CHECK(cluster.run("duet-fence-peer", {}) == "5:");
  evidence.kind = EvidenceKind::fenced;
  CHECK(cluster.run("duet-fence-peer", {}) == "7:");
  cluster.seen.node_name = "B";
  CHECK(cluster.run("duet-fence-peer", {}) == "1:");
  CHECK(cluster.run("duet-unfence-peer", {}) == "0:");
  CHECK(cluster.run("crm_attribute", {"-n", "promote-only-db", "-q"}) == "105:");
}

TEST_CASE("tools: a refused call is recorded without its values, and a missing value is not", "[tools]") {
  FakeCluster cluster;
  const AttributeKey key = refused_call_key("db", cluster.seen.self);
  CHECK(cluster.run("crm_attribute", {"-n", "unset", "-q"}) == "105:");
  CHECK(attribute_in_force(cluster.seen.state, key) == nullptr);
  cluster.answers = {{exit_usage}};
  CHECK(cluster.run("cibadmin", {"--modify", "--xml-text=secret", "-Xsecret", "secret"}) == "64:");
  CHECK(cluster.seen.state.attributes.at(key).in_force == "cibadmin --modify --xml-text -X");
}

TEST_CASE("tools: a query outlasts a restart of duetd, and a ban is one of the clone", "[tools]") {
  FakeCluster cluster;
  cluster.answers = {{exit_disconnected}, {0, "<cib/>"}, {}};
  CHECK(cluster.run("cibadmin", {"-Q"}) == "0:<cib/>");
  CHECK(cluster.run("crm_resource", {"-B", "-r", "db:0", "-N", "A", "-Q"}) == "0:");
  CHECK_THAT(cluster.executed, Catch::VectorContains(std::string{"db-clone"}));
}

TEST_CASE("tools: DRBD's lock stays until all volumes are known to be up to date", "[tools]") {
  FakeCluster cluster;
  REQUIRE(cluster.run("duet-fence-peer", {}) == "4:");
  cluster.answers = {
      {0, "UpToDate/UpToDate\nInconsistent/UpToDate\n"}, {10}, {0, ""}, {0, "UpToDate/UpToDate\nUpToDate/UpToDate\n"}};
  for (const char* lock : {"0:A\n", "0:A\n", "0:A\n", "105:"}) {
    cluster.run("duet-unfence-peer", {});
    CHECK(cluster.run("crm_attribute", {"-n", "promote-only-db", "-q"}) == lock);
  }
}

}  // namespace duet::tools
