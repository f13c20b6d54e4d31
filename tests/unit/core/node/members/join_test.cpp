// SPDX-License-Identifier: Apache-2.0
// Joins: who is donor, what is adopted, what is refused.

#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/codec/stream_codec.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/replica/chain.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

TEST_CASE("join: a restarted duetd adopts what runs: no operation but probes, no fencing", "[node][S10][L6]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.lose(active, LeaveReason::process_down);
  pair.node(active).operations.clear();
  pair.restart(active);
  pair.meet();
  pair.advance(10s);
  for (const std::string& operation : pair.node(active).operations) CHECK(operation.starts_with("probe"));
  CHECK(pair.runs_on("VIP") == active);
  CHECK(pair.node(other).fence_calls.empty());
  CHECK(pair.state(other).nodes.at(active).membership == Membership::joined);
  CHECK(pair.node(n1).core->state_digest() == pair.node(n4).core->state_digest());
}

TEST_CASE("join: a node that was away takes over the commits it missed", "[node][S3]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.lose(other);
  pair.advance(10s);
  REQUIRE_FALSE(pair.edit(active, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "30s"}}}}).error);
  pair.boot(other, "boot-next");
  pair.meet();
  CHECK(pair.node(other).core->committed().hash == pair.node(active).core->committed().hash);
  CHECK(pair.runs_on("VIP") == active);
}

TEST_CASE("join: a hello that comes damaged is no end: the node joins again", "[node][R16]") {
  Serving pair;
  const bool damaged = GENERATE(true, false);
  pair.step(pair.other, ViewChanged{99, {n1, n4}, {}, {pair.active}});
  if (damaged) pair.step(pair.other, MessageRefused{pair.active, "checksum: damaged message"});
  pair.advance(2s);  // the other one goes on to speak
  CHECK(pair.node(pair.other).stopped.has_value() == damaged);
}

TEST_CASE("join: a node that learns that its living boot was fenced reboots at once", "[node][S6]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  const NodeId active = *pair.runs_on("VIP");
  pair.lose(active);
  pair.advance(10s);  // fenced, as the device says
  pair.node(active).up = true;
  pair.node(active).core = nullptr;
  pair.restart(active);
  pair.meet();
  CHECK(pair.node(active).rebooted);
  // duet-execd may have been restarting just then: it is told again.
  pair.node(active).rebooted = false;
  pair.advance(2s);
  CHECK(pair.node(active).rebooted);
}

TEST_CASE("join: a living boot that was fenced before it had joined hears of it from the other one's next boot",
          "[node][S6]") {
  Serving pair;
  pair.lose(n4);
  pair.advance(20s);
  pair.node(n4).hanging = {"VIP probe"};
  pair.boot(n4, "boot4-again");
  pair.meet();
  pair.lose(n4);
  pair.advance(30s);
  REQUIRE(pair.powered_off.contains(n4));  // as the device says
  pair.boot(n1, "boot1-again");
  pair.alone(n1);
  pair.restart(n4);
  pair.meet();
  CHECK(pair.node(n4).rebooted);
}

TEST_CASE("join: what a boot may run that only counted as down is settled by its probes, so it can leave cleanly",
          "[node][S1][L11]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  static_cast<void>(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"stonith-enabled", "false"}}}}));
  pair.lose(other);
  pair.advance(2s);
  REQUIRE(pair.state(active).nodes.at(other).evidence);
  pair.restart(other);  // the same boot: it may run anything, until its probes have ended
  pair.meet();
  REQUIRE(pair.state(active).nodes.at(other).membership == Membership::joined);
  for (const char* resource : {"VIP", "haproxy"}) {
    CHECK_FALSE(pair.state(active).resources.at(resource).on.at(other).may_run);
  }
  pair.step(other, StopWanted{});
  pair.advance(2s);
  REQUIRE(pair.node(other).stopped);
  CHECK(pair.node(other).stopped->empty());
}

