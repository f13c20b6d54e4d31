// SPDX-License-Identifier: Apache-2.0
// Emergency changes: what was acknowledged on one node becomes a commit, and nothing overtakes it (S3b, S21).
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

AdminRequest request_for(ConfigEdit edit, const std::string& command) {
  AdminRequest request;
  request.command = command;
  request.body = std::vector<ConfigEdit>{std::move(edit)};
  return request;
}

UpdateResource role_of(const ObjectId& id, const std::string& role) {
  return {id, {}, {{"target-role", role}}, {}};
}

SetNodeAttributes standby_of(NodeId node, const std::string& value) {
  return {{node}, {{"standby", value}}};
}

/// Both run, apart, and neither can fence.
struct Apart : Serving {
  Apart() {
    fence_works = false;
    alone(n4);
    alone(n1);
  }
  const ClusterConfig& config() { return node(n1).core->committed().config; }
};

}  // namespace

TEST_CASE("overrides: one that no longer fits takes no other one with it", "[node][S3b]") {
  Serving pair;
  const std::vector<ConfigEdit> disable{role_of("haproxy", "Stopped")};
  REQUIRE_FALSE(pair.edit(n1, disable).error);
  pair.lose(n4);
  pair.advance(20s);
  REQUIRE_FALSE(pair.edit(n1, {DeleteObjects{{"haproxy"}}}).error);
  pair.boot(n4, "later");
  REQUIRE_FALSE(pair.edit(n4, disable, "disable").error);
  const bool standby = GENERATE(true, false);
  if (standby) REQUIRE_FALSE(pair.edit(n4, {standby_of(n4, "on")}, "standby").error);
  pair.meet();
  pair.advance(5s);
  CHECK(node_options(*pair.node(n1).core->committed().config.node(n4)).standby == standby);
  CHECK(pair.node(n4).disk.overrides.empty());
}

TEST_CASE("overrides: one that needed --yes is committed with those after it", "[node][S21]") {
  Apart pair;
  AdminRequest disable = request_for(role_of(pair.config().devices.front().id, "Stopped"), "stonith disable");
  disable.confirmed = true;
  const auto client = pair.ask(n1, disable);
  REQUIRE_FALSE(pair.node(n1).answers.at(client).error);
  REQUIRE_FALSE(pair.edit(n1, {standby_of(n1, "on")}).error);
  pair.meet();
  pair.advance(5s);
  CHECK(node_options(*pair.config().node(n1)).standby);
  CHECK(pair.config().devices.front().meta.contains("target-role"));
}

TEST_CASE("overrides: one that clashes with the other node's takes no other one with it", "[node][S21]") {
  Apart pair;
  for (const NodeId node : {n1, n4}) {
    const FenceDevice device{"spare", "fence_xvm", {{"port", std::to_string(node.get())}}, {}, {}};
    REQUIRE_FALSE(pair.edit(node, {CreateDevice{device}}, "stonith create").error);
    REQUIRE_FALSE(pair.edit(node, {standby_of(node, "on")}, "standby").error);
  }
  pair.meet();
  pair.advance(5s);
  CHECK(pair.config().device("spare") != nullptr);
  for (const NodeId node : {n1, n4}) CHECK(node_options(*pair.config().node(node)).standby);
}

TEST_CASE("overrides: a later change does not overtake them while a disk refuses their commit", "[node][S21]") {
  Apart pair;
  REQUIRE_FALSE(pair.edit(n1, {role_of("haproxy", "Stopped")}).error);
  pair.spy = [&](const StreamMessage& message) {
    if (std::holds_alternative<Propose>(message.body)) pair.node(n4).disk_fails = true;
  };
  pair.meet();
  pair.spy = [](const StreamMessage&) {};
  REQUIRE_FALSE(pair.node(n1).disk.overrides.empty());
  const AdminRequest enable = request_for(role_of("haproxy", ""), "enable");
  const auto refused = pair.ask(n1, enable);
  pair.advance(2s);
  REQUIRE(pair.node(n1).answers.at(refused).error);
  CHECK(pair.node(n1).answers.at(refused).error->code == Errc::storage);
  const auto client = pair.ask(n1, enable);
  pair.node(n4).disk_fails = false;
  pair.advance(5s);
  CHECK_FALSE(pair.node(n1).answers.at(client).error);
  CHECK(pair.runs_on("haproxy"));
}

TEST_CASE("overrides: no more are taken than one commit can hold", "[node][S22]") {
  Apart pair;
  const std::string words(200, 'x');
  std::optional<Error> error;
  int taken = 0;
  while (taken < 100 && !(error = pair.edit(n1, {standby_of(n1, taken % 2 == 0 ? "on" : "")}, words).error)) ++taken;
  REQUIRE(error);
  CHECK(error->code == Errc::limit);
  CHECK(taken >= 10);
  CHECK(pair.node(n1).disk.overrides.size() == static_cast<std::size_t>(taken));
}

TEST_CASE_METHOD(Apart, "overrides: a node that lost power during their commit does not repeat them", "[node][S21]") {
  AdminRequest request = request_for(role_of("haproxy", "Stopped"), "resource disable haproxy");
  request.unix_ms = 1234;
  ask(n1, request);
  advance(1s);
  const std::vector<AdminRequest> stored = node(n1).disk.overrides;
  REQUIRE(stored.size() == 1);
  meet();
  REQUIRE(node(n1).disk.overrides.empty());
  fence_works = true;
  lose(n1);
  advance(30s);
  REQUIRE_FALSE(edit(n4, {role_of("haproxy", "Started")}).error);
  node(n1).disk.overrides = stored;
  boot(n1, "later");
  meet();
  advance(5s);
  CHECK(node(n1).disk.overrides.empty());
  CHECK(config().primitive("haproxy")->meta.at("target-role") == "Started");
  CHECK(runs_on("haproxy"));
}
