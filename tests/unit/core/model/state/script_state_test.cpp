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

TEST_CASE("script state: readers get the whole verdict", "[model]") {
  const std::string verdict = "fails: the chunked body is cut off; it cannot run: the user nobody does not exist";
  CHECK(PublicText{}.attribute("tracker:VIP:up", verdict) == verdict);
}

}  // namespace duet