TEST_CASE("join: a boot that had joined alone and is lost before its report may run anything", "[node][S1][E7]") {
  Serving pair;
  pair.lose(n4);
  pair.advance(2s);
  REQUIRE_FALSE(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "40s"}}}}).error);
  pair.separate();
  pair.boot(n4, "a second boot of n4");
  pair.alone(n4);
  REQUIRE(pair.state(n4).nodes.at(n4).membership == Membership::joined);
  pair.boot(n1, "a second boot of n1");  // its configuration is newer, so it has the say
  pair.node(n4).disk_slow = true;        // it does not get as far as having joined
  pair.meet();
  REQUIRE(pair.state(n1).nodes.at(n4).membership == Membership::present);
  pair.fence_works = false;
  pair.lose(n4);
  pair.advance(2s);
  CHECK(pair.state(n1).resources.at("VIP").on.at(n4).may_run);
  CHECK_FALSE(pair.runs_on("VIP"));
}

TEST_CASE("join: two chains that forked are shown and nothing is started", "[node][S3]") {
  Pair pair;
  pair.meet();
  REQUIRE_FALSE(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "30s"}}}}).error);
  ConfigEntry& entry = pair.node(n4).disk.entries.back();
  ConfigChain other{StoreImage{}, pair.node(n4).core->committed().config};
  entry = other.next(pair.node(n4).core->committed().config, another_change());
  pair.lose(n4, LeaveReason::process_down);
  pair.restart(n4);
  pair.meet();
  CHECK(pair.state(n1).fork);
  CHECK(pair.state(n4).fork);
}

TEST_CASE("join: a solo epoch without a commit makes no fork of the commits that its node missed", "[node][S3]") {
  Pair pair;
  pair.meet();
  for (const char* value : {"30s", "40s"}) {
    REQUIRE_FALSE(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", value}}}}).error);
  }
  const std::string newest = pair.node(n1).core->committed().hash;
  pair.lose(n4, LeaveReason::process_down);
  StoreImage& disk = pair.node(n4).disk;
  disk.entries.pop_back();
  disk.committed = disk.solo.base = disk.entries.back().position;
  disk.solo.epoch = 7;
  pair.restart(n4);
  pair.meet();
  pair.advance(2s);
  CHECK(pair.node(n1).core->committed().hash == newest);
  REQUIRE_FALSE(pair.state(n1).fork);
  CHECK(pair.state(n1).joined().size() == 2);
  CHECK(pair.node(n4).core->committed().hash == newest);
  CHECK(pair.node(n4).disk.solo.epoch < 7);
  CHECK_FALSE(pair.edit(n4, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "50s"}}}}).error);
}

namespace {

std::vector<ConfigEdit> change(const std::string& value) {
  return {SetAttributes{AttributeScope::properties, {{"stonith-timeout", value}}}};
}

/// The active node was fenced and is back with a new boot, joining: its probes hang. Returns {survivor, joiner}.
std::pair<NodeId, NodeId> joining(Pair& pair) {
  pair.meet();
  pair.tutorial();
  const NodeId joiner = *pair.runs_on("VIP");
  const NodeId survivor = joiner == n1 ? n4 : n1;
  pair.lose(joiner);
  pair.advance(10s);
  REQUIRE(pair.runs_on("VIP") == survivor);
  pair.powered_off.clear();
  pair.boot(joiner, "boot-again");
  pair.node(joiner).hanging.insert("VIP probe");
  pair.meet();
  REQUIRE(pair.state(survivor).nodes.at(joiner).membership == Membership::present);
  return {survivor, joiner};
}

}  // namespace

TEST_CASE("join: what proved that an earlier boot was down lets no joiner commit alone", "[node][S3]") {
  Pair pair;
  const auto [survivor, joiner] = joining(pair);
  REQUIRE(pair.state(joiner).solo);  // as the snapshot says
  pair.lose(survivor);
  CHECK_FALSE(pair.state(joiner).solo);
  CHECK(pair.edit(joiner, change("31s")).error);
}

