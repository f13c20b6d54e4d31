// SPDX-License-Identifier: Apache-2.0
// S27: true records pass, and each kind of untruth is caught, also just outside the exemptions.
#include <map>

#include "core/base/format.hpp"
#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

namespace duet::checker {

namespace {

/// The service r has served on n1 since 5 s, both nodes tick until 99 s, and all is judged at 100 s.
bool is_untrue(std::multimap<int, std::string> lines, const std::string& rest = "") {
  std::string script = both_up + R"(
    4 n1/a join member=1 member_boot=a step=joined
    4 n2/b join member=1 member_boot=a step=joined
    4 n2/b join member=2 member_boot=b step=joined
    4 -- account what=services services=r>r,;q>q,;
    5 n1/a truth_up resource=r
    5 n1/a op_end resource=r action=start status=done rc=0
  )";
  for (int second = 5; second < 100; ++second) {
    for (const char* node : {"n1/a", "n2/b"})
      lines.emplace(second, formatted("{} digest place={} digest=1", node, second));
  }
  for (const auto& [second, line] : lines) script += formatted("{} {}\n", second, line);
  return violates("S27", script + "100 -- account what=rest " + rest + "\n");
}

std::pair<const int, std::string> record_line(const std::string& keys) {
  return {60, "n1/a account what=record service=r state=served " + keys};
}

/// Down from 30 to 40 s.
std::multimap<int, std::string> crash_of_r(std::multimap<int, std::string> more) {
  more.insert({{30, "n1/a truth_down resource=r"},
               {30, "n1/a op_end resource=r action=monitor status=done rc=7"},
               {40, "n1/a truth_up resource=r"},
               {40, "n1/a op_end resource=r action=start status=done rc=0"}});
  return more;
}

}  // namespace

TEST_CASE("account: an outage that never was is caught, unless the record admits its doubt", "[checker][S27]") {
  const auto phantom = record_line("down_ms=30000 lasted_ms=12000");
  CHECK(is_untrue({phantom}));
  CHECK_FALSE(is_untrue({record_line("down_ms=30000 lasted_ms=12000 unseen_ms=12000")}));
  CHECK_FALSE(is_untrue({phantom, {70, "n1/a account what=record service=r state=withdrawn down_ms=30000"}}));
  CHECK(is_untrue(
      {{100, "n1/a account what=record service=r state=down down_ms=30000 lasted_ms=70000 unseen_ms=70000"}}));
  CHECK_FALSE(is_untrue({phantom, {20, "-- fault fault=clock-step target=n1"}}));
  CHECK_FALSE(is_untrue({phantom, {50, "-- account what=services services=r>r,q,;"}}));
  CHECK(is_untrue({phantom, {53, "-- account what=services services=r>r,q,;"}}));
  CHECK_FALSE(is_untrue({phantom, {40, "n2/b evidence evidence_kind=E6 target=1 target_boot=a"}}));
  CHECK(is_untrue({phantom, {43, "n2/b evidence evidence_kind=E6 target=1 target_boot=a"}}));
}

TEST_CASE("account: a real outage needs a record with its length and cause", "[checker][S27]") {
  CHECK_FALSE(is_untrue(crash_of_r({record_line("down_ms=30000 lasted_ms=10000 cause=failure")})));
  CHECK(is_untrue(crash_of_r({})));
  CHECK_FALSE(is_untrue(crash_of_r({record_line("down_ms=30000 lasted_ms=10000 cause=command began_unseen=yes")})));
  for (const char* keys :
       {"down_ms=30000 lasted_ms=9000 cause=failure", "down_ms=30000 lasted_ms=11000 cause=failure",
        "down_ms=30000 lasted_ms=10000 cause=command", "down_ms=30000 lasted_ms=10000 cause=failure unseen_ms=9000"}) {
    CAPTURE(keys);
    CHECK(is_untrue(crash_of_r({record_line(keys)})));
  }
  CHECK(is_untrue(crash_of_r({record_line("down_ms=30000 lasted_ms=10000 cause=failure"),
                              {35, "n1/a op_end resource=r action=start status=done rc=1"}})));
}

TEST_CASE("account: a record may have a doubt in maintenance", "[checker][S27]") {
  const auto after = [](const std::string& left_alone) {
    return is_untrue(crash_of_r({{10, "-- account what=services services=r>r,;q>q,; left_alone=" + left_alone},
                                 record_line("down_ms=30000 lasted_ms=10000 cause=failure unseen_ms=9000")}));
  };
  CHECK_FALSE(after("r"));
  CHECK(after("q"));
}

TEST_CASE("account: the record of a power loss names the node, unless a failure came first in a split",
          "[checker][S27]") {
  const auto loss = [](const std::string& keys, bool is_split) {
    std::multimap<int, std::string> lines{{30, "n1/a power_off why=fenced"},
                                          {30, "n1/a truth_down resource=r"},
                                          {40, "n2/b truth_up resource=r"},
                                          record_line("down_ms=29000 lasted_ms=11000 unseen_ms=2000 " + keys)};
    if (is_split) lines.emplace(27, "-- fault fault=cut-link target=link length_ms=9000");
    return is_untrue(lines);
  };
  CHECK_FALSE(loss("cause=fencing lost=1", true));
  CHECK(loss("cause=fencing lost=2", true));
  CHECK_FALSE(loss("cause=failure", true));
  CHECK(loss("cause=failure", false));
  CHECK_FALSE(is_untrue({{29, "n1/a truth_down resource=r"},
                         {30, "n1/a power_off why=fenced"},
                         {40, "n2/b truth_up resource=r"},
                         record_line("down_ms=29000 lasted_ms=11000 cause=failure")}));
}

