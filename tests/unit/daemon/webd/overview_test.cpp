// SPDX-License-Identifier: Apache-2.0
// When the overview, which the page shares with the terminal, says "ready" or shows green.
#include "status/overview.hpp"

#include "tests/unit/core/health/served_pair.hpp"

namespace duet::cli {
namespace {

struct GroupedPair : ServedPair {
  GroupedPair() { view.effective.groups = {{"both", {"mariadb", "db"}, {}}}; }
  /// The service's state and failover, each with its colour.
  [[nodiscard]] std::string verdicts() const {
    constexpr std::array colours{"green", "yellow", "red", "magenta", "plain"};
    const auto row = overview_tables(view, model(), {})[1].at(1);
    const auto told = [&](const OverviewCell& cell) {
      return concat(cell.text, " ", colours.at(static_cast<std::size_t>(cell.tone.value_or(Tone::neutral))));
    };
    return told(row[1]) + ", " + told(row[4]);
  }
  void disable(std::size_t member) {
    view.effective.primitives[member].meta["target-role"] = "Stopped";
    set(view.effective.primitives[member].id, a, Activity::stopped);
  }
};

TEST_CASE_METHOD(GroupedPair, "overview: a service is green only if all its members serve", "[webd][status]") {
  CHECK(verdicts() == "Started green, ready green");
  SECTION("disabled") {
    disable(1);
    CHECK(verdicts() == "Partly disabled yellow, not ready yellow");
    disable(0);
    CHECK(verdicts() == "Stopped (disabled) plain, - plain");
  }
  SECTION("down") {
    set("db", a, Activity::stopped);
    CHECK(verdicts() == "Stopped red, not ready yellow");
  }
  SECTION("restarted again and again") {
    set("db", a, Activity::running).quick_failures = 5;
    view.state.resources["db"].last_node = a;
    CHECK_THAT(verdicts(), Catch::StartsWith("Started yellow"));
  }
  SECTION("unmanaged") {
    view.effective.primitives[1].meta["is-managed"] = "false";
    CHECK(verdicts() == "Started (unmanaged) yellow, not ready yellow");
  }
}

TEST_CASE_METHOD(GroupedPair, "overview: a failover is ready only if the survivor could fence", "[webd][status]") {
  view.devices[0].healthy = false;  // as the active node sees it
  CHECK(verdicts() == "Started green, ready green");
  view.devices[1].healthy = false;
  CHECK(verdicts() == "Started green, not ready yellow");
  SECTION("a second device") {
    view.effective.devices.push_back(view.effective.devices.front());
    view.effective.devices.back().id = "spare";
    view.devices.push_back({"spare", b, true, true, "", 0});
    CHECK(verdicts() == "Started green, ready green");
    view.effective.levels = {{a, 1, {"power", "spare"}}};
    CHECK(verdicts() == "Started green, not ready yellow");
  }
  SECTION("no fencing") {
    view.effective.properties["stonith-enabled"] = "false";
    CHECK(verdicts() == "Started green, no fencing yellow");
  }
}

TEST_CASE_METHOD(GroupedPair, "overview: each address of a service has a line", "[webd][status]") {
  for (Primitive& member : view.effective.primitives) {
    member.agent.type = "IPaddr2";
    member.parameters["ip"] = member.id == "db" ? "2001:db8::2" : "192.0.2.1";
  }
  CHECK_THAT(overview_text(view, model(), {}, {}), Catch::Contains("both     Started  a     192.0.2.1    ready     -\n"
                                                                   "                        2001:db8::2\n"));
}

}  // namespace
}  // namespace duet::cli
