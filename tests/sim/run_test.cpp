// SPDX-License-Identifier: Apache-2.0
// A run is a function of its plan: two runs give one trace. Nothing is found in a quiet cluster, and every experiment
// of the liveness phase is reached.
#include "tests/sim/run.hpp"

#include <algorithm>

#include "tests/catch.hpp"
#include "tests/sim/world.hpp"

using namespace duet;
using namespace duet::sim;

TEST_CASE("run: the same plan gives the same trace twice", "[sim]") {
  for (const std::uint64_t seed : {3U, 14U, 77U}) {
    CAPTURE(seed);
    const Outcome first = run_plan(draw_plan(seed));
    const Outcome second = run_plan(draw_plan(seed));
    CHECK(first.trace_hash == second.trace_hash);
    CHECK(first.events == second.events);
  }
}

TEST_CASE("run: the checks of the simulator itself see a run that is another one", "[sim][S13]") {
  const sim::Plan plan = *parse_plan("seed 21\nsmall\nfault 62.000s kill-duetd n1 1.000s 7\n");
  const Outcome usual = run_plan(plan);
  const Outcome later = run_plan(*parse_plan("seed 21\nsmall\nfault 62.001s kill-duetd n1 1.000s 7\n"));
  CHECK(check_itself(plan, usual, SelfCheck::twice, "", "") == 0);
  CHECK(check_itself(plan, usual, SelfCheck::with_noise, "", "") == 0);
  CHECK(check_itself(plan, later, SelfCheck::twice, "", "") == 13);
  CHECK(check_itself(plan, later, SelfCheck::with_noise, "", "") == 11);
}

TEST_CASE("run: the wall times in a heartbeat do not change its way over a narrow link", "[sim][S13]") {
  const sim::Plan plan = *parse_plan(R"(seed 163104648155
option consensus_ms 300
option power_check 1
fault 61.558s admin n2 0.000s 443146
fault 122.316s admin n2 0.000s 434632
fault 128.916s narrow-link link 118.896s 599538
fault 143.040s fence-race link 10.586s 752009
fault 166.638s admin n1 0.000s 807982
fault 170.258s admin n2 0.000s 437309
fault 181.683s admin n2 0.000s 358686
fault 196.916s break-cpg n1 0.727s 759621
)");
  CHECK(check_itself(plan, run_plan(plan), SelfCheck::with_noise, "", "") == 0);
}

TEST_CASE("run: a cluster without faults and without an administrator violates nothing", "[sim]") {
  sim::Plan plan = draw_plan(5);
  plan.faults.clear();
  const Outcome outcome = run_plan(plan);
  CHECK_FALSE(outcome.violation.has_value());
  CHECK(outcome.virtual_time >= 1800s);
}

TEST_CASE("run: a trace goes out as one JSON object for each line", "[sim]") {
  sim::Plan plan = draw_plan(5);
  plan.faults.clear();
  plan.options["virtual_s"] = 100;
  std::size_t lines = 0;
  const Outcome outcome = run_plan(plan, [&](const std::string& line) {
    ++lines;
    CHECK(line.front() == '{');
    CHECK(line.back() == '}');
  });
  CHECK(lines > 100);
  CHECK(outcome.exit_status() == 0);
}

TEST_CASE("run: the link is whole when the trace says that its faults are over", "[sim]") {
  const std::string faults = GENERATE("fault 1.000s flap link 10.000s 1", "fault 1.000s packet-loss link 10.000s 1",
                                      "fault 1.000s heal-in-delay link 2.000s 1",
                                      "fault 1.000s cut-link link 0.001s 1\nfault 1.002s cut-one-way n1 1.000s 1");
  int broken = 0;
  for (std::uint64_t salt = 1; salt <= 100; ++salt) {
    CAPTURE(faults, salt);
    sim::Plan plan = *parse_plan("seed 21\nsmall\n" + faults + "\n");
    plan.faults.front().salt = salt;
    checker::Suite suite;
    Recorder recorder{suite, nullptr, nullptr};
    Duration over{0};
    recorder.on_event([&](Duration now, const TraceEvent& event) { over = checker::fault_end(now, event); });
    World world{plan, recorder};
    const auto whole = [&] { return world.corosync.hears(0) && world.corosync.hears(1); };
    world.schedule_faults();
    world.scheduler.run_until(2s);
    if (!whole()) ++broken;
    world.scheduler.run_until(over);
    REQUIRE(whole());
  }
  CHECK(broken > 0);
}

TEST_CASE("run: wake-ups come late, by 20 ms at most", "[sim]") {
  sim::Plan plan = draw_plan(5);
  plan.faults.clear();
  plan.options["virtual_s"] = 100;
  plan.options["net_us"] = 50;
  plan.options["duplicates"] = 0;
  // n1's own ticks, one second after the other: the state's digest is traced where they are delivered.
  std::vector<double> times;
  std::string self;
  static_cast<void>(run_plan(plan, [&](const std::string& line) {
    if (line.find("\"kind\":\"digest\",\"node\":1") == std::string::npos) return;
    if (self.empty()) self = "\"place\":\"" + line.substr(line.find("\"boot\":\"") + 8, 8);
    const double time = std::stod(line.substr(5));
    const bool quiet = time > 30 && time < 600;  // after the join, before all is probed anew: then ticks come sooner
    if (quiet && line.find(self) != std::string::npos) times.push_back(time);
  }));
  REQUIRE(times.size() > 50);
  double shortest = 2;
  double longest = 0;
  for (std::size_t i = 1; i < times.size(); ++i) {
    shortest = std::min(shortest, times[i] - times[i - 1]);
    longest = std::max(longest, times[i] - times[i - 1]);
  }
  CHECK(shortest > 0.99);
  CHECK(longest > 1.005);
  CHECK(longest < 1.03);
}
