// SPDX-License-Identifier: Apache-2.0
// The administrator types every kind of change, and what is expected to run follows the configuration.
#include "tests/sim/requests.hpp"

#include <algorithm>

#include "tests/catch.hpp"
#include "tests/sim/request_parts.hpp"

using namespace duet;
using namespace duet::sim;

namespace {

ClusterConfig cluster() {
  ClusterConfig config;
  for (const std::uint32_t id : {1U, 2U}) {
    Node node;
    node.id = NodeId{id};
    config.nodes.push_back(node);
  }
  for (const char* id : {"r1", "r2", "r3"}) {
    Primitive primitive;
    primitive.id = id;
    primitive.operations = {operation("monitor", 20s, 20s)};
    config.primitives.push_back(primitive);
  }
  config.devices = {device("fence-a", "d1", "n1:vm1;n2:vm2")};
  config.orders.push_back(OrderConstraint{"o", "r1", "r2"});
  return config;
}

Expected of(const ClusterConfig& config, const std::string& resource) {
  for (Expected& each : expectations(config, {NodeId{1}, NodeId{2}})) {
    if (each.resource == resource) return each;
  }
  return {};
}

using Kind = Expected::Kind;

}  // namespace

TEST_CASE("changes: every kind is drawn", "[sim][F52]") {
  ClusterConfig config = cluster();
  config.groups.push_back(Group{"g", {"r3"}, {}});
  const sim::Plan plan = draw_plan(1);
  std::set<std::string> seen;
  for (std::uint64_t salt = 0; salt < 2000; ++salt) {
    Rng rng{salt, "changes"};
    const auto request = further_request(plan, config, rng);
    if (request) seen.insert(request->request.command);
  }
  for (const char* kind : {"resource group add",
                           "resource group remove",
                           "constraint location",
                           "constraint colocation",
                           "constraint order",
                           "constraint delete",
                           "resource ban",
                           "resource clear",
                           "stonith create",
                           "stonith delete",
                           "stonith update",
                           "stonith level add",
                           "stonith level delete",
                           "resource op remove",
                           "resource update op",
                           "property set symmetric-cluster",
                           "property set no-quorum-policy",
                           "property set start-failure-is-fatal",
                           "stonith history cleanup",
                           "resource meta r1 multiple-active"}) {
    CAPTURE(kind);
    CHECK(std::any_of(seen.begin(), seen.end(), [&](const std::string& one) { return one.starts_with(kind); }));
  }
}

TEST_CASE("expectations: they follow bans, opt-in, orders and what is stopped", "[sim][F52]") {
  ClusterConfig config = cluster();
  CHECK(of(config, "r2").nodes == std::set<NodeId>{NodeId{1}, NodeId{2}});
  SECTION("a ban") {
    config.locations.push_back(LocationConstraint{"l", "r1", NodeId{1}, Score::minus_infinity()});
    CHECK(of(config, "r1").nodes == std::set<NodeId>{NodeId{2}});
  }
  SECTION("opt-in") {
    config.properties["symmetric-cluster"] = "false";
    config.locations.push_back(LocationConstraint{"l", "r1", NodeId{1}, Score{0}});
    CHECK(of(config, "r1").nodes == std::set<NodeId>{NodeId{1}});
    CHECK(of(config, "r3").kind == Kind::open);
  }
  SECTION("a mandatory order stops what comes after, an optional one does not") {
    config.primitives[0].meta["target-role"] = "Stopped";
    CHECK(of(config, "r2").kind == Kind::stopped);
    config.orders[0].symmetrical = false;
    CHECK(of(config, "r2").kind == Kind::open);
    config.orders[0].symmetrical = true;
    config.orders[0].kind = OrderKind::optional;
    CHECK(of(config, "r2").kind == Kind::running);
  }
  SECTION("stop-all-resources") {
    config.properties["stop-all-resources"] = "true";
    CHECK(of(config, "r3").kind == Kind::stopped);
  }
  SECTION("who is stopped because of one pulls nobody else to its node") {
    config.locations.push_back(LocationConstraint{"l", "r3", NodeId{1}, Score::minus_infinity()});
    config.colocations = {ColocationConstraint{"k1", "r3", "r1", Score::infinity()},
                          ColocationConstraint{"k2", "r3", "r2", Score::infinity()}};
    config.orders.clear();
    CHECK(of(config, "r1").nodes == std::set<NodeId>{NodeId{2}});
    config.primitives[1].meta["target-role"] = "Stopped";
    CHECK(of(config, "r3").kind == Kind::stopped);
    CHECK(of(config, "r1").nodes == std::set<NodeId>{NodeId{1}, NodeId{2}});
  }
}

TEST_CASE("healing: what keeps the cluster from managing is taken back", "[sim]") {
  ClusterConfig config = cluster();
  const auto usual = managed_again(config).size();
  config.properties["stop-all-resources"] = "true";
  config.primitives[0].operations.clear();
  CHECK(managed_again(config).size() == usual + 2);
}

TEST_CASE("expectations: a clone runs on each node that allows it, unless something confines it", "[sim]") {
  ClusterConfig config = cluster();
  config.clones = {{"c", "r3", {}}};
  config.locations = {{"l", "r1", NodeId{1}, Score::minus_infinity()}};
  config.colocations = {{"k", "r1", "c", Score::infinity()}};
  CHECK(of(config, "r3").instances == 2);
  CHECK(of(config, "r2").instances == 1);
  SECTION("a ban") {
    config.locations.push_back({"m", "c", NodeId{1}, Score::minus_infinity()});
  }
  SECTION("clone-max") {
    config.clones[0].meta["clone-max"] = "1";
  }
  SECTION("a leader") {
    config.colocations = {{"k", "c", "r2", Score::infinity()}};
  }
  CHECK(of(config, "r3").kind == Kind::running);
  CHECK(of(config, "r3").instances == 1);
}

TEST_CASE("expectations: they are open only where an agent cannot give its promotion score", "[sim]") {
  ClusterConfig config = cluster();
  config.orders.clear();
  config.clones = {{"c", "r3", {{"promotable", "true"}}}};
  config.colocations = {{"k", "r1", "c", Score::infinity(), ResourceRole::started, ResourceRole::promoted},
                        {"j", "c", "r2", Score::infinity()}};
  CHECK(of(config, "r1").kind == Kind::running);
  SECTION("the instance needs its own role") {
    config.orders = {{"o", "r1", "c"}};
  }
  SECTION("the role is wanted elsewhere") {
    config.locations = {{"l", "r1", NodeId{1}, Score::minus_infinity()}};
  }
  CHECK(of(config, "r1").kind == Kind::open);
  config.colocations[0].with_role = ResourceRole::started;
  CHECK(of(config, "r1").kind == Kind::running);
}

TEST_CASE("expectations: a colocation has no effect only inside one group", "[sim]") {
  ClusterConfig config = cluster();
  config.primitives[2].meta["target-role"] = "Stopped";
  config.colocations = {{"k", "r1", "r3", Score::infinity()}};
  config.groups = {{"g", {"r1", "r3"}, {}}};
  CHECK(of(config, "r1").kind == Kind::running);
  config.groups = {{"g", {"r1"}, {}}, {"h", {"r3"}, {}}};
  CHECK(of(config, "r1").kind == Kind::stopped);
}

TEST_CASE("changes: runs with clones remove either kind", "[sim][F52]") {
  std::set<std::string> said;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    for (const Fault& fault : with_clones(draw_plan(seed)).faults) said.insert(fault.words);
  }
  CHECK(said.contains("unclone web-clone"));
  CHECK(said.contains("unclone db-clone"));
}
