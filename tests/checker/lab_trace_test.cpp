// SPDX-License-Identifier: Apache-2.0
// Files of two nodes become one trace; what is no trace is refused.
#include "tests/checker/lab_trace.hpp"

#include <sstream>

#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

using namespace duet;
using namespace duet::checker;

namespace {

Trace read(const std::string& text) {
  std::istringstream file{text};
  auto trace = read_trace(file);
  REQUIRE(trace);
  return *trace;
}

std::string line(const TraceEvent& event, Duration at) {
  return to_json_line(event, at.count()) + "\n";
}

/// "boot n1/a", ...
std::vector<std::string> told(const Trace& trace) {
  std::vector<std::string> all;
  for (const auto& [at, event] : trace) {
    all.push_back(std::string{to_string(event.kind)} + " n" + std::to_string(event.node) + "/" + event.boot);
  }
  return all;
}

/// Two duetds that have joined, as they trace it; and who looks from outside.
const std::string n1_trace = R"(
  1 n1/a proc_start process=duetd
  1 n1/a store_load epoch=1 index=4 hash=g
  2 n1/a view members=1,2 joined=2 ring=3
  2 n1/a view corosync=1,2 quorate=yes
  2.1 n1/a commit_durable step=join target=1 target_boot=a
  2.2 n1/a join member=1 member_boot=a step=joined
  3 n1/a join member=2 member_boot=b step=hello
  3.1 n1/a commit_durable step=join target=2 target_boot=b
  4 n1/a op_end resource=r action=probe op=1.1.1 status=done rc=7
  5 n1/a join member=2 member_boot=b step=joined
)";
const std::string n2_trace = R"(
  1 n2/b proc_start process=duetd
  1 n2/b store_load epoch=1 index=4 hash=g
  2 n2/b view members=1,2 joined=2 ring=3
  2 n2/b view corosync=1,2 quorate=yes
  2.1 n2/b commit_durable step=join target=1 target_boot=a
  3 n2/b join member=1 member_boot=a step=hello
  3.1 n2/b commit_durable step=join target=2 target_boot=b
  4 n2/b op_end resource=r action=probe op=1.2.1 status=done rc=7
  5 n2/b join member=2 member_boot=b step=joined
)";
const std::string outside = "0 n1/a boot\n0 n2/b boot\n";

std::set<std::string> caught_with(const std::string& more) {
  std::set<std::string> ids;
  for (const Judgement& checker :
       judge(merge_traces({trace_of(n1_trace), trace_of(n2_trace), trace_of(outside), trace_of(more)}))) {
    if (!checker.violations.empty()) ids.insert(checker.id);
  }
  return ids;
}

}  // namespace

TEST_CASE("lab trace: a line is read as it was written", "[checker]") {
  const TraceEvent event{TraceKind::op_begin, 2, "b", 3, {{"resource", "a \"b\""}, {"op", "1.2.1"}}};
  const Trace trace = read(line(event, 12'345'678'901'234ns));
  REQUIRE(trace.size() == 1);
  CHECK(trace[0].at == 12'345'678'901'234ns);
  CHECK(trace[0].event.kind == event.kind);
  CHECK(trace[0].event.node == 2);
  CHECK(trace[0].event.boot == "b");
  CHECK(trace[0].event.start == 3);
  CHECK(trace[0].event.text == event.text);
}

TEST_CASE("lab trace: both nodes in the order of time, with their boots", "[checker]") {
  const TraceEvent unknown{TraceKind::decision, 1, "", 0, {}};
  const TraceEvent one{TraceKind::decision, 1, "a", 1, {}};
  const TraceEvent again{TraceKind::decision, 1, "a", 2, {}};
  const TraceEvent other{TraceKind::decision, 1, "c", 1, {}};
  const TraceEvent two{TraceKind::join, 2, "b", 1, {}};
  const Trace first = read(line(unknown, 1s) + line(one, 3s) + line(again, 4s) + line(other, 5s));
  const Trace second = read(line(two, 2s));
  const std::vector<std::string> expected{"boot n1/a",      "decision n1/a", "boot n2/b",
                                          "join n2/b",      "decision n1/a", "decision n1/a",
                                          "power_off n1/a", "boot n1/c",     "decision n1/c"};
  CHECK(told(merge_traces({first, second})) == expected);
}

TEST_CASE("lab trace: a line that is being written is left out, one that is none is refused", "[checker]") {
  const std::string good = line(TraceEvent{TraceKind::join, 1, "a", 1, {}}, 1s);
  CHECK(read(good + "{\"t\":2.0,\"ki").size() == 1);
  std::istringstream file{good + "{\"t\":2.0,\"kind\":\"no such kind\"}\n"};
  const auto refused = read_trace(file);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().what == "line 2 is no trace event");
}

TEST_CASE("lab trace: duet-execd names its boot only, the node is that of the boot", "[checker]") {
  const Trace trace = merge_traces({trace_of("2 n0/a exec_begin resource=r"), trace_of("1 n2/a boot")});
  CHECK(told(trace) == std::vector<std::string>{"boot n2/a", "exec_begin n2/a"});
}

TEST_CASE("lab trace: without a trace of duet-execd, duetd's word has to do for what a fence agent said", "[checker]") {
  const Trace duetd = trace_of("1 n1/a decision rule=device_answered device=d run=7");
  CHECK(told(merge_traces({duetd})) == std::vector<std::string>{"boot n1/a", "dev_result n1/a", "decision n1/a"});
  const Trace execd = trace_of("0.5 n0/a dev_result action=metadata run=6 rc=0");
  CHECK(told(merge_traces({duetd, execd})) ==
        std::vector<std::string>{"boot n1/a", "dev_result n1/a", "decision n1/a"});
  CHECK(merge_traces({duetd, execd})[1].event.get("run") == "6");
}

