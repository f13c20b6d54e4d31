// SPDX-License-Identifier: Apache-2.0
// Commits: acknowledged only when both have it on disk; what is possible while the peer is lost (S3).
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

AdminRequest edit_request(std::vector<ConfigEdit> edits) {
  AdminRequest result;
  result.body = std::move(edits);
  return result;
}

}  // namespace

TEST_CASE("commits: the answer comes after the other node's disk, not before", "[node][S3][M09]") {
  Pair pair;
  pair.meet();
  pair.node(n4).disk_slow = true;
  const auto client = pair.ask(n1, edit_request(timeout_edit("30s")));
  CHECK_FALSE(pair.node(n1).answers.contains(client));
  pair.flush_disk(n4);
  pair.run();
  REQUIRE(pair.node(n1).answers.contains(client));
  CHECK_FALSE(pair.node(n1).answers[client].error);
  pair.flush_disk(n4);
  pair.run();
  CHECK(pair.node(n4).core->committed().hash == pair.node(n1).core->committed().hash);
}

TEST_CASE("commits: a disk that is full on either node means that nothing was changed", "[node][S3][F44]") {
  Pair pair;
  pair.meet();
  const auto before = pair.node(n1).core->committed().position;
  pair.node(n4).disk_fails = true;
  const AdminReply reply = pair.edit(n1, timeout_edit("30s"));
  REQUIRE(reply.error);
  CHECK(reply.error->code == Errc::storage);
  CHECK(pair.node(n1).core->committed().position == before);
  pair.node(n4).disk_fails = false;
  CHECK_FALSE(pair.edit(n1, timeout_edit("30s")).error);
}

TEST_CASE("commits: changes from both nodes at once both come through, one after the other", "[node][S21]") {
  Pair pair;
  pair.meet();
  pair.node(n1).disk_slow = true;
  const auto first = pair.ask(n1, edit_request(timeout_edit("30s")));
  const auto second =
      pair.ask(n4, edit_request({SetAttributes{AttributeScope::properties, {{"no-quorum-policy", "stop"}}}}));
  pair.node(n1).disk_slow = false;
  pair.flush_disk(n1);
  pair.run();
  CHECK(pair.node(n1).answers.contains(first));
  CHECK(pair.node(n4).answers.contains(second));
  CHECK(pair.node(n1).core->committed().position.index == 3);
}

TEST_CASE("commits: of two changes that cross on the wire the later one is proposed again", "[node][S21]") {
  Pair pair;
  pair.meet();
  pair.step(n1, AdminAsked{101, edit_request(timeout_edit("30s"))});
  pair.step(n4,
            AdminAsked{104, edit_request({SetAttributes{AttributeScope::properties, {{"no-quorum-policy", "stop"}}}})});
  pair.run();
  REQUIRE(pair.node(n1).answers.contains(101));
  REQUIRE(pair.node(n4).answers.contains(104));
  CHECK_FALSE(pair.node(n1).answers[101].error);
  CHECK_FALSE(pair.node(n4).answers[104].error);
  const ClusterConfig& config = pair.node(n1).core->committed().config;
  CHECK(config.properties.at("stonith-timeout") == "30s");
  CHECK(config.properties.at("no-quorum-policy") == "stop");
}

TEST_CASE("commits: a request is not judged by a configuration that a prepared one may have replaced", "[node][S21]") {
  Pair pair;
  pair.meet();
  REQUIRE_FALSE(pair.edit(n1, timeout_edit("30s")).error);
  std::vector<ConfigEdit> first = timeout_edit("40s");
  std::vector<ConfigEdit> second = timeout_edit("30s");
  SECTION("it would be unchanged") {}
  SECTION("it would be a mistake") {
    first = {CreateResource{primitive("web"), {}}};
    second = {UpdateResource{"web", {}, {{"target-role", "Stopped"}}, {}}};
  }
  pair.node(n4).disk_slow = true;
  pair.ask(n4, edit_request(first));
  const auto client = pair.ask(n1, edit_request(second));
  CHECK_FALSE(pair.node(n1).answers.contains(client));
  pair.node(n4).disk_slow = false;
  pair.flush_disk(n4);
  pair.run();
  REQUIRE(pair.node(n1).answers.contains(client));
  CHECK_FALSE(pair.node(n1).answers[client].error);
  const AdminReply again = pair.edit(n4, second);
  REQUIRE(again.error);
  CHECK(again.error->code == Errc::unchanged);
  CHECK(again.position == pair.node(n1).answers[client].position);
}

