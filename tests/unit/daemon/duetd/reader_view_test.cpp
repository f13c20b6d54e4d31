// SPDX-License-Identifier: Apache-2.0
// No secret in any part of the cluster view reaches a read-only client.
#include "daemon/duetd/reader_view.hpp"

#include "core/codec/ipc_codec.hpp"
#include "daemon/duetd/ipc_service.hpp"
#include "tests/catch.hpp"

namespace duet {
namespace {

ClusterView view_with_secrets() {
  ClusterView view;
  view.self = NodeId{1};
  view.node_name = "server1";
  ClusterConfig& config = view.effective;
  config.name = "tutorial";
  config.nodes = {{NodeId{1}, "server1", {}}, {NodeId{2}, "server4", {{"token", "canary"}}}};
  config.primitives = {{"db", {"ocf", "heartbeat", "mysql"}, {{"url", "mysql://root:canary@db"}}, {}, {}}};
  config.devices = {{"bmc", "fence_ipmilan", {{"passwd", "canary"}, {"pcmk_host_list", "server4"}}, {}, {}}};
  view.committed.config = config;
  view.committed.config.name = "before";
  view.committed.hash = std::string(64, 'a');
  view.committed.unconfirmed = Unconfirmed{{1, 1}, 60s, config};
  view.state.prepared = PreparedEntry{view.committed, NodeId{1}, 1, {}};
  view.state.devices["bmc"].seen[NodeId{1}].fingerprint = 42;
  view.overrides.emplace_back().command = "stonith update bmc passwd=-";
  view.overrides.back().body = std::vector<ConfigEdit>{CreateResource{config.primitives.front(), {}}};
  return view;
}

bool holds_canary(const Bytes& bytes) {
  return std::string{bytes.begin(), bytes.end()}.find("canary") != std::string::npos;
}

TEST_CASE("reader view: has no secret and no digest of one, and still says which device fences", "[duetd][V1]") {
  REQUIRE(holds_canary(encode(IpcReply{1, view_with_secrets()})));
  const Bytes sent = encode(IpcReply{1, reader_view(view_with_secrets())});
  CHECK_FALSE(holds_canary(sent));
  const auto reply = decode_ipc_reply(sent);
  if (!reply) FAIL(reply.error().what + ": " + reply.error().why);
  const auto& view = std::get<ClusterView>(reply->body);
  CHECK(view.committed.hash.empty());
  CHECK(view.state.devices.at("bmc").seen.at(NodeId{1}).fingerprint == 0);
  CHECK(view.effective.devices.at(0).parameters == Attributes{{"pcmk_host_list", "server4"}});
  CHECK(view.committed.unconfirmed->within == 60s);
  CHECK(view.overrides.at(0).command == "stonith update bmc passwd=-");
}

TEST_CASE("roles: a member of duet-read is a reader and no more", "[duetd][V4]") {
  constexpr uid_t duet = 900;
  constexpr gid_t admins = 901;
  constexpr gid_t readers = 902;
  CHECK(IpcService::role_of({1, 1000, 1000, {readers}}, duet, admins, readers) == Role::reader);
  CHECK(IpcService::role_of({1, 1000, 1000, {readers, admins}}, duet, admins, readers) == Role::admin);
  CHECK(IpcService::role_of({1, 1000, 1000, {}}, duet, admins, readers) == Role::none);
  CHECK(IpcService::role_of({1, 1000, 1000, {readers}}, duet, admins) == Role::none);
}

}  // namespace
TEST_CASE("reader view: a server's complaint is reduced to its place", "[duetd]") {
  ClusterView view;
  view.state.nodes[NodeId{1}].fitness.readiness = Readiness{1, {{"web", "at a.cfg:3", "a.cfg:3: got 'token'"}}};
  CHECK(reader_view(view).state.node(NodeId{1}).fitness.readiness->faults.at(0).fullest_text() == "at a.cfg:3");
}

}  // namespace duet
