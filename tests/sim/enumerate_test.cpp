// SPDX-License-Identifier: Apache-2.0
// The exhaustive enumeration: numbers that mean the same each time, nothing twice, all kinds early; and the report of
// what its faults met, which grows over the slices of a campaign.
#include "tests/sim/enumerate.hpp"

#include <algorithm>
#include <set>

#include "tests/catch.hpp"
#include "tests/sim/coverage.hpp"

using namespace duet;
using namespace duet::sim;

TEST_CASE("enumeration: each single fault has one number", "[sim]") {
  Enumeration singles{1};
  std::set<std::string> plans;
  for (std::uint64_t number = 1; number <= singles.size(); ++number) plans.insert(to_text(*singles.plan(number)));
  CHECK(plans.size() == singles.size());
}

TEST_CASE("enumeration: a few hundred numbers in a row have faults of most kinds", "[sim]") {
  Enumeration singles{1};
  std::set<std::string> kinds;
  for (std::uint64_t number = 1; number <= 300; ++number) kinds.insert(singles.plan(number)->faults.back().kind);
  const auto accidents = std::count_if(fault_kinds().begin(), fault_kinds().end(), is_accident);
  CHECK(kinds.size() * 10 > static_cast<std::size_t>(accidents) * 9);
}

TEST_CASE("enumeration: pairs and triples are in the order of their times, and a slice can begin anywhere", "[sim]") {
  for (const std::size_t faults : {2U, 3U}) {
    CAPTURE(faults);
    Enumeration through{faults};
    std::set<std::string> plans;
    for (std::uint64_t number = 1; number <= 20; ++number) {
      const std::optional<sim::Plan> plan = through.plan(number);
      REQUIRE(plan.has_value());
      plans.insert(to_text(*plan));
      const auto earlier = [](const Fault& a, const Fault& b) { return a.at < b.at; };
      CHECK(std::is_sorted(plan->faults.begin(), plan->faults.end(), earlier));
      if (number == 20) CHECK(to_text(*Enumeration{faults}.plan(number)) == to_text(*plan));
    }
    CHECK(plans.size() == 20);
  }
}

TEST_CASE("course: a fault that waits for its opportunity changes no state, one that strikes changes all", "[sim]") {
  const std::string text = "seed 21\nsmall\nfault 62.000s command n1 0.000s 0 update r1 7\n";
  const auto with = [&](const std::string& more) { return course(*parse_plan(text + more), 62s, 70s); };
  const std::vector<Step> undisturbed = with("");
  REQUIRE(undisturbed.size() > 5);
  const auto visited = [&](const std::vector<Step>& other) {
    return std::count_if(undisturbed.begin(), undisturbed.end(),
                         [&](const Step& step) { return std::find(other.begin(), other.end(), step) != other.end(); });
  };
  CHECK(visited(with("fault 62.000s fence-fail d1 8.000s 7\n")) == std::ssize(undisturbed));
  CHECK(visited(with("fault 62.000s kill-duetd n1 1.000s 7\n")) == 0);
}

TEST_CASE("coverage: the numbers of a report are read again", "[sim]") {
  const Coverage reached{{"power-loss/solo", 3}, {"power-loss/joined", 120}, {"rotate/nothing", 1}};
  const std::string report = coverage_report(reached);
  CHECK(report.find("2 of ") != std::string::npos);
  CHECK(report.find("1 of them 100 times") != std::string::npos);
  CHECK(read_coverage(report) == Coverage{{"power-loss/solo", 3}, {"power-loss/joined", 120}});
  CHECK(read_coverage("").empty());
}
