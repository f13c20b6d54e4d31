// SPDX-License-Identifier: Apache-2.0
// Administrators: confirm, fence, move, cleanup, dry run.
#include "pair.hpp"
#include "tests/catch.hpp"

using namespace duet;
using namespace duet::test;

TEST_CASE("requests: confirm is the administrator's evidence and is refused while the node speaks", "[node][S1]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  CHECK(pair.act(other, ConfirmFenced{active}).error);
  pair.fence_works = false;
  pair.lose(active);
  pair.node(active).running.clear();
  pair.advance(20s);
  CHECK_FALSE(pair.runs_on("VIP"));
  CHECK_FALSE(pair.act(other, ConfirmFenced{active}).error);
  pair.advance(1s);
  CHECK(pair.runs_on("VIP") == other);
}

TEST_CASE("requests: fencing a healthy node on request answers when it is verified off", "[node][S4]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  AdminRequest request;
  request.body = ClusterAction{FenceNode{active, FenceAction::reboot}};
  const auto client = pair.ask(other, request);
  pair.advance(2s);
  REQUIRE(pair.node(other).answers.contains(client));
  CHECK_FALSE(pair.node(other).answers[client].error);
  CHECK(pair.runs_on("VIP") == other);
}

TEST_CASE("requests: an order to fence a node outlasts the loss of that node", "[node][S4]") {
  Serving pair;
  pair.wire_cut = true;
  const auto client = pair.ask(pair.other, {.body = ClusterAction{FenceNode{pair.active, FenceAction::off}}});
  pair.wire_cut = false;
  pair.lose(pair.active);
  pair.advance(20s);
  REQUIRE(pair.node(pair.other).answers.contains(client));
  CHECK_FALSE(pair.node(pair.other).answers[client].error);
  CHECK(pair.runs_on("VIP") == pair.other);
  const auto powers_on = [](const std::string& call) { return call.starts_with("on "); };
  CHECK(std::ranges::none_of(pair.node(pair.other).fence_calls, powers_on));
}

TEST_CASE("requests: a move happens once and leaves no constraint", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  const NodeId other = *pair.runs_on("VIP") == n1 ? n4 : n1;
  CHECK_FALSE(pair.act(n1, MoveResource{"hagroup", other}).error);
  pair.advance(2s);
  CHECK(pair.runs_on("VIP") == other);
  CHECK(pair.runs_on("haproxy") == other);
  CHECK(pair.node(n1).core->committed().config.locations.empty());
}

TEST_CASE("requests: nothing is moved to where it cannot run: it would go there when that ends", "[node]") {
  Serving pair;
  const std::string name = pair.node(n1).core->committed().config.node_name(pair.other);
  std::string fix;
  SECTION("standby") {
    REQUIRE_FALSE(pair.edit(n1, {SetNodeAttributes{{pair.other}, {{"standby", "on"}}}}).error);
    fix = "duet node unstandby " + name;
  }
  SECTION("a ban of one member") {
    const LocationConstraint ban{"cli-ban-haproxy", "haproxy", pair.other, Score::minus_infinity(), {}};
    REQUIRE_FALSE(pair.edit(n1, {AddLocation{ban}}).error);
    fix = "duet resource clear haproxy " + name;
  }
  SECTION("a node that is down") {
    pair.lose(pair.other);
    pair.node(pair.other).running.clear();
    pair.advance(20s);
    fix = "duet why VIP";
  }
  const AdminReply reply = pair.act(pair.active, MoveResource{"hagroup", pair.other});
  REQUIRE(reply.error);
  CHECK(reply.error->fix == fix);
}

TEST_CASE("requests: a move outlasts a restart of duetd on its target, but not a reboot", "[node]") {
  Serving pair;
  REQUIRE_FALSE(
      pair.edit(n1, {SetAttributes{AttributeScope::resource_defaults, {{"resource-stickiness", "100"}}}}).error);
  const bool reboots = GENERATE(false, true);
  pair.node(pair.active).hanging.insert("haproxy stop");
  REQUIRE_FALSE(pair.act(n1, MoveResource{"hagroup", pair.other}).error);
  pair.advance(1s);
  pair.lose(pair.other, LeaveReason::process_down);
  reboots ? pair.boot(pair.other, "back") : pair.restart(pair.other);
  pair.meet();
  pair.node(pair.active).hanging.clear();
  pair.let_go(pair.active);
  pair.advance(10s);
  for (const char* id : {"VIP", "haproxy"}) {
    CHECK(pair.runs_on(id) == (reboots ? pair.active : pair.other));
    CHECK_FALSE(pair.state(n1).resources.at(id).preferred);
  }
}