TEST_CASE("account: a power-off needs no record amid a disable, or of what a leave has left alone", "[checker][S27]") {
  const auto after = [](int second, const std::string& keys, const std::string& why) {
    return is_untrue({{second, "-- account what=services services=r>r,;q>q,; " + keys},
                      {30, "n1/a power_off why=" + why},
                      {30, "n1/a truth_down resource=r"},
                      {40, "n2/b truth_up resource=r"}});
  };
  CHECK_FALSE(after(30, "disabled=q", "power"));
  CHECK(after(29, "disabled=q", "power"));
  CHECK_FALSE(after(20, "left_alone=r", "shutdown"));
  CHECK(after(20, "left_alone=r", "power"));
  CHECK(after(20, "left_alone=q", "shutdown"));
}

TEST_CASE("account: a fencing that fails after one has succeeded has delayed nothing", "[checker][S27]") {
  const auto after = [](const std::string& first) {
    return is_untrue({{30, "n1/a power_off why=fenced"},
                      {30, "n1/a truth_down resource=r"},
                      {31, "n2/b fence_done target=1 target_boot=a result=" + first},
                      {35, "n2/b fence_done target=1 target_boot=a result=failed"},
                      {40, "n2/b truth_up resource=r"},
                      record_line("down_ms=30000 lasted_ms=10000 cause=fencing lost=1")});
  };
  CHECK_FALSE(after("ok"));
  CHECK(after("failed"));
}

TEST_CASE("account: a stop needs no record only while a service is disabled", "[checker][S27]") {
  std::multimap<int, std::string> lines{{30, "n1/a op_begin resource=r action=stop"},
                                        {30, "n1/a truth_down resource=r"},
                                        {40, "n1/a truth_up resource=r"}};
  CHECK(is_untrue(lines));
  lines.emplace(29, "-- account what=services services=r>r,;q>q,; disabled=q");
  CHECK_FALSE(is_untrue(lines));
}

TEST_CASE("account: a stop after a command may name a failure only if there was one", "[checker][S27]") {
  std::multimap<int, std::string> lines{{50, "n1/a admin_req client=1 what=edit"},
                                        {50, "n1/a op_begin resource=r action=stop"},
                                        {50, "n1/a truth_down resource=r"},
                                        {55, "n1/a truth_up resource=r"},
                                        record_line("down_ms=50000 lasted_ms=5000 cause=failure")};
  CHECK(is_untrue(lines));
  lines.emplace(10, "n1/a op_end resource=q action=start status=done rc=1");
  CHECK_FALSE(is_untrue(lines));
}

TEST_CASE("account: a stop after a command may have another cause if a fault has just ended", "[checker][S27]") {
  const auto after_fault = [](const std::string& length_ms) {
    return is_untrue({{10, "-- fault fault=run-full target=n2 length_ms=" + length_ms},
                      {50, "n1/a admin_req client=1 what=edit"},
                      {50, "n1/a op_begin resource=r action=stop"},
                      {50, "n1/a truth_down resource=r"},
                      {55, "n1/a truth_up resource=r"},
                      record_line("down_ms=50000 lasted_ms=5000 cause=rule")});
  };
  CHECK_FALSE(after_fault("20000"));
  CHECK(after_fault("19900"));
}

TEST_CASE("account: a record may be missing only if each witness has ended before it was safe", "[checker][S27]") {
  const auto ends = [](int second, const char* node) {
    return std::pair<const int, std::string>{second, formatted("{} proc_exit process=duetd", node)};
  };
  CHECK_FALSE(is_untrue(crash_of_r({ends(47, "n1/a"), ends(47, "n2/b")})));
  CHECK(is_untrue(crash_of_r({ends(47, "n1/a"), ends(49, "n2/b")})));
}

TEST_CASE("account: a witness cannot know the end of an outage on a peer that it has not met again", "[checker][S27]") {
  const auto back_on = [](const std::string& node) {
    return is_untrue({{30, "n1/a power_off why=power"},
                      {30, "n1/a truth_down resource=r"},
                      {40, node + " truth_up resource=r"},
                      {60, "n2/b proc_exit process=duetd"}});
  };
  CHECK_FALSE(back_on("n1/a"));
  CHECK(back_on("n2/b"));
}

TEST_CASE("account: the nodes tell the same, unless a heartbeat was damaged since the join", "[checker][S27]") {
  const std::pair<const int, std::string> damage{20, "n1/a msg_reject unreadable=yes from=2"};
  CHECK(is_untrue({}, "difference=some"));
  CHECK_FALSE(is_untrue({damage}, "difference=some"));
  CHECK(is_untrue({damage, {30, "n1/a join member=2 member_boot=b step=joined"}}, "difference=some"));
}

}  // namespace duet::checker
