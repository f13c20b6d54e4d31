// SPDX-License-Identifier: Apache-2.0
// S23: traces that must be caught and traces that must pass.
#include <string>

#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

namespace {

bool breaks_s23(const std::string& after_the_fencing) {
  return duet::checker::violates("S23", R"(
    1 n2/b op_end resource=r1 action=stop status=done rc=1
    2 n1/a fence_done cause=F1 cause_kind=stop_failed target=2 target_boot=b result=ok
  )" + after_the_fencing);
}

const char* const s23_starts_again = R"(
  9 n1/a op_end resource=r1 action=start status=done rc=0
  10 n1/a join member=2 member_boot=c step=joined
  11 n2/c op_begin resource=r1 action=start mode=normal
)";

std::string s23_fenced_again_for(const std::string& resource) {
  return "12 n2/c op_end resource=" + resource + " action=stop status=done rc=1\n" +
         "13 n1/a fence_done cause=F2 cause_kind=stop_failed target=2 target_boot=c result=ok\n";
}

}  // namespace

TEST_CASE("S23: neither a second fencing nor a start for the same resource", "[checker]") {
  CHECK(breaks_s23(s23_starts_again));
  CHECK(breaks_s23(s23_fenced_again_for("r1")));
  CHECK_FALSE(breaks_s23(s23_fenced_again_for("r2")));
}

TEST_CASE("S23: a cleanup ends it, and a restart of the fencing node only before its ledger has it", "[checker]") {
  const std::string restart = "4 n1/a store_load\n";
  const std::string stored = "3 n1/a commit_durable step=caused_fencing resource=r1 target=2\n";
  CHECK_FALSE(breaks_s23(std::string{"3 n1/a admin_req client=1 what=cleanup\n"} + s23_starts_again));
  CHECK_FALSE(breaks_s23(restart + s23_starts_again));
  CHECK(breaks_s23(stored + restart + s23_starts_again));
}

TEST_CASE("S23: the fenced node is the last resort only when something has befallen the other one", "[checker]") {
  const auto breaks_after = [](const std::string& event) {
    return breaks_s23(
        "9 n1/a op_end resource=r1 action=start status=done rc=0\n"
        "10 n1/a join member=2 member_boot=c step=joined\n11 " +
        event + "\n12 n2/c op_begin resource=r1 action=start mode=normal\n");
  };
  CHECK_FALSE(breaks_after("n1/a op_end resource=r1 action=monitor status=done rc=7"));
  CHECK_FALSE(breaks_after("n1/a exec_end resource=r2 action=monitor interval_ms=9000 status=done rc=7"));
  CHECK(breaks_after("n1/a exec_end resource=r2 action=monitor interval_ms=9000 status=done rc=0"));
  CHECK_FALSE(breaks_after("n1/a power_off"));
  CHECK_FALSE(breaks_after("-- fault fault=packet-loss"));
  CHECK(breaks_after("n2/c fault fault=delayed-effect"));
  CHECK_FALSE(breaks_after("n1/a msg_send body=leave_wanted"));
  CHECK(breaks_after("n2/c msg_send body=leave_wanted"));
  CHECK(breaks_after("n1/a op_end resource=r1 action=stop status=done rc=0"));
  CHECK(breaks_after("n1/a op_end resource=r2 action=probe status=done rc=7"));
  CHECK(breaks_after("n2/c op_end resource=r2 action=monitor status=done rc=7"));
}