TEST_CASE("join: of a node that serves and one that was joining, the one that serves survives a cut", "[node][S5]") {
  SECTION("the joiner waits") {
    Pair pair;
    const auto [survivor, joiner] = joining(pair);
    pair.lose(survivor);
    pair.node(survivor).up = true;  // cut off, not dead
    pair.advance(3s);
    CHECK(pair.powered_off.empty());
  }
  SECTION("the other one does not") {
    Pair pair;
    const auto [survivor, joiner] = joining(pair);
    pair.lose(joiner);
    pair.advance(2s);
    CHECK(pair.powered_off.contains(joiner));
    CHECK(pair.runs_on("VIP") == survivor);
  }
  SECTION("the joiner had joined alone before, and has not got the state of the other one yet") {
    Serving pair;
    const auto [survivor, joiner] = std::pair{pair.active, pair.other};
    pair.lose(joiner);
    pair.advance(2s);
    pair.boot(joiner, "boot-again");
    pair.alone(joiner);
    REQUIRE(pair.state(joiner).nodes.at(joiner).membership == Membership::joined);
    pair.spy = [&](const StreamMessage& message) {
      if (std::holds_alternative<SnapshotChunk>(message.body)) pair.wire_cut = true;
    };
    pair.meet();
    REQUIRE(pair.wire_cut);
    pair.spy = [](const StreamMessage&) {};
    pair.wire_cut = false;
    pair.lose(survivor);
    pair.node(survivor).up = true;  // cut off, not dead
    pair.advance(9s);               // it knows of no common state: whatever the survivor's turn is, its own comes later
    CHECK_FALSE(pair.powered_off.contains(survivor));
    pair.advance(7s);
    CHECK(pair.powered_off.contains(survivor));
  }
}

TEST_CASE("join: a node that is in the group and says nothing is fenced as silent", "[node][S4]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.lose(active, LeaveReason::process_down);
  pair.meet();  // its duetd is in the group again, and waits for its duet-execd for ever
  pair.advance(25s);
  CHECK(pair.powered_off.empty());
  pair.advance(15s);
  CHECK(pair.powered_off.contains(active));
  CHECK(pair.runs_on("VIP") == other);
}

TEST_CASE("join: nobody counts on a node whose disk did not take the snapshot", "[node][S3]") {
  Serving pair;
  const auto [other, joiner] = std::pair{pair.active, pair.other};
  pair.lose(joiner);
  pair.advance(10s);
  REQUIRE_FALSE(pair.edit(other, change("31s")).error);
  pair.boot(joiner, "boot-again");
  pair.node(joiner).disk_fails = true;
  pair.meet();
  pair.advance(5s);
  CHECK(pair.state(other).nodes.at(joiner).membership == Membership::present);
  CHECK_FALSE(pair.state(other).nodes.at(joiner).reported);
  pair.node(joiner).disk_fails = false;
  pair.advance(3s);
  CHECK(pair.state(other).nodes.at(joiner).membership == Membership::joined);
  CHECK(pair.node(joiner).disk.entries.back().hash == pair.node(other).core->committed().hash);
}

TEST_CASE("join: a node that is back before the record of its fencing is on disk joins all the same", "[node][L6]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.node(other).disk_slow = true;
  pair.lose(active);
  for (int i = 0; i < 100 && !pair.powered_off.contains(active); ++i) pair.advance(100ms);
  REQUIRE(pair.powered_off.contains(active));
  pair.boot(active, "boot-again");
  pair.meet();
  pair.node(other).disk_slow = false;
  pair.flush_disk(other);
  pair.advance(5s);
  for (const NodeId id : {n1, n4}) CHECK(pair.state(other).nodes.at(id).membership == Membership::joined);
  CHECK(pair.runs_on("VIP"));
}