TEST_CASE("commits: a node that was away does not call anything unchanged by what it remembers", "[node][S21]") {
  Serving pair;
  const auto role = [](const std::string& value) {
    return std::vector<ConfigEdit>{UpdateResource{"haproxy", {}, {{"target-role", value}}, {}}};
  };
  REQUIRE_FALSE(pair.edit(n1, role("Stopped")).error);
  REQUIRE_FALSE(pair.edit(n1, timeout_edit("30s")).error);
  pair.lose(n4);
  pair.advance(20s);
  REQUIRE_FALSE(pair.edit(n1, role("Started")).error);
  REQUIRE_FALSE(pair.edit(n1, timeout_edit("40s")).error);
  pair.boot(n4, "later");

  const AdminReply refused = pair.edit(n4, timeout_edit("30s"));
  REQUIRE(refused.error);
  CHECK(refused.error->code != Errc::unchanged);
  CHECK_FALSE(pair.edit(n4, role("Stopped")).error);
  const AdminReply again = pair.edit(n4, role("Stopped"));
  REQUIRE(again.error);
  CHECK(again.error->code == Errc::unchanged);
  CHECK(pair.node(n4).disk.overrides.size() == 1);

  pair.meet();
  pair.advance(5s);
  CHECK(pair.runs_on("VIP"));
  CHECK_FALSE(pair.runs_on("haproxy"));
}

TEST_CASE("commits: refused while the peer is lost without evidence, a stop is possible on this node", "[node][S3]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  pair.fence_works = false;
  const NodeId active = *pair.runs_on("VIP");
  const NodeId other = active == n1 ? n4 : n1;
  pair.lose(other);
  pair.advance(10s);
  const AdminReply refused = pair.edit(active, timeout_edit("30s"));
  REQUIRE(refused.error);
  CHECK(refused.error->code == Errc::no_quorum);
  const AdminReply stopped =
      pair.edit(active, {UpdateResource{"haproxy", {}, {{"target-role", "Stopped"}}, {}}}, "disable");
  CHECK_FALSE(stopped.error);
  pair.advance(1s);
  CHECK_FALSE(pair.node(active).running["haproxy"]);
  CHECK(pair.node(active).running["VIP"]);
  pair.fence_works = true;
  pair.advance(70s);  // fenced: the emergency change becomes a commit
  CHECK(pair.node(active).core->committed().command.find("disable") != std::string::npos);
  CHECK_FALSE(pair.edit(active, timeout_edit("30s")).error);
}

TEST_CASE("commits: what is running is not deleted", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  const AdminReply reply = pair.edit(n1, {DeleteObjects{{"haproxy"}, false}});
  REQUIRE(reply.error);
  CHECK(reply.error->code == Errc::refused);
}

TEST_CASE("commits: what was acknowledged is there after both lost power", "[node][S3][F02]") {
  Pair pair;
  pair.meet();
  REQUIRE_FALSE(pair.edit(n4, timeout_edit("77s")).error);
  pair.boot(n1, "boot1b");
  pair.boot(n4, "boot4b");
  pair.meet();
  CHECK(pair.node(n1).core->committed().config.properties.at("stonith-timeout") == "77s");
}

