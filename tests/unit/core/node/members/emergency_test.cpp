// SPDX-License-Identifier: Apache-2.0
// Words to one node while the other is in doubt: leave it alone, its configuration is the right one.
#include "core/replica/chain.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

std::size_t tries(const PairNode& node) {
  return static_cast<std::size_t>(std::count_if(node.fence_calls.begin(), node.fence_calls.end(),
                                                [](const std::string& call) { return call.starts_with("off"); }));
}

/// The other one commits something else at the place of our newest commit, as after a wrong word to both.
void fork(Pair& pair) {
  pair.meet();
  pair.tutorial();
  REQUIRE_FALSE(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "30s"}}}}).error);
  StoreImage before = pair.node(n4).disk;
  before.entries.pop_back();
  before.committed = before.entries.back().position;
  const ConfigChain chain{before, {}};
  pair.node(n4).disk.entries.back() = chain.next(chain.committed().config, another_change());
  pair.node(n4).disk.solo.epoch = 7;
  pair.lose(n4, LeaveReason::process_down);
  pair.restart(n4);
  pair.meet();
  REQUIRE(pair.state(n1).fork);
  REQUIRE(pair.state(n4).fork);
}

}  // namespace

TEST_CASE("emergency: a stop that is the first of several steps is refused while the peer is lost", "[node][S3b]") {
  Serving pair;
  const NodeId other = pair.other;
  pair.fence_works = false;
  pair.lose(pair.active);
  pair.advance(5s);
  AdminRequest request;
  request.body = std::vector<ConfigEdit>{UpdateResource{"hagroup", {}, {{"target-role", "Stopped"}}, {}}};
  const auto answer = [&] { return pair.node(other).answers.at(pair.ask(other, request)); };
  request.based_on = pair.node(other).core->committed().position;
  REQUIRE(answer().error);
  CHECK(answer().error->code == Errc::no_quorum);
  request.based_on.reset();
  CHECK_FALSE(answer().error);
}

TEST_CASE("emergency: the fencing levels of a lost node can be repaired", "[node][S3b]") {
  Serving pair;
  const NodeId active = pair.active;
  const NodeId other = pair.other;
  const FenceDevice sound = pair.node(other).core->view(pair.now, {}).effective.devices.at(0);
  FenceDevice broken = sound;
  broken.id = "broken";
  REQUIRE_FALSE(pair.edit(other, {CreateDevice{broken}, AddLevel{{active, 1, {"broken"}}}}).error);
  REQUIRE_FALSE(pair.edit(other, {UpdateResource{"broken", {}, {{"target-role", "Stopped"}}, {}}}).error);
  pair.lose(active);
  pair.advance(20s);
  REQUIRE(tries(pair.node(other)) == 0);
  const ConfigEdit repair = GENERATE_COPY(ConfigEdit{AddLevel{{active, 2, {sound.id}}}}, ConfigEdit{DeleteLevels{}});
  REQUIRE_FALSE(pair.edit(other, {repair}).error);
  pair.advance(70s);
  CHECK(pair.runs_on("VIP") == other);
  CHECK(pair.node(other).disk.overrides.empty());
}

TEST_CASE("emergency: a fencing that cannot succeed is given up by an administrator's word, and taken up by one",
          "[node][S3b]") {
  Serving pair;
  const NodeId active = pair.active;
  const NodeId other = pair.other;
  CHECK(pair.act(other, StopFencing{active, {}}).error);  // nobody is fencing it
  pair.fence_works = false;
  pair.lose(active);
  pair.advance(20s);
  REQUIRE(tries(pair.node(other)) > 1);
  REQUIRE_FALSE(pair.act(other, StopFencing{active, {}}).error);
  CHECK(pair.act(other, StopFencing{active, {}}).error->code == Errc::unchanged);
  const auto before = tries(pair.node(other));
  pair.fence_works = true;
  pair.advance(300s, 500ms);
  CHECK(tries(pair.node(other)) == before);
  CHECK_FALSE(pair.node(other).running["VIP"]);
  const auto said = [&] {
    const auto warnings = warning_texts(pair.node(other).core->view(pair.now, {}));
    return std::any_of(warnings.begin(), warnings.end(),
                       [](const std::string& text) { return text.find("duet stonith fence") != std::string::npos; });
  };
  CHECK(said());
  SECTION("also over a restart of duetd") {
    pair.restart(other);
    pair.alone(other);
    pair.advance(200s, 500ms);
    CHECK(tries(pair.node(other)) == before);
    CHECK(said());
  }
  SECTION("until somebody asks for it") {
    AdminRequest request;
    request.body = ClusterAction{FenceNode{active, FenceAction::reboot}};
    static_cast<void>(pair.ask(other, request));
    pair.advance(5s);
    CHECK(pair.runs_on("VIP") == other);
    CHECK_FALSE(said());
  }
  SECTION("until the node is back") {
    pair.boot(active, "back");
    pair.meet();
    pair.advance(2s);
    CHECK(pair.runs_on("VIP"));
    CHECK_FALSE(said());
    CHECK(pair.node(other).disk.overrides.empty());
  }
}