TEST_CASE("join: the report of a node with 1,000 resources fits into messages whatever its results say",
          "[node][S15]") {
  Pair pair;
  ExecWelcome welcome{1, BootId{pair.node(n4).boot}, 2, {}};
  for (std::size_t i = 0; i < limits::resources; ++i) {
    KeptRun kept;
    kept.run = i + 1;
    kept.op = OpId{7, static_cast<std::uint32_t>(i + 1), n1};
    kept.resource = formatted("{:a>60}{:04}", "", i);
    kept.action = Action::stop;
    kept.outcome = OpOutcome{OpStatus::done, 1, std::string(limits::reason_length, 'x'), 1'700'000'000'000, 20'000};
    welcome.runs.push_back(kept);
  }
  std::vector<JoinReport> parts;
  pair.spy = [&](const StreamMessage& message) {
    const auto* report = std::get_if<JoinReport>(&message.body);
    if (report == nullptr || message.sender != n4) return;
    CHECK(encode(message).size() <= stream_message_max);
    CHECK(decode_stream(encode(message)));
    parts.push_back(*report);
  };
  pair.node(n4).core = nullptr;
  pair.restart(n4, welcome);
  pair.meet();
  REQUIRE(parts.size() > 1);
  std::size_t operations = 0;
  std::size_t failed = 0;
  for (const JoinReport& part : parts) {
    CHECK(part.more == (&part != &parts.back()));
    operations += part.operations.size();
    failed += part.stop_failed.size();
  }
  CHECK(operations == limits::resources);
  CHECK(failed == limits::resources);
  CHECK(pair.state(n1).nodes.at(n4).membership == Membership::joined);
}

TEST_CASE("join: the end of the donor's earlier boot is on the joiner's disk, too", "[node][S1][S20]") {
  Pair pair;
  pair.meet();
  const BootId before = pair.state(n4).nodes.at(n1).incarnation.boot;
  pair.separate();
  pair.boot(n1, "boot1-again");
  pair.boot(n4, "boot4-again");
  pair.meet();  // n1 is the donor, by its lower id
  const auto& evidence = pair.node(n4).disk.evidence;
  CHECK(std::any_of(evidence.begin(), evidence.end(), [&](const Evidence& record) {
    return record.kind == EvidenceKind::new_boot && record.node == n1 && record.boot == before;
  }));
}

TEST_CASE("join: a new life with the number of an old one is no echo of it", "[node]") {
  Serving pair;
  const NodeId other = pair.other;
  pair.lose(other, LeaveReason::process_down);
  pair.restart(other, ExecWelcome{1, BootId{pair.node(other).boot}, pair.node(other).starts, {}});
  pair.meet();
  CHECK(pair.state(pair.active).nodes.at(other).membership == Membership::joined);
}

/// The link is cut and nobody can fence. Each learns of it, and then its slow probe ends.
static void cut_amid_probes(Pair& pair) {
  pair.fence_works = false;
  for (const auto& [stays, lost] : {std::pair{n1, n4}, std::pair{n4, n1}}) {
    pair.node(stays).up = true;
    pair.lose(lost);
    pair.node(stays).hanging.clear();
    pair.let_go(stays);
    pair.advance(3s);
    REQUIRE(pair.state(stays).nodes.at(stays).membership == Membership::joined);
  }
}

TEST_CASE("join: of two nodes that are cut before either has joined only the donor starts", "[node][S1][PM7]") {
  Serving pair;
  pair.separate();
  for (const NodeId id : {n1, n4}) {
    pair.node(id).hanging = {"VIP probe"};
    pair.boot(id, id == n1 ? "boot1-again" : "boot4-again");
  }
  pair.meet();
  REQUIRE(pair.state(n1).joined().empty());
  cut_amid_probes(pair);
  CHECK(pair.runs_on("VIP") == n1);
}

TEST_CASE("join: who has fenced its donor before it had joined is waited for by the next boot of that",
          "[node][S1][PM8]") {
  Serving pair;
  pair.lose(n4);
  pair.advance(20s);
  pair.node(n4).hanging = {"VIP probe"};
  pair.boot(n4, "boot4-again");
  pair.meet();
  const bool late = GENERATE(false, true);  // the evidence reaches the disk when that boot is there, and only the disk
  pair.node(n4).disk_slow = late;
  pair.powered_off.insert(n1);
  pair.lose(n1);
  REQUIRE(pair.state(n4).nodes.at(n1).evidence.has_value() == !late);
  REQUIRE(pair.state(n4).joined().empty());
  pair.node(n1).hanging = {"VIP probe"};
  pair.boot(n1, "boot1-again");
  pair.spy = [&](const StreamMessage& message) {  // its hello gets through, and nothing comes back
    if (message.sender == n4 && std::holds_alternative<Hello>(message.body)) pair.node(n4).up = false;
  };
  pair.meet();
  REQUIRE(pair.state(n1).nodes.at(n4).membership == Membership::present);
  pair.spy = [](const StreamMessage&) {};
  pair.node(n4).disk_slow = false;
  pair.flush_disk(n4);
  pair.run();
  pair.restart(n4);
  cut_amid_probes(pair);
  CHECK(pair.runs_on("VIP") == n4);
}

namespace {

/// n4 runs haproxy by an old configuration, and learns at the join that n1 has deleted it.
void make_orphan(Pair& pair) {
  pair.lose(n4);
  pair.advance(20s);
  REQUIRE_FALSE(pair.edit(n1, {UpdateResource{"haproxy", {}, {{"target-role", "Stopped"}}, {}}}).error);
  REQUIRE_FALSE(pair.edit(n1, {DeleteObjects{{"haproxy"}, false}}).error);
  pair.node(n1).up = false;
  pair.boot(n4, "boot4-again");
  pair.alone(n4);
  pair.advance(140s, 1s);
  REQUIRE(pair.runs_on("haproxy") == n4);
  pair.boot(n1, "boot1-again");
  pair.meet();
}

}  // namespace

TEST_CASE("join: what runs here and was deleted meanwhile is shown until somebody has seen to it", "[node]") {
  Serving pair;
  make_orphan(pair);
  const std::string text = "haproxy was deleted while server4 was offline and still runs there: stop it manually";
  const auto warnings = [&] { return warning_texts(pair.node(n4).core->view(pair.now, {})); };
  CHECK(std::ranges::count(pair.node(n4).log, text) == 1);
  CHECK(warnings() == std::vector{text + ", then: duet resource refresh"});
  SECTION("stopped by hand") {
    REQUIRE_FALSE(pair.act(n1, CleanupResource{std::nullopt, std::nullopt, true, false}).error);
  }
  SECTION("made again") {
    REQUIRE_FALSE(pair.edit(n1, {CreateResource{primitive("haproxy"), std::nullopt}}).error);
    CHECK(pair.runs_on("haproxy") == n4);
  }
  CHECK(warnings().empty());
}

TEST_CASE("join: an orphan that a node has left running is not started beside it when it is made again", "[node][S1]") {
  Serving pair;
  make_orphan(pair);
  pair.step(n4, StopWanted{});
  pair.advance(2s);
  REQUIRE(pair.node(n4).stopped == "");
  pair.lose(n4, LeaveReason::leave);
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{primitive("haproxy"), std::nullopt}}).error);
  pair.advance(2s);
  CHECK(pair.runs_on("haproxy") == n4);
}