TEST_CASE("lab trace: a node ends after its last word, and once", "[checker]") {
  const Trace trace = merge_traces({trace_of("1 n1/a decision\n3 n1/a decision\n9 n1/c decision"),
                                    trace_of("0.5 n1/a boot\n2.9 n1/a power_off\n8 n1/c boot")});
  CHECK(told(trace) == std::vector<std::string>{"boot n1/a", "decision n1/a", "decision n1/a", "power_off n1/a",
                                                "boot n1/c", "decision n1/c"});
}

TEST_CASE("lab trace: each checker that judges there catches what it is for", "[checker]") {
  CHECK(caught_with("").empty());
  const auto [id, bad] = GENERATE(table<std::string, std::string>({
      {"S1a", R"(
  6 n1/a truth_up resource=r
  7 n2/b truth_up resource=r)"},
      {"S2", R"(
  6 n0/a exec_end resource=r action=stop op=2.1.1 run=3 status=timed_out rc=0
  7 n2/b op_begin resource=r action=start op=2.9.1 run=9 mode=normal)"},
      {"S3a", "6 n1/a admin_resp client=1 what=edit result=ok epoch=1 index=5"},
      {"S3b", R"(
  6 n1/a view members=1 left=2 ring=4
  7 n1/a commit_durable step=entry epoch=1 index=5 hash=h previous_hash=g
  8 n1/a admin_resp client=1 what=edit result=ok epoch=1 index=5)"},
      {"S3c", R"(
  6 n1/a commit_durable step=entry epoch=1 index=5 hash=h previous_hash=g
  6 n1/a commit_durable step=committed epoch=1 index=5 hash=h
  7 n1/a store_load epoch=1 index=4 hash=g)"},
      {"S3d", R"(
  6 n1/a commit_durable step=entry epoch=1 index=5 hash=h previous_hash=g
  6 n1/a commit_durable step=committed epoch=1 index=5 hash=h
  7 n2/b commit_durable step=entry epoch=1 index=5 hash=i previous_hash=g
  7 n2/b commit_durable step=committed epoch=1 index=5 hash=i)"},
      {"S4", R"(
  6 n1/a fence_cause target=2 target_boot=b cause=1 cause_kind=lost
  7 n1/a fence_dispatch target=2 target_boot=b cause=1 cause_kind=lost run=1)"},
      {"S5", R"(
  6 n1/a fence_dispatch target=2 target_boot=b cause=1 cause_kind=lost run=1
  6 n2/b fence_dispatch target=1 target_boot=a cause=1 cause_kind=lost run=1
  7 n1/a power_off
  7 n2/b power_off)"},
      {"S6", R"(
  6 n1/a view members= ring=0
  7 n1/a op_begin resource=r action=start op=2.1.1 run=9 mode=normal)"},
      {"S7", R"(
  6 n1/a fence_dispatch target=2 target_boot=b cause=1 cause_kind=lost run=1
  7 n0/a dev_result action=off run=1 rc=1
  8 n2/b power_off
  9 n1/a fence_done target=2 target_boot=b cause=1 result=ok)"},
      {"S8", R"(
  6 n1/a fence_done target=2 target_boot=b cause=1 result=ok
  7 n1/a evidence id=E3-1 evidence_kind=E3 target=2 target_boot=b)"},
      {"S9", R"(
  6 n0/a exec_begin resource=r action=start op=2.1.1 run=3
  7 n0/a exec_begin resource=r action=stop op=2.2.1 run=4)"},
      {"S11", R"(
  6 n1/a commit_durable step=committed epoch=1 index=5 hash=h
  6 n1/a config hash=h maintenance_mode=yes
  9 n1/a op_begin resource=r action=stop op=2.1.1 run=3)"},
      {"S12", R"(
  6 n1/a op_begin resource=r action=start op=2.1.1 run=3 mode=inplace
  8 n0/a exec_begin resource=r action=start op=2.1.1 run=3)"},
      {"S18", R"(
  6 n1/a commit_durable step=committed epoch=1 index=5 hash=h
  6 n1/a config hash=h stonith=no
  9 n1/a fence_dispatch target=2 target_boot=b cause=1 cause_kind=lost run=1)"},
      {"S18", R"(
  6 n1/a commit_durable step=entry epoch=1 index=2 hash=h previous_hash=g nodes=1,2, devices=d:1,2,;
  6 n1/a commit_durable step=committed epoch=1 index=2 hash=h
  7 n0/a dev_result action=monitor run=8 rc=1
  7 n1/a decision rule=device_answered device=d run=8
  9 n1/a op_begin resource=r action=start op=2.1.1 run=3 mode=normal)"},
      {"L5", R"(
  6.1 n1/a fence_done result=failed
  6.2 n1/a fence_done result=failed
  6.3 n1/a fence_done result=failed
  6.4 n1/a fence_done result=failed
  6.5 n1/a fence_done result=failed
  6.6 n1/a fence_done result=failed
  6.7 n1/a fence_done result=failed
  6.8 n1/a fence_done result=failed)"},
  }));
  INFO(id);
  CHECK(caught_with(bad).contains(id));
}
