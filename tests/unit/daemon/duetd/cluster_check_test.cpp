// SPDX-License-Identifier: Apache-2.0
// Which clusters a store fits.
#include "daemon/duetd/cluster_check.hpp"

#include "tests/catch.hpp"

namespace duet {
namespace {

corosync::ClusterInfo running() {
  corosync::ClusterInfo info;
  info.name = "tutorial";
  info.self = NodeId{1};
  info.nodes = {{NodeId{1}, "server1", "10.0.0.1"}, {NodeId{2}, "server4", "10.0.0.4"}};
  return info;
}

StoreImage stored() {
  ConfigEntry old;
  old.position = {1, 1};
  old.config.name = "something else";
  old.config.nodes = {{NodeId{9}, "old", {}}};
  ConfigEntry entry;
  entry.position = {1, 2};
  entry.config.name = "tutorial";
  entry.config.nodes = {{NodeId{1}, "server1", {}}, {NodeId{2}, "server4", {}}};
  StoreImage image;
  image.entries = {old, entry};
  image.committed = entry.position;
  return image;
}

TEST_CASE("cluster check: the newest committed configuration is what counts", "[duetd][A10]") {
  CHECK(cluster_mismatch(running(), stored()).empty());
  CHECK(names_differ(running(), stored_nodes(stored())).empty());
}

TEST_CASE("cluster check: a new store fits every cluster", "[duetd][A10]") {
  CHECK(cluster_mismatch(running(), {}).empty());
  CHECK(names_differ(running(), {}).empty());
}

TEST_CASE("cluster check: another cluster's name or other node ids are refused", "[duetd][A10]") {
  corosync::ClusterInfo info = running();
  SECTION("name") {
    info.name = "other";
    CHECK(cluster_mismatch(info, stored()).find("'other'") != std::string::npos);
  }
  SECTION("ids") {
    info.nodes[1].id = NodeId{3};
    CHECK(cluster_mismatch(info, stored()).find("1, 2") != std::string::npos);
  }
  SECTION("a third node") {
    info.nodes.push_back({NodeId{3}, "third", "10.0.0.3"});
    CHECK_FALSE(cluster_mismatch(info, stored()).empty());
  }
}

TEST_CASE("cluster check: a cluster that was renamed knows its state again", "[duetd][A10]") {
  corosync::ClusterInfo info = running();
  info.name = "production";
  info.former_names = "first tutorial";
  CHECK(cluster_mismatch(info, stored()).empty());
  info.former_names = "first tutorial2";
  CHECK_FALSE(cluster_mismatch(info, stored()).empty());
}

TEST_CASE("cluster check: a node without a name keeps its stored one, or takes its host name", "[duetd]") {
  corosync::ClusterInfo info = running();
  for (auto& node : info.nodes) node.name.clear();
  const auto names = [&](const StoreImage& image, const std::string& first, const std::string& second) {
    const auto named = with_node_names(
        info, stored_nodes(image), [&](const std::string& address) { return address == "10.0.0.1" ? first : second; });
    return named.nodes[0].name + " " + named.nodes[1].name;
  };
  CHECK(names({}, "alpha", "beta") == "alpha beta");
  CHECK(names(stored(), "alpha", "beta") == "server1 server4");
  CHECK(names({}, "alpha", "") == "alpha 10.0.0.4");
  CHECK(names({}, "debian", "debian") == "debian 10.0.0.4");
  info.nodes[1].address = "fd00::4";
  CHECK(names({}, "alpha", "") == "alpha node2");
}

TEST_CASE("cluster check: a node with another name is shown, and may join", "[duetd]") {
  corosync::ClusterInfo info = running();
  info.nodes[1].name = "renamed";
  CHECK(cluster_mismatch(info, stored()).empty());
  CHECK(names_differ(info, stored_nodes(stored())).find("renamed") != std::string::npos);
}

}  // namespace
}  // namespace duet