TEST_CASE("join: a missing agent does not take back a failed stop that the next duetd finds", "[node][S2]") {
  Serving pair;
  const NodeId active = pair.active;
  pair.separate();
  pair.fence_works = false;
  pair.node(active).disk.stop_failed.push_back({"haproxy", BootId{pair.node(active).boot}, true});
  pair.node(active).next_exit = {{"haproxy probe", -1}, {"haproxy stop", -1}};
  for (const NodeId id : {n1, n4}) pair.restart(id);
  pair.meet();
  CHECK(pair.state(pair.other).resources.at("haproxy").on.at(active).stop_failed);
  CHECK(pair.runs_on("haproxy") == active);
}

TEST_CASE("join: what was saved of a damaged store does not make its node the donor", "[node][S3f]") {
  Serving pair;
  pair.step(n4, StopWanted{});
  pair.advance(2s);
  pair.lose(n4, LeaveReason::leave);
  REQUIRE(pair.node(n1).disk.solo.epoch > 1);
  pair.node(n1).disk.damaged = "a row of the fence events is damaged";
  pair.separate();
  pair.boot(n1, "boot1-again");
  pair.boot(n4, "boot4-again");
  pair.meet();
  CHECK(pair.state(n1).joined().size() == 2);
  CHECK(pair.runs_on("VIP"));
  CHECK(pair.node(n1).disk.solo.epoch == pair.node(n4).disk.solo.epoch);
}

