// SPDX-License-Identifier: Apache-2.0
// S4, S5, S7, S8, L2: traces that must be caught and traces that must pass.
#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

using duet::checker::both_up;
using duet::checker::violated_by;

namespace {

const std::string peer_lost = "5 n1/a view members=1 left=2 reason=node_down ring=4\n";
const std::string loss_cause = "5.9 n1/a fence_cause cause=F1 cause_kind=lost target=2 target_boot=b\n";
const std::string dispatched = "6 n1/a fence_dispatch cause=F1 cause_kind=lost target=2 target_boot=b run=7\n";
const std::string off = R"(
  7 n2/b power_off why=fenced
  7 n1/a dev_result device=d1 action=off target=2 run=7 rc=0
  7.1 n1/a dev_result device=d1 action=status target=2 run=8 rc=2
)";
const std::string fence_done = "8 n1/a fence_done cause=F1 target=2 target_boot=b result=ok\n";
const std::string fence_evidence = "9 n1/a evidence id=E3-1-1 evidence_kind=E3 target=2 target_boot=b\n";

std::string dispatch_of(const std::string& kind, const std::string& at = "6") {
  return at + " n1/a fence_cause cause=F1 cause_kind=" + kind + " target=2 target_boot=b\n" + at +
         " n1/a fence_dispatch cause=F1 cause_kind=" + kind + " target=2 target_boot=b run=7\n";
}

}  // namespace

TEST_CASE("fencing: a lost peer that is fenced, and evidence from it, pass", "[checker][S4][S7][S8]") {
  CHECK(violated_by(both_up + peer_lost + loss_cause + dispatched + off + fence_done + fence_evidence).empty());
}

TEST_CASE("fencing: a dispatch is caught when its cause is not true", "[checker][S4]") {
  CHECK(violated_by(both_up + loss_cause + dispatched).contains("S4"));  // it is still in the view
  CHECK(violated_by(both_up + peer_lost + dispatched).contains("S4"));   // no such cause
  CHECK(violated_by(both_up + dispatch_of("stop_failed")).contains("S4"));
  CHECK(violated_by(both_up + dispatch_of("silent")).contains("S4"));
  CHECK(violated_by(both_up + peer_lost + dispatch_of("startup", "100")).contains("S4"));
  CHECK(violated_by(both_up + dispatch_of("administrator")).contains("S4"));
  CHECK(violated_by(both_up + peer_lost + "5.5 n1/a view corosync=1 quorate=no\n" + loss_cause + dispatched)
            .contains("S4"));
}

TEST_CASE("fencing: a dispatch passes when its cause is true", "[checker][S4]") {
  CHECK(violated_by(both_up + "4 n2/b exec_end resource=r action=stop op=1.1.1 status=done rc=1\n" +
                    dispatch_of("stop_failed"))
            .empty());
  CHECK(violated_by(both_up + "4 n2/b proc_exit process=duetd\n" + dispatch_of("silent", "34.5")).empty());
  CHECK(
      violated_by(both_up + "4 n2/b proc_exit process=duetd\n30 n2/b pause\n" + dispatch_of("silent", "34.5")).empty());
  const std::string slept = "4 n2/b pause\n30 n2/b resume\n";
  CHECK(violated_by(both_up + slept + "30 n2/b proc_exit process=duetd\n" + dispatch_of("silent", "34.5")).empty());
  CHECK(violated_by(both_up + slept + "31 n2/b proc_exit process=duetd\n" + dispatch_of("silent", "34.5"))
            .contains("S4"));
  // A duetd that has lost corosync cannot be heard, unless it joins again.
  const std::string outside = "4 n2/b view members= ring=0\n";
  const std::string killed = "14 n2/b proc_exit process=duetd\n" + dispatch_of("silent", "34.5");
  CHECK_FALSE(violated_by(both_up + outside + killed).contains("S4"));
  CHECK(violated_by(both_up + outside + "10 n2/b view members=1,2 joined=2 ring=3\n" + killed).contains("S4"));
  // Its next duetd counts from when it could be heard.
  const std::string gone = "4 n2/b proc_exit process=duetd\n4 n1/a view members=1 left=2 reason=process_down ring=4\n";
  CHECK(violated_by(both_up + gone + "33 n2/b proc_start process=duetd\n" + dispatch_of("silent", "34.5")).empty());
  CHECK(violated_by(both_up + gone + "32 n2/b proc_start process=duetd\n" + dispatch_of("silent", "34.5"))
            .contains("S4"));
  // Alone by evidence against this boot, the other one says nothing to it.
  const std::string dismissed = "4 n2/b evidence id=x evidence_kind=E3 target=1 target_boot=a\n";
  CHECK_FALSE(violated_by(both_up + dismissed + dispatch_of("silent", "34.5")).contains("S4"));
  CHECK(violated_by(both_up + dismissed + dispatch_of("silent", "32.5")).contains("S4"));
  CHECK(violated_by(both_up + peer_lost + dispatch_of("startup", "122")).empty());
  CHECK(
      violated_by(both_up + "4 n1/a admin_req client=1 what=fence target=2\n" + dispatch_of("administrator")).empty());
}

