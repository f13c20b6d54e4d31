// SPDX-License-Identifier: Apache-2.0
// How much of an agent's output reaches the log.
#include "daemon/execd/runs/agent_log.hpp"

#include <vector>

#include "tests/catch.hpp"

namespace duet::execd {

namespace {

struct LogBench {
  std::vector<std::string> lines;
  std::vector<log::Level> levels;
  AgentLog agents{[this](log::Level level, std::string_view text) {
    levels.push_back(level);
    lines.emplace_back(text);
  }};
};

std::string numbered_lines(int count) {
  std::string text;
  for (int i = 1; i <= count; ++i) text += "line " + std::to_string(i) + '\n';
  return text;
}

}  // namespace

TEST_CASE("agent log: each line names resource and action, and keeps its severity", "[execd]") {
  LogBench bench;
  bench.agents.write({"db", "start", false, true}, "Dec 28 23:00:01 ERROR: no licence\nINFO: bye\nno spool\n", {});
  CHECK(bench.lines == std::vector<std::string>{"db start: no licence", "db start: bye", "db start: no spool"});
  CHECK(bench.levels == std::vector{log::Level::error, log::Level::info, log::Level::warning});
}

TEST_CASE("agent log: a monitor that repeats itself is logged once", "[execd]") {
  LogBench bench;
  for (const char* output : {"pid 10 is well", "pid 11 is well", "it is slow", "it is slow"}) {
    bench.agents.write({"db", "monitor", true, false}, output, {});
  }
  CHECK(bench.lines == std::vector<std::string>{"db monitor: pid 10 is well", "db monitor: it is slow"});
}

TEST_CASE("agent log: a flood is cut, and silences neither a failure nor another resource", "[execd][R28]") {
  LogBench bench;
  bench.agents.write({"db", "start"}, numbered_lines(1000), {});
  REQUIRE(bench.lines.size() == 41);
  CHECK(bench.lines[10] == "db start: [960 lines omitted]");
  CHECK(bench.lines.back() == "db start: line 1000");
  for (int i = 0; i < 10; ++i) bench.agents.write({"db", "start"}, numbered_lines(10), {});
  CHECK(bench.lines.size() == 100);
  bench.agents.write({"db", "stop", false, true}, "busy", {});
  bench.agents.write({"web", "start"}, "fine", {});
  CHECK(bench.lines.size() == 102);
  bench.agents.write({"db", "start"}, "again", Instant{} + 1min);
  CHECK(bench.lines.back() == "db start: again [41 earlier lines suppressed]");
}

}  // namespace duet::execd