/// Both lose their power between the answer to a change and its marker.
static void acknowledge_without_marker(Pair& pair, const std::vector<ConfigEdit>& edits = timeout_edit("30s")) {
  pair.meet();
  pair.node(n1).disk_slow = pair.node(n4).disk_slow = true;
  const auto client = pair.ask(n1, edit_request(edits));
  pair.flush_disk(n1);
  pair.flush_disk(n4);
  pair.run();
  REQUIRE(pair.node(n1).answers.contains(client));  // acknowledged
  for (const NodeId id : {n1, n4}) {
    pair.node(id).unanswered.clear();  // the markers never reach a disk
    pair.node(id).disk_slow = false;
  }
  pair.separate();
}

TEST_CASE("commits: an acknowledged change outlives a power cut of both before the marker is on any disk",
          "[node][S3]") {
  Pair pair;
  acknowledge_without_marker(pair);
  pair.node(n1).disk_fails = GENERATE(false, true);
  pair.boot(n1, "boot1-again");
  pair.boot(n4, "boot4-again");
  pair.meet();
  pair.advance(3s);
  pair.node(n1).disk_fails = false;
  pair.advance(3s);
  CHECK(pair.node(n1).core->committed().position.index == 2);
  CHECK(pair.node(n1).core->committed().hash == pair.node(n4).core->committed().hash);
}

TEST_CASE("commits: a join never takes an acknowledged change off a disk, not even for one write", "[node][S3]") {
  Pair pair;
  acknowledge_without_marker(pair);
  pair.boot(n1, "boot1-again");
  pair.boot(n4, "boot4-again");
  pair.node(n4).disk_slow = true;
  pair.meet();
  while (!pair.node(n4).unanswered.empty()) {
    pair.flush_disk(n4);
    REQUIRE_FALSE(pair.node(n4).disk.entries.empty());
    CHECK(pair.node(n4).disk.entries.back().position.index == 2);
    pair.run();
  }
  CHECK(pair.node(n4).core->committed().position.index == 2);
}

TEST_CASE("commits: what only one node had prepared is given up when the other went on alone", "[node][S3][PM3]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  pair.node(n4).disk_slow = true;
  pair.ask(n1, edit_request(timeout_edit("30s")));
  const StoreImage only_here = pair.node(n1).disk;
  REQUIRE(only_here.entries.back().position > only_here.committed);
  pair.node(n4).disk_slow = false;
  pair.node(n4).disk_fails = true;
  pair.flush_disk(n4);
  pair.run();
  pair.node(n4).disk_fails = false;
  pair.lose(n1);
  pair.advance(10s);
  REQUIRE(pair.state(n4).solo);
  REQUIRE_FALSE(pair.edit(n4, timeout_edit("40s")).error);
  const auto alone = pair.node(n4).core->committed().hash;
  pair.node(n1).disk = only_here;  // its power was cut before it gave the entry up
  pair.boot(n1, "boot1-again");
  REQUIRE(pair.state(n1).prepared);
  pair.meet();
  CHECK(pair.node(n1).core->committed().hash == alone);
  CHECK_FALSE(pair.state(n1).prepared);
}

TEST_CASE("commits: a joining node that is asked acknowledges only what is on its own disk too", "[node][S3]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  pair.lose(n4);
  pair.advance(10s);
  REQUIRE(pair.state(n1).solo);
  pair.boot(n4, "boot4b");
  pair.node(n4).disk_slow = true;
  pair.meet();
  REQUIRE(pair.state(n4).nodes.at(n4).membership == Membership::present);
  const auto client = pair.ask(n4, edit_request(timeout_edit("77s")));
  pair.run();
  CHECK_FALSE(pair.node(n4).answers.contains(client));
  pair.node(n4).disk_slow = false;
  pair.flush_disk(n4);
  pair.run();
  REQUIRE(pair.node(n4).answers.contains(client));
  CHECK_FALSE(pair.node(n4).answers[client].error);
}

