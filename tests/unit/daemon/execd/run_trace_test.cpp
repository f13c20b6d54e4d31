// SPDX-License-Identifier: Apache-2.0
// What duet-execd traces of its runs: each begin once, each end that was one.
#include "daemon/execd/runs/run_trace.hpp"

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "tests/catch.hpp"

using namespace duet;
using namespace duet::execd;

namespace {

RunEnded end(std::uint64_t run, OpStatus status, int code = 0) {
  RunEnded ended{run, {}, {}};
  ended.outcome.status = status;
  ended.outcome.exit_code = code;
  return ended;
}

RunAgent run_order(std::uint64_t run) {
  RunAgent order;
  order.run = run;
  order.op = {1, static_cast<std::uint32_t>(run), NodeId{1}};
  order.resource = "r";
  order.action = Action::stop;
  return order;
}

}  // namespace

TEST_CASE("run trace: each beginning and end once, and nothing of what never began", "[execd]") {
  std::string folder = std::filesystem::temp_directory_path() / "duet-trace-XXXXXX";
  REQUIRE(::mkdtemp(folder.data()) != nullptr);
  auto file = TraceFile::open(folder + "/runs");
  REQUIRE(file);
  RunTrace trace{std::move(*file), BootId{"b"}};

  trace.adopt({KeptRun{1, {}, "r", Action::stop, {}, {}}, KeptRun{2, {}, "r", Action::stop, {}, OpOutcome{}}});
  trace.answered(RunBegun{1});  // repeated by this process
  trace.answered(end(1, OpStatus::done));
  for (std::uint64_t run = 3; run <= 5; ++run) trace.ordered(run_order(run));
  trace.answered(RunBegun{3});
  trace.answered(RunBegun{3});
  trace.answered(end(3, OpStatus::timed_out));
  trace.answered(end(4, OpStatus::voided));
  trace.answered(end(5, OpStatus::not_installed, 5));
  trace.ordered(RunFenceAgent{6, "fence_xvm", "off", {}, 1s});
  trace.answered(RunBegun{6});
  trace.answered(end(6, OpStatus::done, 1));

  std::vector<std::string> told;
  std::ifstream lines{folder + "/runs"};
  for (std::string line; std::getline(lines, line);) {
    const auto event = nlohmann::json::parse(line);
    CHECK(event["boot"] == "b");
    told.push_back(event["kind"].get<std::string>() + " " + event["run"].get<std::string>() + " " +
                   event.value("status", "") + event.value("rc", ""));
  }
  CHECK(told == std::vector<std::string>{"exec_end 2 done0", "exec_end 1 done0", "exec_begin 3 ",
                                         "exec_end 3 timed_out0", "exec_end 5 not_installed5", "dev_result 6 1"});
  std::filesystem::remove_all(folder);
}