TEST_CASE("requests: a move whose target is lost on the way is over", "[node]") {
  Serving pair;
  pair.node(pair.other).hanging.insert("VIP start");
  REQUIRE_FALSE(pair.act(n1, MoveResource{"hagroup", pair.other}).error);
  pair.advance(1s);
  pair.lose(pair.other);
  pair.node(pair.other).running.clear();
  pair.node(pair.other).hanging.clear();
  pair.advance(20s);
  REQUIRE(pair.runs_on("VIP") == pair.active);
  pair.boot(pair.other, "back");
  pair.meet();
  pair.advance(10s);
  CHECK(pair.runs_on("VIP") == pair.active);
}

TEST_CASE("requests: a dry run tells what would happen and changes nothing", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  const auto before = pair.node(n1).core->committed().position;
  AdminRequest request;
  request.dry_run = true;
  request.body = std::vector<ConfigEdit>{SetNodeAttributes{{*pair.runs_on("VIP")}, {{"standby", "on"}}}};
  const auto client = pair.ask(n1, request);
  REQUIRE(pair.node(n1).answers.contains(client));
  CHECK_FALSE(pair.node(n1).answers[client].error);
  CHECK_FALSE(pair.node(n1).answers[client].emergency);
  CHECK(pair.node(n1).core->committed().position == before);
}

TEST_CASE("requests: a dry run meets the refusals of the real change", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  const auto dry_run = [&](ConfigEdit edit) {
    AdminRequest request;
    request.dry_run = true;
    request.body = std::vector<ConfigEdit>{std::move(edit)};
    const auto client = pair.ask(n1, request);
    REQUIRE(pair.node(n1).answers.contains(client));
    return pair.node(n1).answers[client];
  };
  const AdminReply running = dry_run(DeleteObjects{{"VIP"}, false});
  REQUIRE(running.error);
  CHECK(running.error->what.starts_with("'VIP' may be running"));

  pair.fence_works = false;
  pair.alone(n4);
  pair.alone(n1);
  const AdminReply alone = dry_run(UpdateResource{"VIP", {}, {{"priority", "7"}}, {}});
  REQUIRE(alone.error);
  CHECK(alone.error->code == Errc::no_quorum);
  const AdminReply emergency = dry_run(UpdateResource{"VIP", {}, {{"target-role", "Stopped"}}, {}});
  CHECK_FALSE(emergency.error);
  CHECK(emergency.emergency);
  CHECK(pair.node(n1).disk.overrides.empty());
}

TEST_CASE("requests: a mistake is refused with its reason and changes nothing", "[node][S21]") {
  Pair pair;
  pair.meet();
  const AdminReply reply = pair.edit(n1, {DeleteObjects{{"nothing"}, false}});
  REQUIRE(reply.error);
  CHECK(reply.error->code == Errc::not_found);
}

TEST_CASE("requests: an administrator's word counts when it is on disk, and he is told when it could not be stored",
          "[node][S20][S21]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.fence_works = false;
  pair.lose(active);
  pair.node(active).running.clear();
  pair.advance(20s);
  pair.node(other).disk_fails = true;
  const AdminReply refused = pair.act(other, ConfirmFenced{active});
  REQUIRE(refused.error);
  CHECK(refused.error->code == Errc::storage);
  pair.advance(1s);
  CHECK_FALSE(pair.runs_on("VIP"));
  pair.node(other).disk_fails = false;
  CHECK_FALSE(pair.act(other, ConfirmFenced{active}).error);
  pair.advance(1s);
  CHECK(pair.runs_on("VIP") == other);
}

TEST_CASE("requests: a change that was on its way when the other node was lost has an unknown result", "[node][S21]") {
  Pair pair;
  pair.meet();
  AdminRequest request;
  request.body = std::vector<ConfigEdit>{SetAttributes{AttributeScope::properties, {{"stonith-timeout", "31s"}}}};
  pair.wire_cut = true;
  const auto client = pair.ask(n1, request);
  REQUIRE_FALSE(pair.node(n1).answers.contains(client));
  pair.wire_cut = false;
  pair.lose(n4);
  REQUIRE(pair.node(n1).answers.contains(client));
  REQUIRE(pair.node(n1).answers[client].error);
  CHECK(pair.node(n1).answers[client].error->code == Errc::unknown_result);
}