TEST_CASE("emergency: the fencing of a node that is in the cluster is not given up by a word, but in maintenance",
          "[node][S3b]") {
  Serving pair;
  const NodeId active = pair.active;
  const NodeId other = pair.other;
  pair.fence_works = false;
  pair.node(active).next_exit["VIP stop"] = 1;
  UpdateResource disable;
  disable.id = "VIP";
  disable.meta = {{"target-role", "Stopped"}};
  REQUIRE_FALSE(pair.edit(n1, {disable}).error);
  pair.advance(20s);
  REQUIRE(tries(pair.node(other)) > 1);
  const AdminReply reply = pair.act(other, StopFencing{active, {}});
  REQUIRE(reply.error);
  CHECK(reply.error->why.find("VIP") != std::string::npos);
  CHECK(reply.error->fix == "duet property set maintenance-mode=true");
  REQUIRE_FALSE(pair.edit(other, {SetAttributes{AttributeScope::properties, {{"maintenance-mode", "true"}}}}).error);
  pair.fence_works = true;
  pair.advance(200s, 500ms);
  CHECK(pair.powered_off.empty());
}

TEST_CASE("emergency: a fork ends when one node gives up its branch, nothing is restarted", "[node][S3d]") {
  Pair pair;
  CHECK(pair.act(n1, GiveUpBranch{}).error);
  fork(pair);
  const auto active = pair.runs_on("VIP");
  REQUIRE(active);
  const auto starts = [&](NodeId node) {
    const auto& done = pair.node(node).operations;
    return std::count(done.begin(), done.end(), "start VIP") + std::count(done.begin(), done.end(), "stop VIP");
  };
  const auto before = starts(n1) + starts(n4);
  REQUIRE_FALSE(pair.act(n4, GiveUpBranch{}).error);
  REQUIRE(pair.node(n4).stopped);
  CHECK_FALSE(pair.node(n4).stopped->empty());  // its unit starts it again
  pair.lose(n4, LeaveReason::process_down);
  pair.restart(n4);
  pair.meet();
  pair.advance(2s);
  CHECK_FALSE(pair.state(n1).fork);
  CHECK_FALSE(pair.node(n1).disk.fork);
  CHECK_FALSE(pair.node(n4).disk.fork);
  CHECK(pair.state(n1).joined().size() == 2);
  CHECK(pair.node(n4).core->committed().hash == pair.node(n1).core->committed().hash);
  CHECK(pair.node(n1).core->committed().config.properties.at("stonith-timeout") == "30s");
  CHECK(starts(n1) + starts(n4) == before);
  CHECK_FALSE(pair.edit(n4, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "40s"}}}}).error);
}

TEST_CASE("emergency: two nodes that give up their branches at the same moment keep one of them", "[node][S3d]") {
  Pair pair;
  fork(pair);
  const std::string first = pair.node(n1).core->committed().hash;
  const std::string second = pair.node(n4).core->committed().hash;
  REQUIRE_FALSE(pair.act(n1, GiveUpBranch{}).error);
  REQUIRE_FALSE(pair.act(n4, GiveUpBranch{}).error);
  pair.lose(n4, LeaveReason::process_down);
  pair.restart(n4);
  pair.restart(n1);
  SECTION("alone, a node that has given up its own does nothing, until it is told that there is no other") {
    pair.alone(n1);
    pair.advance(200s, 500ms);
    CHECK(pair.powered_off.empty());
    CHECK(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "40s"}}}}).error);
    REQUIRE_FALSE(pair.act(n1, ConfirmFenced{n4}).error);
    CHECK(pair.node(n1).core->committed().hash == first);
    CHECK_FALSE(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "40s"}}}}).error);
  }
  SECTION("beside a damaged store the one that exists is kept") {
    pair.node(n1).disk = StoreImage{};
    pair.node(n1).disk.damaged = "row 1 of entries is damaged";
    pair.restart(n1);
    pair.meet();
    pair.advance(2s);
    CHECK(pair.node(n1).core->committed().hash == second);
    CHECK(pair.node(n4).core->committed().hash == second);
  }
  SECTION("together they go on with the same one") {
    pair.meet();
    pair.advance(2s);
    CHECK(pair.state(n1).joined().size() == 2);
    CHECK(pair.node(n1).core->committed().hash == first);
    CHECK(pair.node(n4).core->committed().hash == first);
    CHECK(first != second);
    CHECK(pair.node(n1).disk.overrides.empty());
    CHECK(pair.node(n4).disk.overrides.empty());
    CHECK_FALSE(pair.edit(n4, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "40s"}}}}).error);
  }
}

