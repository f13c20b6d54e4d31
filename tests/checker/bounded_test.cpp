// SPDX-License-Identifier: Apache-2.0
// S22: what grows.
#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

using duet::checker::violates;

namespace {

std::string resting(const std::string& lengths) {
  return "5 n1/a resource_use rest=yes resources=2 " + lengths + "\n";
}

}  // namespace

TEST_CASE("bounded: what duet-execd keeps does not grow", "[checker][S22]") {
  CHECK_FALSE(violates("S22", "5 n1/a exec_begin resource=r action=monitor run=3 kept=12\n"));
  CHECK(violates("S22", "5 n1/a exec_begin resource=r action=monitor run=3 kept=101\n"));
}

TEST_CASE("bounded: a queue or a history above its maximum is caught", "[checker][S22]") {
  CHECK_FALSE(violates("S22", "5 n1/a resource_use events=1000 writes=100\n"));
  CHECK(violates("S22", "5 n1/a resource_use events=1001\n"));
  CHECK(violates("S22", "5 n1/a resource_use writes=101\n"));
}

TEST_CASE("bounded: what stays in a queue or a table from one rest to the next is caught", "[checker][S22]") {
  const std::string waits = resting("requests=1");
  CHECK(violates("S22", waits + waits + waits));
  CHECK_FALSE(violates("S22", waits + waits + resting("requests=0") + waits));
  CHECK_FALSE(violates("S22", waits + waits + "5 n1/a proc_start process=duetd\n" + waits));
  CHECK(violates("S22", resting("lanes=3") + resting("lanes=3") + resting("lanes=3")));
  CHECK_FALSE(violates("S22", resting("lanes=2") + resting("lanes=2") + resting("lanes=2")));
}