TEST_CASE("requests: after half a minute it is told whether a change was sent, for then it may still come",
          "[node][L8]") {
  Pair pair;
  pair.meet();
  pair.node(n4).disk_slow = true;
  AdminRequest request;
  request.body = std::vector<ConfigEdit>{SetAttributes{AttributeScope::properties, {{"stonith-timeout", "31s"}}}};
  const auto sent = pair.ask(n1, request);
  request.body = std::vector<ConfigEdit>{SetAttributes{AttributeScope::properties, {{"stonith-timeout", "32s"}}}};
  const auto behind = pair.ask(n1, request);
  auto& answers = pair.node(n1).answers;
  pair.advance(29s);
  CHECK(answers.empty());
  pair.advance(2s);
  REQUIRE(answers[sent].error);
  CHECK(answers[sent].error->code == Errc::unknown_result);
  REQUIRE(answers[behind].error);
  CHECK(answers[behind].error->code == Errc::timeout);
  pair.flush_disk(n4);
  pair.advance(1s);
  for (const NodeId node : {n1, n4}) {
    CHECK(pair.node(node).core->committed().config.properties.at("stonith-timeout") == "31s");
  }
}

TEST_CASE("requests: a fencing that failed is over for who asked for it: a node that is well is not shot later",
          "[node][S4]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  pair.fence_works = false;
  AdminRequest request;
  request.body = ClusterAction{FenceNode{n4, FenceAction::off}};
  const auto client = pair.ask(n1, request);
  pair.advance(5s);
  REQUIRE(pair.node(n1).answers.contains(client));
  CHECK(pair.node(n1).answers[client].error);
  pair.fence_works = true;
  pair.advance(120s, 1s);
  CHECK(pair.powered_off.empty());
}

TEST_CASE("requests: a move to where the resource runs already leaves no wish behind", "[node]") {
  Serving pair;
  REQUIRE_FALSE(pair.act(n1, MoveResource{"VIP", pair.active}).error);
  pair.lose(pair.active);
  pair.advance(20s);
  REQUIRE(pair.runs_on("VIP") == pair.other);
  pair.boot(pair.active, "back");
  pair.meet();
  pair.advance(5s);
  CHECK(pair.runs_on("VIP") == pair.other);
}

TEST_CASE("requests: a change that an earlier boot asked for answers nobody of this one", "[node][S21]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  pair.fence_works = false;
  pair.node(n4).disk_slow = true;
  AdminRequest change;
  change.body = std::vector<ConfigEdit>{SetAttributes{AttributeScope::properties, {{"stonith-timeout", "31s"}}}};
  pair.ask(n1, change);  // the second one of this boot; prepared on n1, not yet on n4
  pair.lose(n1);
  pair.node(n4).disk_slow = false;
  pair.flush_disk(n4);
  pair.boot(n1, "again");
  pair.node(n1).hanging.insert("VIP probe");
  pair.meet();
  REQUIRE(pair.state(n1).prepared);
  pair.fence_works = pair.fence_is_slow = true;
  REQUIRE_FALSE(pair.act(n1, CleanupResource{}).error);
  AdminRequest fence;
  fence.body = ClusterAction{FenceNode{n4, FenceAction::off}};
  const auto client = pair.ask(n1, fence);
  pair.node(n1).hanging.clear();
  pair.let_go(n1);
  pair.advance(1s);
  REQUIRE_FALSE(pair.state(n1).prepared);  // committed, while n4 still lives
  CHECK_FALSE(pair.node(n1).answers.contains(client));
}

TEST_CASE("requests: the claim of a leave holds up the other node's, until it expires or its node leaves", "[node]") {
  Serving pair;
  REQUIRE_FALSE(pair.act(n1, ClaimLeave{n1}).error);
  for (const NodeId asker : {n1, n4}) {
    CHECK(pair.act(asker, ClaimLeave{n4}).error.value_or(Error{}).code == Errc::busy);
    CHECK_FALSE(pair.act(asker, ClaimLeave{n1}).error);
  }
  if (GENERATE(false, true)) {
    pair.advance(ClaimLeave::lease);
  } else {
    pair.step(n1, StopWanted{});
    pair.advance(1s);
  }
  CHECK_FALSE(pair.act(n4, ClaimLeave{n4}).error);
}