TEST_CASE("emergency: nobody gives up his branch while there is nobody to take one from", "[node][S3d]") {
  Pair pair;
  fork(pair);
  pair.lose(n1, LeaveReason::process_down);
  const AdminReply reply = pair.act(n4, GiveUpBranch{});
  REQUIRE(reply.error);
  CHECK(reply.error->fix == "on server1: systemctl start duetd");
}

TEST_CASE("emergency: who has not heard what the other one has gives up nothing", "[node][S3d]") {
  Pair pair;
  fork(pair);
  REQUIRE_FALSE(pair.act(n4, GiveUpBranch{}).error);
  pair.lose(n4, LeaveReason::process_down);
  pair.restart(n4);
  pair.wire_cut = true;  // its hello is on the way
  pair.meet();
  REQUIRE(pair.act(n1, GiveUpBranch{}).error);
  CHECK_FALSE(pair.node(n1).stopped);
}

TEST_CASE("emergency: a fork ends with the word that the other node is down", "[node][S3d][L14]") {
  Pair pair;
  fork(pair);
  pair.lose(n1);
  pair.advance(200s, 500ms);
  REQUIRE(pair.state(n4).fork);
  CHECK(tries(pair.node(n4)) == 0);  // it may start nothing, and the other one may serve
  pair.node(n1).running.clear();
  const bool fenced = GENERATE(false, true);  // known to be down already, or not
  if (fenced) {
    AdminRequest request;
    request.body = ClusterAction{FenceNode{n1, FenceAction::reboot}};
    static_cast<void>(pair.ask(n4, request));
    pair.advance(5s);
    CHECK(pair.powered_off.contains(n1));
    CHECK_FALSE(pair.runs_on("VIP"));
  }
  REQUIRE_FALSE(pair.act(n4, ConfirmFenced{n1}).error);
  pair.advance(2s);
  CHECK_FALSE(pair.state(n4).fork);
  CHECK(pair.runs_on("VIP") == n4);
  CHECK_FALSE(pair.edit(n4, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "40s"}}}}).error);
}

TEST_CASE("emergency: a duetd that starts alone knows of the fork, and of its end", "[node][S3d]") {
  Pair pair;
  fork(pair);
  const NodeId self = GENERATE(n1, n4);
  const NodeId other = self == n1 ? n4 : n1;
  pair.lose(other);
  pair.restart(self);
  pair.alone(self);
  pair.advance(200s, 500ms);
  CHECK(pair.state(self).fork);
  CHECK(pair.powered_off.empty());
  pair.node(other).running.clear();
  pair.node(self).disk_slow = true;
  AdminRequest confirm;
  confirm.body = ClusterAction{ConfirmFenced{other}};
  const auto client = pair.ask(self, confirm);
  pair.flush_disk(self);  // this one write, nothing after it
  pair.run();
  REQUIRE_FALSE(pair.node(self).answers.at(client).error);
  pair.node(self).disk_slow = false;
  pair.restart(self);
  pair.alone(self);
  pair.advance(2s);
  CHECK(pair.runs_on("VIP") == self);
}

TEST_CASE("emergency: a word that is overtaken by the other node's return leaves the fork on the disk", "[node][S3d]") {
  Pair pair;
  fork(pair);
  pair.lose(n1);
  pair.node(n4).disk_slow = true;
  AdminRequest confirm;
  confirm.body = ClusterAction{ConfirmFenced{n1}};
  const auto client = pair.ask(n4, confirm);
  pair.boot(n1, "next boot");
  pair.meet();
  pair.node(n4).disk_slow = false;
  pair.flush_disk(n4);
  pair.run();
  REQUIRE(pair.node(n4).answers.at(client).error);
  CHECK(pair.node(n4).disk.fork);
}