TEST_CASE("commits: nothing is acknowledged without a node whose join is being written down", "[node][S3]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.lose(other);
  REQUIRE(pair.powered_off.contains(other));
  pair.boot(other, "again");
  pair.spy = [&, joiner = other](const StreamMessage& message) {  // its disk is slow from the last step of its join on
    if (message.sender == joiner && std::holds_alternative<JoinReport>(message.body))
      pair.node(joiner).disk_slow = true;
  };
  pair.meet();
  const NodeState& joining = pair.state(active).nodes.at(other);
  REQUIRE(joining.membership == Membership::present);
  REQUIRE(joining.in_ledger);
  const auto client = pair.ask(active, edit_request(timeout_edit("30s")));
  pair.run();
  CHECK_FALSE(pair.node(active).answers.contains(client));
  pair.node(other).disk_slow = false;
  pair.flush_disk(other);
  pair.advance(1s);
  REQUIRE(pair.node(active).answers.contains(client));
  CHECK_FALSE(pair.node(active).answers[client].error);
  CHECK(pair.node(other).core->committed().hash == pair.node(active).core->committed().hash);
}

TEST_CASE("commits: a name that gets another agent is probed before it is started", "[node][S10]") {
  Serving pair;
  Primitive before = primitive("db");
  before.meta["target-role"] = "Stopped";
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{before, {}}}).error);
  pair.advance(2s);
  Primitive after = primitive("db");
  after.agent = {"systemd", "", "postgresql"};
  pair.node(GENERATE(n1, n4)).running["db"] = true;  // nobody has asked this agent yet
  REQUIRE_FALSE(pair.edit(n1, {DeleteObjects{{"db"}, false}, CreateResource{after, {}}}).error);
  pair.advance(2s);
  CHECK(pair.runs_on("db"));
}

TEST_CASE("commits: a stopped resource is probed with its new parameters before it is started", "[node][S10]") {
  Serving pair;
  Primitive volume = primitive("volume");
  volume.meta["target-role"] = "Stopped";
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{volume, {}}}).error);
  pair.advance(2s);
  const NodeId holder = GENERATE(n1, n4);
  pair.node(holder).running["volume"] = true;  // only a probe with the new name finds the volume
  REQUIRE_FALSE(pair.edit(n1, {UpdateResource{"volume", {{"vgname", "new"}}, {{"target-role", "Started"}}, {}}}).error);
  pair.advance(2s);
  CHECK(pair.node(n1).running["volume"] != pair.node(n4).running["volume"]);
}

TEST_CASE("commits: what may have been acknowledged waits for a disk that refuses it, and the status says so",
          "[node][S3][L10][L14]") {
  Pair pair;
  pair.meet();
  pair.node(n4).disk_slow = true;
  pair.ask(n1, edit_request(timeout_edit("30s")));
  pair.node(n4).unanswered.clear();
  pair.lose(n4, LeaveReason::process_down);
  pair.restart(n4);
  pair.meet();
  while (!std::holds_alternative<StoreEntry>(pair.node(n4).unanswered.at(0).records.at(0))) {
    pair.flush_disk(n4);  // the join and the snapshot come first
    pair.run();
  }
  pair.node(n4).disk_slow = false;
  pair.node(n4).disk_fails = true;
  pair.flush_disk(n4);
  pair.advance(5s);
  const auto warnings = [&] { return warning_texts(pair.node(n4).core->view(pair.now, {})); };
  REQUIRE(pair.state(n1).prepared);
  REQUIRE(warnings().size() == 1);
  CHECK_THAT(warnings()[0], Catch::StartsWith("server4 cannot store commit 2 (disk full)"));
  pair.node(n4).disk_fails = false;
  pair.advance(3s);
  CHECK(warnings().empty());
  for (const NodeId id : {n1, n4}) CHECK(pair.node(id).core->committed().position.index == 2);
}

namespace {

/// n1 is alone by evidence; n4 has got its snapshot, and a probe that does not end.
struct SlowJoiner : Serving {
  SlowJoiner() {
    lose(n4);
    advance(20s);
    node(n4).hanging = {"VIP probe"};
    boot(n4, "boot4-again");
    meet();
    REQUIRE(state(n4).solo);
    REQUIRE_FALSE(state(n1).nodes.at(n4).in_ledger);
  }
};

}  // namespace

