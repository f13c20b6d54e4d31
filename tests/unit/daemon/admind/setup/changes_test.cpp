// SPDX-License-Identifier: Apache-2.0
// A change of files that is interrupted anywhere ends on both machines or on none, and a second try succeeds. The rules
// themselves are tested in tests/unit/core/setup; here they run with their memory on a disk and real restarts.
#include "daemon/admind/setup/changes.hpp"

#include "tests/catch.hpp"
#include "tests/unit/daemon/admind/pair_of_nodes.hpp"

using namespace duet;
using test::PairOfNodes;

namespace {

constexpr const char* text_before = "before";
constexpr const char* text_after = "after";

StageChange wanted() {
  StageChange change;
  change.members = {"server1", "server4"};
  change.files = {{FileKind::fence_key, text_after}};
  return change;
}

std::string fence_key(test::TestNode& node) {
  return node.machine.files[FileKind::fence_key];
}

enum class Fault { lost_message, failed_order, killed_coordinator, killed_member };

/// Runs the change with a fault at its step `at`. False if there are fewer steps.
bool run_with_fault(PairOfNodes& pair, Fault fault, int at) {
  int step = 0;
  bool dead = false;
  const auto hit = [&](bool counts) -> std::optional<Error> {
    const bool now = counts && step++ == at;
    if (now && (fault == Fault::killed_coordinator || fault == Fault::killed_member)) dead = true;
    if (now || dead) return Error{Errc::backend, "fault", "of the test"};
    return std::nullopt;
  };
  const bool messages = fault != Fault::failed_order;
  pair.cut = [&](const std::string&, const NodeRequestBody&) { return hit(messages); };
  test::TestNode& victim = fault == Fault::killed_member ? pair.server4 : pair.server1;
  for (test::TestNode* node : {&pair.server1, &pair.server4}) {
    const bool counts = !messages || node == &victim;
    node->machine.refuse = [&, counts](const MachineOrderBody&) { return counts ? hit(true) : std::nullopt; };
  }
  static_cast<void>(pair.server1.changes->carry_out(*pair.nodes_of(pair.server1), wanted()));
  pair.cut = nullptr;
  for (test::TestNode* node : {&pair.server1, &pair.server4}) node->machine.refuse = nullptr;
  if (dead) victim.restart();
  return step > at;
}

}  // namespace

TEST_CASE("changes: another node can neither leave this one out nor take its name", "[admind]") {
  const std::string own(64, '1');
  const auto node = [](const std::string& name, char key) { return KnownNode{name, {}, 2224, std::string(64, key)}; };
  const auto check = [&](std::vector<KnownNode> nodes) {
    StageChange change;
    change.nodes = std::move(nodes);
    return admind::check_own_place(change, "server1.example.org", own);
  };
  CHECK(check({}));
  CHECK(check({node("server1", '1'), node("server4", '4')}));
  CHECK(check({node("one", '1'), node("server4", '4')}));
  CHECK(check({node("server4", '4')}).error().code == Errc::refused);
  CHECK_FALSE(check({node("one", '1'), node("server1", '4')}));
  CHECK_FALSE(check({node("one", '1'), node("one", '4')}));
}

TEST_CASE("changes: files take effect on both machines", "[admind]") {
  PairOfNodes pair;
  const auto waiting = pair.server1.changes->carry_out(*pair.nodes_of(pair.server1), wanted());
  REQUIRE(waiting);
  CHECK(waiting->empty());
  CHECK(fence_key(pair.server1) == text_after);
  CHECK(fence_key(pair.server4) == text_after);
}

TEST_CASE("changes: a fault at any step ends in both or none, and the next try succeeds", "[admind]") {
  const Fault fault =
      GENERATE(Fault::lost_message, Fault::failed_order, Fault::killed_coordinator, Fault::killed_member);
  int steps = 0;
  for (bool more = true; more; ++steps) {
    CAPTURE(static_cast<int>(fault), steps);
    PairOfNodes pair;
    for (test::TestNode* node : {&pair.server1, &pair.server4}) node->machine.files[FileKind::fence_key] = text_before;
    more = run_with_fault(pair, fault, steps);
    pair.settle();
    CHECK(fence_key(pair.server1) == fence_key(pair.server4));
    CHECK_FALSE(pair.server1.machine.has_staged());
    CHECK_FALSE(pair.server4.machine.has_staged());
    const auto again = pair.server1.changes->carry_out(*pair.nodes_of(pair.server1), wanted());
    REQUIRE(again);
    CHECK(again->empty());
    CHECK(fence_key(pair.server4) == text_after);
  }
  CHECK(steps > 4);
}

TEST_CASE("changes: a node that is away while it is decided follows when it is back", "[admind]") {
  PairOfNodes pair;
  pair.cut = [&](const std::string& to, const NodeRequestBody& request) -> std::optional<Error> {
    if (to == "server4" && std::holds_alternative<SwitchChange>(request)) pair.server4.reachable = false;
    return std::nullopt;
  };
  const auto waiting = pair.server1.changes->carry_out(*pair.nodes_of(pair.server1), wanted());
  REQUIRE(waiting);
  CHECK(*waiting == std::vector<std::string>{"server4"});
  pair.cut = nullptr;
  pair.server1.restart();
  pair.settle();
  CHECK(fence_key(pair.server4).empty());
  pair.server4.reachable = true;
  pair.settle();
  CHECK(fence_key(pair.server4) == text_after);
}
