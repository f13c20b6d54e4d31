// SPDX-License-Identifier: Apache-2.0
// A change takes place on both machines or on none: every step of it fails in every way, alone and in pairs, the second
// fault also while the machines recover from the first one.
#include "core/setup/host_change.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/setup/change_lab.hpp"

namespace duet::setup {

namespace {

bool at_rest(Machine& machine) {
  return !machine.down && !machine.record().staged && machine.decision().change.empty();
}

/// Empty, or what is wrong after the machines had time to recover.
std::string judge(Lab& lab, const std::optional<Result<std::vector<std::string>>>& result) {
  lab.recover();
  if (!at_rest(lab.one) || !at_rest(lab.two)) return "not at rest";
  if (lab.one.in_force != lab.two.in_force) return "'" + lab.one.in_force + "' and '" + lab.two.in_force + "'";
  if (lab.one.in_force != "old" && lab.one.in_force != "new") return "neither old nor new: " + lab.one.in_force;
  if (lab.one.trusted != lab.one.in_force || lab.two.trusted != lab.one.in_force) return "keys and files differ";
  if (result && *result && lab.one.in_force != "new") return "told done, but it is not";
  const auto again = lab.change("2", "second");
  if (!again || !*again || !(*again)->empty()) return "the second run did not succeed";
  return lab.one.in_force == "second" && lab.two.in_force == "second" ? "" : "the second run changed nothing";
}

std::string run(std::vector<Fault> faults, bool timers = false) {
  Lab lab{std::move(faults)};
  lab.timers = timers;
  const auto result = lab.change("1", "new");
  return judge(lab, result);
}

std::size_t steps_without_fault() {
  Lab lab{{}};
  const auto result = lab.change("1", "new");
  REQUIRE(result);
  REQUIRE(*result);
  CHECK((*result)->empty());
  CHECK(lab.two.in_force == "new");
  return lab.steps();
}

}  // namespace

TEST_CASE("host_change: whatever fails at whatever step, both have the new files or both the old ones", "[setup]") {
  const std::size_t steps = steps_without_fault();
  CHECK(steps > 15);
  for (const bool timers : {false, true}) {
    for (std::size_t step = 0; step <= 2 * steps; ++step) {
      for (const Trouble trouble : troubles) {
        const std::string wrong = run({{step, trouble}}, timers);
        CAPTURE(step, static_cast<int>(trouble), timers);
        if (!wrong.empty()) FAIL_CHECK(wrong);
      }
    }
  }
}

TEST_CASE("host_change: two faults, the second one also during the recovery", "[setup]") {
  const std::size_t steps = steps_without_fault();
  std::size_t runs = 0;
  for (std::size_t first = 1; first <= steps; ++first) {
    for (std::size_t second = first + 1; second <= steps + 15; ++second) {
      for (const Trouble one : troubles) {
        for (const Trouble two : troubles) {
          const std::string wrong = run({{first, one}, {second, two}});
          ++runs;
          CAPTURE(first, static_cast<int>(one), second, static_cast<int>(two));
          if (!wrong.empty()) FAIL_CHECK(wrong);
        }
      }
    }
  }
  CHECK(runs > 5000);
}

TEST_CASE("host_change: an error means that nothing changes, a name that this node follows", "[setup]") {
  SECTION("unreachable from the beginning") {
    Lab lab{{}};
    lab.cut = true;
    const auto result = lab.change("1", "new");
    REQUIRE(result);
    CHECK_FALSE(result->has_value());
    CHECK(lab.one.in_force == "old");
    CHECK(at_rest(lab.one));
  }
  SECTION("unreachable behind the decision") {
    Lab lab{{{12, Trouble::cut}}};  // the message to server4 that says "switch"
    const auto result = lab.change("1", "new");
    REQUIRE(result);
    REQUIRE(*result);
    CHECK(**result == std::vector<std::string>{"server4"});
    CHECK(lab.one.in_force == "new");
    CHECK(lab.two.in_force == "old");
    const auto next = lab.change("2", "second");
    REQUIRE(next);
    CHECK(next->error().code == Errc::busy);
    CHECK(judge(lab, result).empty());
  }
}

TEST_CASE("host_change: a node that takes part in one change refuses another one", "[setup]") {
  Lab lab{{}};
  const StageChange first{.change = "1", .members = {"server4", "server1"}, .files = {{}}, .nodes = {}};
  lab.two.set_running("1");
  REQUIRE(stage_change(lab.one, first));
  const auto refused = lab.change("2", "second");
  REQUIRE(refused);
  CHECK(refused->error().code == Errc::busy);
  CHECK(lab.one.record().staged->change == "1");
  lab.two.set_running("");
  const auto done = lab.change("2", "second");
  REQUIRE(done);
  CHECK(done->has_value());
}

TEST_CASE("host_change: a member that is lost behind a decision does not block a change without it", "[setup]") {
  Lab lab{{{12, Trouble::cut}}};  // the message to server4 that says "switch"
  REQUIRE(lab.change("1", "new"));
  const StageChange alone{
      .change = "2", .members = {"server1"}, .files = {{FileKind::corosync_conf, "alone"}}, .nodes = {}};
  REQUIRE(change_hosts(lab.one, alone));
  CHECK(lab.one.in_force == "alone");
  lab.recover();  // it comes back after all: nothing of the old change is left to do anywhere
  CHECK(at_rest(lab.one));
  CHECK(at_rest(lab.two));
  CHECK(lab.two.in_force == "old");
}

TEST_CASE("host_change: a machine that is no member any more blocks nothing", "[setup]") {
  Lab lab{{}};
  const StageChange first{.change = "1", .members = {"server9", "server1"}, .files = {{}}, .nodes = {}};
  REQUIRE(stage_change(lab.one, first));
  lab.cut = true;
  CHECK(settle_staged(lab.one).error().code == Errc::disconnected);
  const StageChange alone{
      .change = "2", .members = {"server1"}, .files = {{FileKind::corosync_conf, "alone"}}, .nodes = {}};
  REQUIRE(change_hosts(lab.one, alone));
  CHECK(lab.one.in_force == "alone");
}

}  // namespace duet::setup