TEST_CASE("emergency: what was owed to the disk before does not delete the mark of a given-up branch", "[node][S3d]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  pair.fence_works = false;
  pair.alone(n1);
  REQUIRE_FALSE(pair.act(n1, ConfirmFenced{n4}).error);
  REQUIRE_FALSE(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "30s"}}}}).error);
  pair.alone(n4);
  REQUIRE_FALSE(pair.edit(n4, {SetNodeAttributes{{n4}, {{"standby", "on"}}}}).error);
  REQUIRE(pair.node(n4).disk.overrides.size() == 1);
  // The disk becomes slow while that becomes a commit: the note that it is one waits behind the commit.
  pair.node(n4).disk_slow = true;
  AdminRequest confirm;
  confirm.body = ClusterAction{ConfirmFenced{n1}};
  static_cast<void>(pair.ask(n4, confirm));
  const auto written = [&] {
    pair.flush_disk(n4);
    pair.run();
  };
  while (pair.node(n4).core->view(pair.now, {}).overrides.size() == 1) written();
  pair.boot(n1, "boot of the other branch");
  pair.meet();
  REQUIRE(pair.state(n4).fork);
  AdminRequest adopt;
  adopt.body = ClusterAction{GiveUpBranch{}};
  const auto client = pair.ask(n4, adopt);
  while (!pair.node(n4).stopped) written();
  written();
  CHECK_FALSE(pair.node(n4).answers.at(client).error);
  CHECK(pair.node(n4).disk.overrides.size() == 1);
  pair.node(n4).disk_slow = false;
  pair.lose(n4, LeaveReason::process_down);
  pair.restart(n4);
  pair.meet();
  CHECK_FALSE(pair.state(n4).fork);
  CHECK(pair.node(n4).core->committed().hash == pair.node(n1).core->committed().hash);
}

TEST_CASE("emergency: the coordinator does not start on a node what that one has put into maintenance meanwhile",
          "[node][S9][S11]") {
  Serving pair;
  REQUIRE_FALSE(pair.act(n1, MoveResource{"hagroup", n4}).error);
  pair.advance(1s);
  REQUIRE_FALSE(
      pair.edit(n1, {SetAttributes{AttributeScope::resource_defaults, {{"resource-stickiness", "100"}}}}).error);
  pair.step(n4, StreamClosed{});
  pair.lose(n4, LeaveReason::process_down);
  PairNode& node = pair.node(n4);
  node.up = true;
  REQUIRE_FALSE(pair.edit(n4, {SetNodeAttributes{{n4}, {{"maintenance", "true"}}}}).error);
  node.running["haproxy"] = false;
  pair.step(n4, StreamOpened{});
  pair.meet();
  REQUIRE(node.core->view(pair.now, {}).overrides.empty());
  CHECK_FALSE(node.running["haproxy"]);
}

TEST_CASE("emergency: a maintenance that ends while the other node is lost is followed by probes", "[node][S11]") {
  Serving pair;
  pair.fence_works = false;
  pair.lose(n4);
  REQUIRE_FALSE(pair.edit(n1, {SetNodeAttributes{{n1}, {{"maintenance", "true"}}}}).error);
  const std::vector<ConfigEdit> end{SetNodeAttributes{{n1}, {{"maintenance", ""}}}};
  SECTION("alone") {
    pair.node(n1).operations.clear();
    REQUIRE_FALSE(pair.edit(n1, end).error);
    CHECK(std::ranges::count(pair.node(n1).operations, "probe VIP") == 1);
  }
  SECTION("beside a joiner it has to wait") {
    pair.boot(n4, "boot4-again");
    pair.node(n4).hanging.insert("VIP probe");
    pair.meet();
    CHECK(pair.edit(n1, end).error);
  }
}

TEST_CASE("emergency: what may have been moved to the lost node in a maintenance is not started in place after it",
          "[node][S1][S11]") {
  Serving pair;
  const NodeId here = pair.active;
  const auto maintenance = [&](const std::string& value) {
    REQUIRE_FALSE(pair.edit(here, {SetNodeAttributes{{here}, {{"maintenance", value}}}}).error);
  };
  const bool began_before_the_loss = GENERATE(true, false);
  pair.fence_works = false;
  if (began_before_the_loss) maintenance("true");
  pair.lose(pair.other);
  if (!began_before_the_loss) maintenance("true");
  pair.node(here).running["haproxy"] = false;
  maintenance("");
  pair.advance(15s);
  CHECK_FALSE(pair.node(here).running["haproxy"]);
  CHECK(pair.node(here).running["VIP"]);
  pair.fence_works = true;
  pair.advance(120s, 500ms);
  CHECK(pair.node(here).running["haproxy"]);
}
