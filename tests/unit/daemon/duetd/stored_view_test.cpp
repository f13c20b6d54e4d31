// SPDX-License-Identifier: Apache-2.0
// What duetd answers from its store while it is still starting.
#include "daemon/duetd/stored_view.hpp"

#include "tests/catch.hpp"

namespace duet {
namespace {

/// A store with commits 1 and 2, and a prepared entry 3.
StoreImage image_with_web() {
  StoreImage image;
  ConfigEntry entry;
  entry.position = {1, 1};
  entry.config.name = "tutorial";
  entry.config.nodes = {{NodeId{1}, "server1", {}}, {NodeId{2}, "server4.example.org", {}}};
  image.entries.push_back(entry);
  entry.position = image.committed = {1, 2};
  entry.config.primitives = {{"web", {"systemd", "", "haproxy"}, {}, {}, {}}};
  image.entries.push_back(entry);
  entry.position = {1, 3};
  entry.config.primitives.clear();
  image.entries.push_back(entry);
  return image;
}

AdminRequest stored_request(std::variant<std::vector<ConfigEdit>, ClusterAction> body) {
  AdminRequest request;
  request.body = std::move(body);
  return request;
}

TEST_CASE("stored view: has the committed configuration and claims to know nothing of what runs", "[duetd]") {
  const ClusterView view = stored_view(image_with_web(), "server4");
  CHECK(view.committed.position.index == 2);
  CHECK(view.effective.primitive("web") != nullptr);
  CHECK(view.self == NodeId{2});
  CHECK(view.state.joined().empty());
  CHECK(view.state.resources.at("web").on.at(NodeId{1}).activity == Activity::unknown);
  CHECK(stored_view(image_with_web(), "elsewhere").self == NodeId{});
}

TEST_CASE("stored view: emergency changes are part of the effective configuration", "[duetd]") {
  StoreImage image = image_with_web();
  const std::vector<ConfigEdit> disable{UpdateResource{"web", {}, {{"target-role", "Stopped"}}, {}}};
  image.overrides = {stored_request(disable)};
  const ClusterView view = stored_view(image, "server1");
  CHECK(view.effective.primitive("web")->meta.at("target-role") == "Stopped");
  CHECK(view.committed.config.primitive("web")->meta.empty());
}

TEST_CASE("stored view: the history has the newest commits and no prepared entry", "[duetd]") {
  CHECK(stored_history(image_with_web(), {20}).items.size() == 2);
  const auto newest = stored_history(image_with_web(), {1}).items;
  REQUIRE(newest.size() == 1);
  CHECK(newest.front().position.index == 2);
}

TEST_CASE("stored view: a new, corrupt or discarded store has no configuration", "[duetd]") {
  StoreImage image = image_with_web();
  SECTION("new") {
    image = {};
  }
  SECTION("corrupt") {
    image.damaged = "entry 3 has another hash";
  }
  SECTION("discarded") {
    image.overrides = {stored_request(ClusterAction{GiveUpBranch{}})};
  }
  CHECK(stored_view(image, "server1").effective.nodes.empty());
  CHECK(stored_history(image, {20}).items.empty());
}

}  // namespace
}  // namespace duet
