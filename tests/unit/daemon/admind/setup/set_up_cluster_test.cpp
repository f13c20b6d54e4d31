// SPDX-License-Identifier: Apache-2.0
// `duet cluster setup` on two machines. What is checked is tested in tests/unit/core/setup.
#include "daemon/admind/commands.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/setup/machines.hpp"
#include "tests/unit/daemon/admind/pair_of_nodes.hpp"

using namespace duet;
using test::PairOfNodes;

namespace {

/// Two machines that are in no cluster.
struct SetUpScene : PairOfNodes {
  SetUpScene() {
    const auto machines = setup::fresh_machines();
    server1.facts = *machines[0].facts;
    server4.facts = *machines[1].facts;
  }
  std::string conf(test::TestNode& node) { return node.machine.files[FileKind::corosync_conf]; }
  std::string key(test::TestNode& node) { return node.machine.files[FileKind::corosync_key]; }
};

}  // namespace

TEST_CASE("set-up: both nodes get the same file and a fresh key, and know each other", "[admind]") {
  SetUpScene scene;
  const auto result = scene.run(setup::wanted_cluster());
  if (result.error) FAIL(result.error->what << ": " << result.error->why);
  CHECK(
      scene.lines.text.ends_with("Sending 'corosync authkey', 'duet keys', 'corosync.conf' to 'server1', 'server4'\n"
                                 "server1: Succeeded\nserver4: Succeeded\n"
                                 "Cluster has been successfully set up.\n"));
  CHECK(scene.conf(scene.server1).find("cluster_name: TestCluster") != std::string::npos);
  CHECK(scene.conf(scene.server1) == scene.conf(scene.server4));
  CHECK(scene.key(scene.server1).size() == 256);
  CHECK(scene.key(scene.server1) == scene.key(scene.server4));
  CHECK(scene.server1.machine.verbs.empty());
  for (test::TestNode* node : {&scene.server1, &scene.server4}) {
    CHECK(node->memory->find("server1")->fingerprint == scene.server1.fingerprint);
    CHECK(node->memory->find("server4")->fingerprint == scene.server4.fingerprint);
  }
}

TEST_CASE("set-up: --dry-run shows the file and changes nothing", "[admind]") {
  SetUpScene scene;
  SetUpCluster wanted = setup::wanted_cluster();
  wanted.dry_run = true;
  const auto result = scene.run(wanted);
  CHECK_FALSE(result.error);
  CHECK(result.text.find("cluster_name: TestCluster") != std::string::npos);
  CHECK(scene.conf(scene.server1).empty());
}

TEST_CASE("set-up: a machine that does not answer is named, and nothing is changed on the other one", "[admind]") {
  SetUpScene scene;
  scene.server4.reachable = false;
  const auto result = scene.run(setup::wanted_cluster());
  REQUIRE(result.error);
  CHECK(result.error->what.starts_with("server4 does not answer on "));
  CHECK(scene.conf(scene.server1).empty());
}

TEST_CASE("set-up: another cluster is destroyed only when that is said", "[admind]") {
  SetUpScene scene;
  scene.server4.facts->cluster = "Old";
  SetUpCluster wanted = setup::wanted_cluster();
  const auto refused = scene.run(wanted);
  REQUIRE(refused.error);
  CHECK(refused.error->code == Errc::dangerous);
  REQUIRE(refused.nodes.size() == 2);
  CHECK(refused.nodes[1].facts->cluster == "Old");
  wanted.overwrite = true;
  CHECK_FALSE(scene.run(wanted).error);
  CHECK(scene.lines.text.find("Destroying cluster on hosts: 'server4'...\n"
                              "server4: Successfully destroyed cluster\n") != std::string::npos);
  CHECK(scene.server4.machine.verbs == std::vector{ClusterVerb::destroy});
}

TEST_CASE("set-up: two names of one machine are no cluster", "[admind]") {
  SetUpScene scene;
  KnownNode twin = *scene.server1.memory->find("server4");
  twin.fingerprint = scene.server1.fingerprint;
  REQUIRE(scene.server1.memory->trust(twin));
  const auto result = scene.run(setup::wanted_cluster());
  REQUIRE(result.error);
  CHECK(result.error->what == "server1 and server4 are the same machine");
}