TEST_CASE("fencing: only a reason of the closed list is one", "[checker][S4]") {
  CHECK(violated_by(both_up + peer_lost + dispatch_of("lost")).empty());
  CHECK(violated_by(both_up + peer_lost + dispatch_of("slow")) == std::set<std::string>{"S4"});
}

TEST_CASE("fencing: who is known to be down is left alone, until he is back", "[checker][S4]") {
  const std::string left = "4.5 n2/b clean_leave\n4.6 n1/a evidence id=x evidence_kind=E5 target=2 target_boot=b\n";
  const std::string back = "4.7 n1/a join member=2 member_boot=b step=hello\n";
  CHECK(violated_by(both_up + left + peer_lost + dispatch_of("lost")) == std::set<std::string>{"S4"});
  CHECK(violated_by(both_up + left + back + peer_lost + dispatch_of("lost")).empty());
}

TEST_CASE("fencing: a failed stop that has succeeded since is no reason any more", "[checker][S4]") {
  const std::string failed = "4 n2/b exec_end resource=r action=stop op=1.1.1 status=done rc=1\n";
  const std::string stopped = "5 n2/b op_end resource=r action=probe op=1.2.1 status=done rc=7\n";
  const std::string other = "5 n2/b op_end resource=q action=probe op=1.2.1 status=done rc=7\n";
  CHECK(violated_by(both_up + failed + stopped + dispatch_of("stop_failed", "14"))
            .empty());  // it may not have heard of it
  CHECK(violated_by(both_up + failed + stopped + dispatch_of("stop_failed", "16")) == std::set<std::string>{"S4"});
  CHECK(violated_by(both_up + failed + other + dispatch_of("stop_failed", "16")).empty());
  const auto run = [&](const std::string& words) {
    return violated_by(both_up + failed + "5 n2/b exec_end resource=r op=1.2.1 status=done " + words + "\n" +
                       dispatch_of("stop_failed", "16"));
  };
  CHECK(run("action=stop rc=0").contains("S4"));
  CHECK(run("action=probe rc=7").empty());  // no duetd has taken that result
  const std::string begun = "4.5 n2/b op_begin resource=r action=probe op=1.2.1\n";
  const std::string restart = "4.5 n2/b proc_exit process=duetd\n4.5 n2/b proc_start process=duetd\n";
  const std::string rest = stopped + dispatch_of("stop_failed", "16");
  CHECK_FALSE(violated_by(both_up + failed + begun + restart + rest).contains("S4"));
  CHECK(violated_by(both_up + failed + restart + begun + rest).contains("S4"));
  const auto later_probe = [&](const std::string& words) {
    return violated_by(both_up + failed + begun + "4.6 n2/b msg_recv body=order action=probe op=2.1.1 " + words + "\n" +
                       rest);
  };
  CHECK_FALSE(later_probe("resource=r target=2").contains("S4"));
  CHECK(later_probe("resource=r target=1").contains("S4"));
  CHECK(later_probe("resource=other target=2").contains("S4"));
}

TEST_CASE("fencing: the word of a host is none without that of the device", "[checker][S4]") {
  const auto says = [](const std::string& at, const std::string& code) {
    return at + " n1/a dev_result device=d1 action=status target=2 run=6 rc=" + code + "\n";
  };
  CHECK(violated_by(both_up + says("5.9", "2") + dispatch_of("notice")).empty());
  CHECK(violated_by(both_up + dispatch_of("notice")) == std::set<std::string>{"S4"});
  CHECK(violated_by(both_up + says("5.9", "2 exact=no") + dispatch_of("notice")) == std::set<std::string>{"S4"});
  CHECK(violated_by(both_up + says("5.9", "0") + dispatch_of("notice")) == std::set<std::string>{"S4"});
  CHECK(violated_by(both_up + says("3.9", "2") + dispatch_of("notice")) == std::set<std::string>{"S4"});
}