namespace {

/// The stop of haproxy has failed, and both nodes know. The node is not fenced yet, and its standby is over.
struct AfterFailedStop : Serving {
  AfterFailedStop() {
    fence_works = false;
    node(active).next_exit["haproxy stop"] = 1;
    REQUIRE_FALSE(edit(other, {SetNodeAttributes{{active}, {{"standby", "on"}}}}).error);
    advance(1s);
    REQUIRE(is_marked());
    REQUIRE_FALSE(edit(other, {SetNodeAttributes{{active}, {{"standby", "off"}}}}).error);
    lose(active, LeaveReason::process_down);
  }
  bool is_marked() { return state(other).resources.at("haproxy").on.at(active).stop_failed; }
  void rejoin() {
    restart(active);
    meet();
    advance(1s);
    REQUIRE(runs_on("haproxy") == active);
  }
};

}  // namespace

TEST_CASE("join: a failed stop that its node has cleared meanwhile is no cause for fencing", "[node][S4]") {
  AfterFailedStop pair;
  pair.node(pair.active).disk.stop_failed.push_back({"haproxy", BootId{pair.node(pair.active).boot}, false});
  pair.rejoin();
  CHECK_FALSE(pair.is_marked());
  pair.fence_works = true;
  pair.advance(120s);
  CHECK(pair.powered_off.empty());
  CHECK(pair.runs_on("haproxy"));
}

TEST_CASE("join: a failed stop stays unless a store that is whole says otherwise", "[node][S2]") {
  AfterFailedStop pair;
  StoreImage& disk = pair.node(pair.active).disk;
  SECTION("the mark is there") {}
  SECTION("the store is damaged") {
    disk.stop_failed.clear();
    disk.damaged = "a row is damaged";
  }
  SECTION("the store was removed") {
    disk = {};
  }
  pair.rejoin();
  CHECK(pair.is_marked());
  REQUIRE_FALSE(disk.stop_failed.empty());
  CHECK(disk.stop_failed.back().failed);
}

TEST_CASE("join: two corrupt stores do not vouch for each other, however often they meet", "[node][S3f]") {
  Serving pair;
  for (const NodeId id : {n1, n4}) pair.node(id).disk.damaged = "the last commit is missing";
  for (const std::string boot : {"second", "third"}) {
    pair.separate();
    for (const NodeId id : {n1, n4}) pair.boot(id, boot + std::to_string(id.get()));
    pair.meet();
    pair.advance(10s);
    for (const NodeId id : {n1, n4}) {
      CHECK(std::ranges::count(pair.node(id).core->view({}, {}).warnings, Code::store_corrupt, &Finding::code) == 1);
      CHECK(pair.edit(id, timeout_edit("70s")).error);
    }
    CHECK(pair.powered_off.empty());
  }
}
