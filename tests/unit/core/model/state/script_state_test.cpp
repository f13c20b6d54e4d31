// SPDX-License-Identifier: Apache-2.0
// What verdicts mean. script_orders_test.cpp has the states of the notify scripts.
#include "core/model/state/script_state.hpp"

#include "core/model/reports/public_text.hpp"
#include "tests/catch.hpp"

namespace duet {

TEST_CASE("script state: a weight counts as in keepalived, and an awaited verdict as the better one", "[model]") {
  const auto effects = [](int weight, bool reverse) {
    std::vector<int> all;
    for (const char* verdict : {"passes", "fails: why", "", "unknown; it cannot run: why"})
      all.push_back(weight_in_force({"VIP", "up", {}, weight, reverse}, TrackerVerdict::read(verdict)));
    return all;
  };
  CHECK(effects(20, false) == std::vector{20, 0, 20, 0});
  CHECK(effects(-20, false) == std::vector{0, -20, 0, 0});
  CHECK(effects(20, true) == std::vector{-20, 0, 0, 0});
  CHECK(effects(-20, true) == std::vector{0, 20, 20, 0});
  CHECK(is_fault({"VIP", "up"}, TrackerVerdict::read("fails; it cannot run: why")));
  CHECK(is_fault({"VIP", "up", {}, 0, true}, TrackerVerdict::read("passes")));
  CHECK_FALSE(is_fault({"VIP", "up", {}, -1}, TrackerVerdict::read("fails")));
}

TEST_CASE("script state: readers get a verdict, but not the words of others", "[model]") {
  const PublicText filter;
  const std::string own = "fails: the script exited with code 1";
  CHECK(filter.attribute("tracker:VIP:up", own) == own);
  const auto shown = TrackerVerdict::read(filter.attribute("tracker:VIP:up", "fails: s3cret; it cannot run: s3cret"));
  CHECK(shown.kind == TrackerVerdict::Kind::fails);
  CHECK_FALSE(shown.obstacle.empty());
  CHECK_FALSE(shown.text().contains("s3cret"));
}

}  // namespace duet