TEST_CASE("fencing: two nodes that kill each other are caught, also while a device is at fault", "[checker][S5]") {
  const std::string n2_dies = "7 n2/b power_off why=fenced_by_n1_boot_a\n";
  const std::string n1_dies = "8 n1/a power_off why=fenced_by_n2_boot_b\n";
  CHECK(violated_by(both_up + n2_dies).empty());
  CHECK(violated_by(both_up + n2_dies + n1_dies) == std::set<std::string>{"S5"});
  CHECK(violated_by(both_up + n2_dies + "8 n1/a power_off why=fenced_by_n2_boot_c\n").empty());
  const std::string fault = GENERATE("fence-fail", "fence-slow", "fence-hang", "fence-host-down", "fence-net-cut");
  CHECK(violated_by(both_up + "4 -- fault length_ms=9000 fault=" + fault + "\n" + loss_cause + dispatched + n2_dies +
                    n1_dies)
            .contains("S5"));
}

TEST_CASE("fencing: a duetd that has started while the other node slept has no clock in common with it",
          "[checker][S5]") {
  const auto caught = [](const std::string& sleep, const std::string& kind) {
    return violated_by(both_up + sleep + "219 n2/b fence_dispatch target_boot=a cause_kind=" + kind +
                       "\n220 n2/b power_off why=fenced_by_n1_boot_a\n221 n1/a power_off why=fenced_by_n2_boot_b\n")
        .contains("S5");
  };
  const std::string starts = "60 n2/b proc_start process=duetd\n";
  CHECK_FALSE(caught("50 n1/a pause\n" + starts + "190 n1/a resume\n", "startup"));
  CHECK(caught("50 n1/a pause\n" + starts + "190 n1/a resume\n", "lost"));
  CHECK(caught("50 n1/a pause\n55 n1/a resume\n" + starts, "startup"));
  CHECK(caught(starts, "startup"));
}

TEST_CASE("fencing: a success is caught when the boot is running, or no device said so", "[checker][S7]") {
  CHECK(violated_by(both_up + peer_lost + loss_cause + dispatched + fence_done).contains("S7"));
  const std::set<std::string> caught{"S7"};
  const std::string dies = "7 n2/b power_off why=power\n";
  CHECK(violated_by(both_up + peer_lost + loss_cause + dispatched + dies + fence_done) == caught);
  const std::string again = "6.5 n1/a fence_dispatch cause=F1 cause_kind=lost target=2 target_boot=b run=9\n";
  const std::string verified = "7.1 n1/a dev_result device=d1 action=status target=2 run=10 rc=2\n";
  const auto ends = [](const std::string& run) {
    return "7 n1/a dev_result device=d1 action=off target=2 run=" + run + " rc=0\n";
  };
  CHECK(violated_by(both_up + peer_lost + loss_cause + dispatched + dies + ends("7") + fence_done) ==
        caught);  // not verified
  CHECK(violated_by(both_up + peer_lost + loss_cause + dispatched + again + dies + ends("9") + verified + fence_done)
            .empty());
  CHECK(violated_by(both_up + peer_lost + loss_cause + dispatched + again + dies + ends("7") + verified + fence_done) ==
        caught);  // too late
  const auto asked_again = [](const std::string& says) {
    return "7.2 n1/a dev_result device=d1 action=status target=2 run=11 rc=" + says + "\n";
  };
  CHECK(violated_by(both_up + peer_lost + loss_cause + dispatched + dies + ends("7") + verified + asked_again("1") +
                    fence_done)
            .empty());
  CHECK(violated_by(both_up + peer_lost + loss_cause + dispatched + dies + ends("7") + verified + asked_again("0") +
                    fence_done) == caught);
}