TEST_CASE("commits: what is on one disk only is acknowledged when its marker is there", "[node][S3][PM10]") {
  SlowJoiner pair;
  pair.node(n1).disk_slow = true;
  const auto client = pair.ask(n1, edit_request(timeout_edit("30s")));
  while (!pair.node(n1).answers.contains(client)) {
    REQUIRE_FALSE(pair.node(n1).unanswered.empty());
    pair.flush_disk(n1);
    pair.run();
  }
  CHECK_FALSE(pair.node(n1).answers.at(client).error);
  CHECK(pair.node(n1).disk.committed == pair.node(n1).answers.at(client).position);
}

TEST_CASE("commits: a change that a lost joiner has on its disk is not called failed", "[node][S21]") {
  SlowJoiner pair;
  pair.node(n1).disk_slow = true;
  const auto client = pair.ask(n1, edit_request(timeout_edit("30s")));
  pair.lose(n4, LeaveReason::process_down);
  pair.node(n1).disk_slow = false;
  pair.node(n1).disk_fails = true;
  pair.flush_disk(n1);
  pair.node(n1).disk_fails = false;
  pair.advance(31s);
  CHECK(pair.node(n1).answers.at(client).error.value().code == Errc::unknown_result);
}

TEST_CASE("commits: a joiner that has fenced its donor does not go on in the donor's solo epoch", "[node][S3]") {
  SlowJoiner pair;
  AdminRequest fence;
  fence.body = ClusterAction{FenceNode{n1, FenceAction::reboot}};
  pair.ask(n4, fence);
  REQUIRE(pair.powered_off.contains(n1));
  pair.node(n4).hanging.clear();
  pair.let_go(n4);
  pair.advance(2s);
  REQUIRE(pair.runs_on("VIP") == n4);
  CHECK(pair.edit(n4, timeout_edit("30s")).error);
}

TEST_CASE("commits: a node that is leaving opens no solo epoch", "[node][S3]") {
  Serving pair;
  pair.node(pair.active).hanging = {"haproxy stop"};
  pair.step(pair.active, StopWanted{});
  pair.lose(pair.other);
  pair.advance(36s);  // a node that is leaving fences last
  REQUIRE(pair.state(pair.active).nodes.at(pair.other).evidence);
  CHECK_FALSE(pair.state(pair.active).solo);
}

TEST_CASE("commits: what a prepared change deletes is not started", "[node][S1]") {
  Serving pair;
  OrderConstraint order;
  order.id = "o";
  order.first = "db";
  order.then = "web";
  for (const NodeId id : {n1, n4}) pair.node(id).hanging = {"db start"};
  REQUIRE_FALSE(
      pair.edit(n1, {CreateResource{primitive("db"), {}}, CreateResource{primitive("web"), {}}, AddOrder{order}})
          .error);
  pair.node(n4).disk_slow = true;
  const auto client = pair.ask(n1, edit_request({DeleteConstraints{{"o"}}, DeleteObjects{{"web"}, false}}));
  for (const NodeId id : {n1, n4}) {
    pair.node(id).hanging.clear();
    if (pair.node(id).last_hanging) pair.let_go(id);
  }
  REQUIRE(pair.runs_on("db"));
  pair.flush_disk(n4);
  pair.advance(1s);
  CHECK_FALSE(pair.node(n1).answers.at(client).error);
  CHECK_FALSE(pair.runs_on("web"));
}

TEST_CASE("commits: an acknowledged maintenance holds after a power cut, also before it is committed again",
          "[node][S11]") {
  Serving pair;
  acknowledge_without_marker(pair, {SetAttributes{AttributeScope::properties, {{"maintenance-mode", "true"}}}});
  pair.boot(n1, "boot1-again");
  pair.boot(n4, "boot4-again");
  pair.node(n4).hanging.insert("haproxy probe");
  pair.meet();
  REQUIRE(pair.state(n1).nodes.at(n1).membership == Membership::joined);
  CHECK_FALSE(pair.runs_on("VIP"));
}
