// SPDX-License-Identifier: Apache-2.0
// S6: who was fenced and lives, and who has lost quorum.
#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

using duet::checker::violates;

namespace {

const std::string daemons_up = R"(
  0 n1/a boot
  0 n2/b boot
  1 n1/a proc_start process=duetd
  1 n2/b proc_start process=duetd
  2 n1/a view members=1 ring=3
  2 n1/a view corosync=1,2 quorate=yes
  3 n1/a evidence id=x evidence_kind=E3 target=2 target_boot=b
)";
const std::string hello_told =
    "4.9 n1/a view members=1,2 joined=2 ring=5\n"
    "4.9 n2/b view members=1,2 joined=1 ring=5\n"
    "5 n2/b join member=1 member_boot=a step=hello\n";
const std::string later_phase = "9 -- fault fault=phase target=later\n";

}  // namespace

TEST_CASE("standing: who hears that he was fenced goes down within a second", "[checker][S6]") {
  CHECK(violates("S6", daemons_up + hello_told + later_phase));
  CHECK_FALSE(violates("S6", daemons_up + hello_told + "5.1 n2/b self_fence\n" + later_phase));
  CHECK_FALSE(violates("S6", daemons_up + hello_told + "5.5 n2/b power_off\n" + later_phase));
  CHECK_FALSE(violates("S6", daemons_up + later_phase));
  CHECK_FALSE(violates("S6", daemons_up + hello_told + "5.5 n2/b pause\n" + later_phase));
  CHECK(violates("S6", daemons_up + hello_told + "5.5 n2/b pause\n7 n2/b resume\n" + later_phase));
  const std::string hello = "5 n2/b join member=1 member_boot=a step=hello\n" + later_phase;
  CHECK_FALSE(violates("S6", daemons_up + "4 n1/a view members=1 ring=4\n4.9 n2/b view members=1,2 ring=2\n" + hello));
  CHECK_FALSE(violates("S6", daemons_up + "4.9 n2/b view members=1,2 ring=3\n" + hello));  // said before the record
}

TEST_CASE("standing: who hears that he was fenced begins nothing more", "[checker][S6]") {
  CHECK(violates("S6",
                 daemons_up + hello_told + "5.1 n2/b op_begin resource=r action=stop op=1.2.1 run=2 mode=normal\n"));
}

TEST_CASE("standing: without quorum or corosync only a restart in place begins", "[checker][S6]") {
  const auto start = [](const std::string& mode) {
    return "7 n1/a op_begin resource=r action=start op=1.2.1 run=2 mode=" + mode + "\n";
  };
  const std::string lost = "6 n1/a view corosync=1 quorate=no\n";
  const std::string closed = "6 n1/a view members= ring=0\n";
  CHECK_FALSE(violates("S6", daemons_up + start("normal")));
  CHECK(violates("S6", daemons_up + lost + start("normal")));
  CHECK(violates("S6", daemons_up + closed + start("normal")));
  const std::string joined = "4 n1/a join member=2 member_boot=c step=joined\n";
  const std::string ran = "5 n1/a truth_up resource=r\n";
  CHECK_FALSE(violates("S6", daemons_up + joined + ran + lost + start("inplace")));
  const std::string tried = "5 n1/a op_begin resource=r action=start op=1.1.1 run=1 mode=normal\n";
  CHECK_FALSE(violates("S6", daemons_up + joined + tried + lost + start("inplace")));
  const std::string probe = "5 n1/a exec_end resource=r action=probe status=done rc=";
  CHECK_FALSE(violates("S6", daemons_up + joined + probe + "1\n" + lost + start("inplace")));
  CHECK(violates("S6", daemons_up + joined + probe + "7\n" + lost + start("inplace")));
  const std::string agent = "5 n1/a exec_end resource=r action=monitor status=done rc=";
  CHECK_FALSE(violates("S6", daemons_up + joined + agent + "0\n" + lost + start("inplace")));
  CHECK(violates("S6", daemons_up + joined + agent + "7\n" + lost + start("inplace")));
  CHECK(violates("S6", daemons_up + joined + lost + start("inplace")));  // it never ran here
  CHECK_FALSE(violates("S6", daemons_up + lost + start("inplace")));     // nobody else can run it
  CHECK_FALSE(violates("S6", daemons_up + "5 n1/a truth_up resource=r\n" + lost + start("normal")));
  CHECK_FALSE(violates("S6", daemons_up + "5 -- config no_quorum=ignore\n" + lost + start("normal")));
}