TEST_CASE("fencing: a reset needs no query, but must succeed and end the boot", "[checker][S7]") {
  const std::string ordered = both_up + peer_lost + loss_cause + dispatched;
  const std::string dies = "7 n2/b power_off why=power\n";
  const auto reset = [](const std::string& code) {
    return "7 n1/a dev_result device=d1 action=reboot target=2 run=7 rc=" + code + "\n";
  };
  CHECK(violated_by(ordered + dies + reset("0") + fence_done).empty());
  CHECK(violated_by(ordered + dies + reset("1") + fence_done).contains("S7"));
  CHECK(violated_by(ordered + reset("0") + fence_done).contains("S7"));
  // The machine is on again after a reset, but must not be after a power-off.
  const std::string says = "7 n1/a dev_result device=d1 action=status target=2 run=8 rc=";
  const std::string off = "7 n1/a dev_result device=d1 action=off target=2 run=7 rc=0\n" + says + "2\n";
  CHECK(violated_by(ordered + dies + reset("0") + says + "0\n" + fence_done).empty());
  CHECK(violated_by(ordered + dies + off + fence_done).empty());
  CHECK(violated_by(ordered + dies + off + says + "0\n" + fence_done).contains("S7"));
}

TEST_CASE("fencing: evidence is caught when it is about another boot, or not true", "[checker][S8]") {
  CHECK(violated_by(both_up + fence_evidence).contains("S8"));
  CHECK(violated_by(both_up + "9 n1/a evidence id=E5-1-1 evidence_kind=E5 target=2 target_boot=b\n") ==
        std::set<std::string>{"S8"});
  CHECK(violated_by(both_up + "8 n2/b clean_leave\n9 n1/a evidence id=E5-1-1 evidence_kind=E5 target=2 target_boot=b\n")
            .empty());
  const std::string new_boot = "9 n2/c boot\n9.1 n1/a evidence id=E3-1-1 evidence_kind=E3 target=2 target_boot=c\n";
  CHECK(violated_by(both_up + peer_lost + loss_cause + dispatched + off + fence_done + new_boot) ==
        std::set<std::string>{"S8"});
}

TEST_CASE("fencing: a dispatch for a boot is caught after a newer one has joined", "[checker][S8]") {
  const std::string newer = R"(
  5.1 n2/b power_off why=power
  5.2 n2/c boot
  5.3 n1/a view members=1,2 joined=2 ring=5
  5.4 n1/a join member=2 member_boot=c step=joined
)";
  CHECK(violated_by(both_up + peer_lost + loss_cause + newer + dispatched).contains("S8"));
  const std::string hello =
      "5.1 n2/b power_off why=power\n5.2 n2/c boot\n5.4 n1/a join member=2 member_boot=c step=hello\n";
  CHECK(violated_by(both_up + peer_lost + loss_cause + hello + dispatched).contains("S8"));
}

TEST_CASE("fencing: a cause that succeeds twice, and more fencings than expected, are caught", "[checker][L2]") {
  CHECK(violated_by(both_up + peer_lost + loss_cause + dispatched + off + fence_done +
                    "9 n1/a fence_done cause=F1 target=2 target_boot=b result=ok\n") == std::set<std::string>{"L2"});
  const std::string expected = "10 -- expect rule=L2 what=fenced_at_most since_ns=5000000000 count=";
  CHECK(violated_by(both_up + peer_lost + loss_cause + dispatched + off + fence_done + expected + "1\n").empty());
  CHECK(violated_by(both_up + peer_lost + loss_cause + dispatched + off + fence_done + expected + "0\n") ==
        std::set<std::string>{"L2"});
  const std::string once_more = "9 n1/a fence_done cause=F2 target=2 target_boot=b result=ok\n";  // it is off already
  CHECK(duet::checker::violates(
      "L2", both_up + peer_lost + loss_cause + dispatched + off + fence_done + once_more + expected + "1\n"));
}

TEST_CASE("fencing: more successes than faults are caught, and a cut that lasts is one fault", "[checker][L2]") {
  using duet::checker::violates;
  const auto fault = [](const std::string& kind) {
    return "0 -- fault fault=phase target=set-up\n1 -- fault length_ms=100000 fault=" + kind + "\n";
  };
  const std::string first = "10 n1/a fence_done cause=F1 target=2 target_boot=b result=ok\n";
  const std::string second = "50 n1/a fence_done cause=F2 target=2 target_boot=c result=ok\n";
  CHECK_FALSE(violates("L2", fault("cut-link") + first));
  CHECK(violates("L2", fault("cut-link") + first + second));
  CHECK_FALSE(violates("L2", fault("cut-link") + first + "20 n1/a admin_req what=fence target=2\n" + second));
  CHECK_FALSE(violates("L2", fault("flap") + first + second));
  CHECK(violates("L2", fault("clock-step") + first));
}
