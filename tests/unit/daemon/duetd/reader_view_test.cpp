// SPDX-License-Identifier: Apache-2.0
// No secret in any part of the cluster view reaches a read-only client.
#include "daemon/duetd/reader_view.hpp"

#include "core/codec/ipc_codec.hpp"
#include "core/message/sentences.hpp"
#include "core/model/reports/finding_codes.hpp"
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
  return std::string{bytes.begin(), bytes.end()}.contains("canary");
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

TEST_CASE("reader view: has no typed value and no output of a program, but says what failed", "[duetd][SEC-SECRET]") {
  ClusterView view = view_with_secrets();
  const Attributes typed{{"description", "canary"}, {"check-url", "http://h/canary"}, {"target-role", "Stopped"}};
  ClusterConfig& config = view.effective;
  config.primitives.at(0).meta = config.resource_defaults = config.properties = config.nodes.at(0).attributes = typed;
  config.devices.at(0).parameters["ssh_options"] = "canary";
  view.committed.command = view.overrides.at(0).command = "resource update db options=password=canary";
  const OpOutcome failure{.exit_code = 6, .reason = "no login with canary"};
  ResourceOnNode& db = view.state.resources["db"].on[NodeId{1}];
  db.failures = {{Action::start, 0s, 1, failure}};
  db.unavailable = failure;
  Fitness& fitness = view.state.nodes[NodeId{1}].fitness;
  fitness.impairments = {{Ability::store, "/var/lib/duet is full"}, {Ability::unfence, "bmc: canary"}};
  fitness.checks = std::vector<ServiceNote>{{"db", "check of http://h/canary failed: HTTP status 500"}};
  fitness.readiness = Readiness{1, {{"db", "canary"}}, {}, {}, {{"db", "canary"}}};
  view.state.devices["bmc"].seen[NodeId{1}].detail = "canary";
  view.devices = {{"bmc", NodeId{1}, true, false, "canary"}};
  view.fencing = {{NodeId{2}, CauseKind::lost, "retry", 1, "canary"}};
  view.warnings = {{.code = Code::alert_failing, .text = "alerts on server1: exit status 1: canary"}};
  const ClusterView shown = reader_view(view);
  CHECK_FALSE(holds_canary(encode(IpcReply{1, shown})));
  CHECK(shown.committed.command == "resource update db options=<hidden>");
  CHECK(shown.effective.primitives.at(0).meta ==
        Attributes{{"check-url", "http://h/<hidden>"}, {"target-role", "Stopped"}});
  CHECK(shown.state.find("db", NodeId{1})->failures.at(0).last ==
        OpOutcome{.exit_code = 6, .reason = std::string{hidden_as_unattributed}});
  CHECK(shown.state.node(NodeId{1}).fitness.impairments.at(0) == fitness.impairments.at(0));
  CHECK(without_parameters(view).state.find("db", NodeId{1})->failures == db.failures);
}

TEST_CASE("reader view: a peer's sentence loses its quotations, and no word besides", "[duetd][SEC-SECRET]") {
  const Sentence reason = worded("words in no list: {}; and m\u00F6re", quotation("c\u00E4nary"));
  ClusterView view = view_with_secrets();
  const OpOutcome failure{.exit_code = 1, .reason = reason};
  ResourceOnNode& db = view.state.resources["db"].on[NodeId{2}];
  db.failures = {{Action::start, 0s, 1, failure}};
  db.pending = PendingOp{{1, 1, NodeId{1}}, Action::stop, reason};
  Fitness& fitness = view.state.nodes[NodeId{2}].fitness;
  fitness.impairments = {{Ability::unfence, reason}};
  fitness.readiness = Readiness{1, {{"db", reason}}};
  view.state.devices["bmc"].seen[NodeId{2}].detail = reason;
  const auto sent = decode_ipc_reply(encode(IpcReply{1, view}));  // the state has the same codec as in a snapshot
  if (!sent) FAIL(sent.error().what + ": " + sent.error().why);
  ClusterView shown = reader_view(std::get<ClusterView>(sent->body));
  std::vector<std::string> texts;
  for_each_sentence(shown, [&](const Sentence& text) {
    if (!text.empty()) texts.push_back(text);
  });
  CHECK(texts == std::vector(5, formatted("words in no list: {}; and m\u00F6re", hidden_from_readers)));
}

TEST_CASE("reader events: those of any release lose their quotations", "[duetd][SEC-SECRET]") {
  const MoveRecord move{1, "db", NodeId{1}, "a", "b", {MoveCause::failure, "db: start failed with 1: \"canary\""}};
  std::vector<ClusterEvent> events{{.subject = "db", .text = "start failed: error (canary)"}};  // without facts
  for (const EventFacts& facts : std::vector<EventFacts>{
           {.action = EventAction::commit, .detail = "resource update db a=canary", .commit = 3},
           {.action = EventAction::fence, .result = EventResult::failed, .detail = "canary"},
           {.action = EventAction::reboot, .result = EventResult::failed, .detail = "reboot of a failed: canary"},
           {.action = EventAction::move, .move = move}}) {
    events.push_back({.text = event_text(facts), .reason = "canary", .facts = facts});
  }
  const std::vector<ClusterEvent> shown = reader_events(events, {});
  CHECK_FALSE(holds_canary(encode(IpcReply{1, EventsReply{shown}})));
  CHECK(shown.at(0).text == "start failed: error (" + std::string{hidden_from_readers} + ")");
  CHECK(shown.at(1).text == "commit 3: resource update db a=<hidden>");
  CHECK_THAT(shown.at(3).text, Catch::StartsWith("reboot of a failed: <hidden"));
  CHECK_THAT(shown.at(4).text, Catch::StartsWith("moved from a to b: db: start failed with 1: "));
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
  const std::string place = "its configuration fails the test at /a.cfg:3";
  ClusterView view;
  view.state.nodes[NodeId{1}].fitness.readiness = Readiness{1, {{"web", place, "/a.cfg:3: got 'token'"}}};
  CHECK(reader_view(view).state.node(NodeId{1}).fitness.readiness->faults.at(0).fullest_text() == place);
}

}  // namespace duet
