// SPDX-License-Identifier: Apache-2.0
// The limits of what S4, S5, S7, S8 and L2 exempt (simulator.md), as pairs of traces with one difference.
#include <string>

#include "tests/catch.hpp"
#include "tests/checker/limit.hpp"

namespace {

using duet::checker::against_b;
using duet::checker::check_limit;

std::string fences_b(const std::string& at, const std::string& kind) {
  return against_b(at, "fence_cause cause_kind=" + kind) + against_b(at, "fence_dispatch run=7 cause_kind=" + kind);
}

std::string loses_b(const std::string& at) {
  return at + " n1/a view members=1 left=2 ring=4\n";
}

/// Both nodes fence each other; n2 dispatches in time. `more` adds fields to the power-off by n1, at 300 s.
std::string kill_each_other(const std::string& kind_of_n2 = "lost", const std::string& more = "") {
  return "299.9 n2/b fence_dispatch target=1 target_boot=a cause_kind=" + kind_of_n2 +
         "\n300 n2/b power_off why=fenced_by_n1_boot_a " + more + "\n301 n1/a power_off why=fenced_by_n2_boot_b\n";
}

/// A successful fencing, with a cause id that is unique to `at`.
std::string success_at(const std::string& at) {
  return at + " n1/a fence_done target=2 result=ok cause=F" + at + "\n";
}

}  // namespace

TEST_CASE("fencing exemptions: a wait may be one second short", "[checker][S4]") {
  check_limit("S4", "5 n2/b proc_exit process=duetd\n" + fences_b("@", "silent"), "34.1", "33.9");
  check_limit("S4", "5 n2/b pause\n" + fences_b("@", "silent"), "34.1", "33.9");
  check_limit("S4", loses_b("5") + fences_b("@", "startup"), "121.1", "120.9");
  check_limit("S4", "5 n1/a config startup_wait_ms=20000\n" + loses_b("5") + fences_b("@", "startup"), "21.1", "20.9");
}

TEST_CASE("fencing exemptions: a duetd that cannot be heard is silent", "[checker][S4]") {
  const std::string fenced = fences_b("40", "silent");
  check_limit("S4", "5 n2/b pause\n30 n2/b resume\n@ n2/b proc_exit process=duetd\n" + fenced, "30.09", "30.11");
  check_limit("S4", "@ n2/b view members= ring=0\n30 n2/b proc_exit process=duetd\n" + fenced, "10.9", "11.1");
  check_limit("S4", "39 n2/b @\n" + fenced, "power_off why=power", "proc_exit process=duetd");
  check_limit("S4", "5 n2/b evidence evidence_kind=E3 target=1 target_boot=@\n" + fenced, "a", "z");
  const std::string gone = "5 n2/b proc_exit process=duetd\n" + loses_b("5");
  check_limit("S4", gone + "@ n2/b proc_start process=duetd\n" + fenced, "37.9", "37.7");
  check_limit("S4", gone + "39 n2/b proc_start process=duetd\n39.5 n1/a view members=@\n" + fenced, "1", "1,2");
}

TEST_CASE("fencing exemptions: a request of an administrator is enough for ten minutes", "[checker][S4]") {
  const std::string asked = loses_b("5") + "5 n1/a admin_req what=fence target=2\n";
  check_limit("S4",
              asked + against_b("6", "fence_done cause_kind=administrator result=@") + fences_b("7", "administrator"),
              "failed", "ok");
  check_limit("S4", asked + fences_b("@", "administrator"), "604.9", "605.1");
  check_limit("S4", "5 n1/a admin_req what=fence target=@\n" + fences_b("6", "administrator"), "2", "1");
  check_limit("S4", asked + "6 n1/a view corosync=1 quorate=no\n" + fences_b("7", "@"), "administrator", "lost");
  check_limit("S4", asked + against_b("6", "evidence evidence_kind=E5") + fences_b("7", "@"), "administrator", "lost");
}

TEST_CASE("fencing exemptions: a boot that is back, or only assumed down, may be fenced", "[checker][S4]") {
  const std::string fenced = loses_b("8") + fences_b("9", "lost");
  const std::string left = against_b("5", "evidence evidence_kind=E5");
  check_limit("S4", against_b("5", "evidence evidence_kind=@") + fenced, "off", "E5");
  check_limit("S4", left + "6 n1/a join member=2 step=hello member_boot=@\n" + fenced, "b", "z");
  check_limit("S4", left + "6 n1/a join member=2 step=hello member_boot=b\n@" + fenced, "",
              against_b("7", "evidence evidence_kind=E5"));
}

TEST_CASE("fencing exemptions: the end of a failed stop is not known behind a cut", "[checker][S4]") {
  const std::string repaired =
      "5 n2/b exec_end resource=r action=stop op=1.1.1 status=done rc=1\n"
      "6 n2/b exec_end resource=r action=stop op=1.2.1 status=done rc=0\n";
  check_limit("S4", repaired + loses_b("@") + fences_b("100", "stop_failed"), "15.9", "16.1");
  check_limit("S4",
              repaired + loses_b("7") + "50 n1/a view members=@\n" + loses_b("51") + fences_b("100", "stop_failed"),
              "1", "1,2");
}

TEST_CASE("fencing exemptions: a request of DLM counts for 10 s", "[checker][S4]") {
  check_limit("S4", "5 n1/a admin_req client=1 what=dlm target=2\n" + fences_b("@", "dlm"), "14.9", "15.1");
}

TEST_CASE("fencing exemptions: on-fail=fence counts until 10 s after its removal", "[checker][S4]") {
  check_limit("S4",
              "5 n1/a config fences=r/monitor\n6 n1/a config fences=\n"
              "@ n2/b exec_end resource=r action=monitor status=done rc=1\n" +
                  fences_b("20", "resource_rule"),
              "15.9", "16.1");
  const auto trace = [](const std::string& end) {
    return "5 n1/a config fences=r/monitor\n6 n1/a config fences=\n7 " + end + "\n" + fences_b("8", "resource_rule");
  };
  check_limit("S4", trace("n2/b exec_end resource=@ action=monitor status=done rc=1"), "r", "q");
  check_limit("S4", trace("n2/b exec_end resource=r action=@ status=done rc=1"), "monitor", "start");
  check_limit("S4", trace("n2/b exec_end resource=r action=monitor status=done rc=@"), "1", "0");
  check_limit("S4", trace("n2/b exec_end resource=r action=monitor status=@ rc=1"), "done", "cancelled");
  check_limit("S4", trace("@ exec_end resource=r action=monitor status=done rc=1"), "n2/b", "n1/a");
}

TEST_CASE("fencing exemptions: a recent off confirms a notice and its retries", "[checker][S4]") {
  const std::string answer = "5 n1/a dev_result device=d1 action=status rc=2\n";
  check_limit("S4", answer + fences_b("@", "notice"), "6.9", "7.1");
  check_limit("S4",
              answer + fences_b("6", "notice") +
                  "20 n1/a fence_cause cause=F2 cause_kind=notice target=2 target_boot=b\n"
                  "20 n1/a fence_dispatch cause=@ cause_kind=notice target=2 target_boot=b\n",
              "F1", "F2");
}

TEST_CASE("fencing exemptions: an order may strike after a rejoin only if its device had it before", "[checker][S4]") {
  check_limit("S4",
              loses_b("5") + fences_b("6", "lost") +
                  "8 n1/a view members=1,2 joined=2 ring=5\n"
                  "10 n2/b power_off why=fenced_by_n1_boot_a took_ms=4000 retried_ms=@\n",
              "2100", "2300");
}

TEST_CASE("fencing exemptions: an order outlasts a rejoin while an administrator waits for it", "[checker][S4]") {
  const auto asked = [](const std::string& target, const std::string& then) {
    return "4 n1/a admin_req what=fence client=2 target=" + target + "\n" + loses_b("5") + fences_b("6", "lost") +
           then +
           "8 n1/a view members=1,2 joined=2 ring=5\n"
           "10 n2/b power_off why=fenced_by_n1_boot_a took_ms=4000 retried_ms=3000\n";
  };
  check_limit("S4", asked("@", ""), "2", "1");
  check_limit("S4", asked("2", "7 n1/a admin_resp client=@ result=failed\n"), "3", "2");
}

TEST_CASE("fencing exemptions: only the device that had the order can verify it", "[checker][S7]") {
  check_limit("S7",
              fences_b("5", "lost") +
                  "6 n2/b power_off why=fenced\n6 n1/a dev_result device=d1 action=off run=7 rc=0\n"
                  "7 n1/a dev_result device=@ action=status run=8 rc=2\n" +
                  against_b("8", "fence_done result=ok"),
              "d1", "d2");
}

TEST_CASE("fencing exemptions: a fault allows no fencing once the pair has settled", "[checker][L2]") {
  const std::string cut = "5 -- fault fault=phase target=set-up\n6 -- fault fault=cut-link length_ms=4000\n";
  const std::string healed = cut + "7 n2/b view members=1,2\n";
  check_limit("L2", healed + success_at("@"), "129.9", "130.1");
  check_limit("L2", cut + "7 n2/b view members=@\n" + success_at("200"), "2", "1,2");
  check_limit("L2", healed + "200 n1/a fence_done result=ok cause_kind=@\n", "stop_failed", "lost");
  check_limit("L2", healed + "199 n2/b power_off why=@\n" + success_at("200"), "shutdown", "fenced");
  check_limit("L2", healed + "199 n2/b power_off why=shutdown\n" + success_at("200") + "@", "", success_at("201"));
}

TEST_CASE("fencing exemptions: a pair whose DLM asks for a fencing has not settled", "[checker][L2]") {
  const std::string healed =
      "5 -- fault fault=phase target=set-up\n6 -- fault fault=cut-link length_ms=4000\n7 n2/b view members=1,2\n";
  check_limit("L2", healed + "@ n1/a admin_req what=dlm\n" + success_at("200"), "129.9", "130.1");
  const std::string asked = healed + "100 n1/a admin_req what=dlm\n";
  check_limit("L2", asked + success_at("@"), "219.9", "220.1");
  check_limit("L2", asked + success_at("200") + "@", "", success_at("201"));
}

TEST_CASE("fencing exemptions: a delayed fault allows one fencing once it has happened", "[checker][L2]") {
  const std::string kind = GENERATE("power-mid-write", "power-mid-step", "crash-mid-step");
  const std::string armed =
      "5 -- fault fault=phase target=set-up\n6 -- fault fault=" + kind + "\n7 n2/b view members=1,2\n";
  const std::string lost = " n2/b fault fault=delayed-effect\n";
  check_limit("L2", armed + "@" + success_at("9"), "8" + lost, "");
  check_limit("L2", armed + "200" + lost + success_at("201") + "@", "", success_at("202"));
}

TEST_CASE("fencing exemptions: a slow or late power-off excuses a race only if it strikes", "[checker][S5]") {
  check_limit("S5", fences_b("@", "lost") + kill_each_other(), "297.4", "297.6");
  check_limit("S5", fences_b("290", "lost") + kill_each_other("lost", "took_ms=9999 retried_ms=@"), "7400", "7600");
  const std::string twice = fences_b("290", "lost") + against_b("299", "fence_dispatch");
  check_limit("S5", twice + kill_each_other("lost", "took_ms=@"), "9999", "999");
  const auto two_supplies = [](const std::string& off_code, const std::string& status_code) {
    return fences_b("297", "lost") + "298 n1/a dev_result action=off rc=" + off_code +
           "\n299 n1/a dev_result action=status rc=" + status_code + "\n" + against_b("299", "fence_dispatch") +
           kill_each_other();
  };
  check_limit("S5", two_supplies("@", "2"), "0", "1");
  check_limit("S5", two_supplies("0", "@"), "2", "0");
}

TEST_CASE("fencing exemptions: orders that keep to no slot", "[checker][S5]") {
  check_limit("S5", fences_b("299", "@") + kill_each_other(), "administrator", "lost");
  check_limit("S5", fences_b("298", "administrator") + "@" + kill_each_other(), "", fences_b("299", "lost"));
  check_limit("S5", fences_b("299", "startup") + kill_each_other("@"), "startup", "lost");
  const std::string first = fences_b("290", "stop_failed");
  const std::string retry = against_b("299", "fence_dispatch cause_kind=stop_failed");
  check_limit("S5", first + retry + kill_each_other("@"), "resource_rule", "lost");
  check_limit("S5", first + "@" + kill_each_other("stop_failed"), retry, fences_b("299", "stop_failed"));
  const std::string strangers = "5 n2/b pause\n6 n1/a proc_start process=duetd\n7 n2/b resume\n";
  check_limit("S5", strangers + fences_b("130", "startup") + fences_b("299", "@") + kill_each_other(), "startup",
              "lost");
}

TEST_CASE("fencing exemptions: a retry has no lead over a node that stood still at the loss", "[checker][S5]") {
  const std::string lost = loses_b("250") + fences_b("255", "lost");
  const std::string woke = "260 n2/b resume\n265 n2/b fence_cause cause_kind=lost target=1 target_boot=a\n";
  const std::string failed = against_b("270", "fence_done result=failed");
  const std::string race = against_b("299", "fence_dispatch cause_kind=lost") + kill_each_other();
  check_limit("S5", "@" + woke + failed + race, "249 n2/b pause\n" + lost, lost + "256 n2/b pause\n");
  const std::string asleep = "249 n2/b pause\n" + lost;
  check_limit("S5", asleep + "@" + race, woke + failed, against_b("259", "fence_done result=failed") + woke);
  check_limit("S5", asleep + woke + failed + "280 n1/a view members=@\n" + race, "1", "1,2");
  const std::string rest = "\n" + lost + woke + failed + race;
  for (const std::string stall : {"249 -- fault fault=stall-corosync", "249 -- fault fault=stall-duetd"}) {
    check_limit("S5", (stall + " target=n2 length_ms=@").append(rest), "1100", "900");
    check_limit("S5", (stall + " length_ms=9000 target=@").append(rest), "n2", "n1");
  }
  check_limit("S5", "249 -- fault target=n2 length_ms=9000 fault=@" + rest, "stall-duetd", "disk-slow");
  check_limit("S5", "@ -- fault target=n2 length_ms=20000 fault=stall-duetd" + rest, "240.1", "239.9");
}

TEST_CASE("fencing exemptions: nor has a node that is held up beside such a late one", "[checker][S5]") {
  const std::string lost = loses_b("250") + "250 n1/a view corosync=1 quorate=yes\n";
  const std::string race = against_b("299", "fence_dispatch cause_kind=lost") + kill_each_other();
  for (const std::string delay : {"280 n1/a resume\n", "280 n1/a proc_start process=duet-execd\n"}) {
    for (const std::string late : {"249 n2/b pause\n", "249 n2/b proc_exit process=duetd\n"}) {
      check_limit("S5", ("248 n2/b view members=1,2 ring=3\n@" + lost).append(delay).append(race), late, "");
      check_limit("S5", (late + lost).append("@").append(race), delay, "");
    }
  }
}

TEST_CASE("fencing exemptions: a node learns of the loss late, and the other has lost its lead", "[checker][S5]") {
  const auto trace = [](const std::string& of_n1, const std::string& of_n2, const std::string& lost_by_n2) {
    return of_n1 + of_n2 + loses_b("250") + lost_by_n2 + " n2/b view members=2 left=1 ring=5\n" +
           against_b("299", "fence_dispatch cause_kind=lost") + kill_each_other();
  };
  const std::string paused = "240 n1/a pause\n243 n1/a resume\n";
  const std::string stalled = "244 -- fault fault=stall-corosync target=n2 length_ms=5000\n";
  check_limit("S5", trace(paused, stalled, "@"), "252.6", "252.4");
  check_limit("S5", trace("@", stalled, "255"), paused, "");
  check_limit("S5", trace("@", stalled, "255"), paused, paused + "243.5 n1/a digest\n");
  check_limit("S5", trace(paused, "@", "255"), stalled, "");
  const std::string tried = against_b("200", "fence_dispatch cause_kind=lost");
  check_limit("S5", trace(tried, stalled, "@"), "252.6", "252.4");
  check_limit("S5", trace(tried, "@", "255"), stalled, "");
}

TEST_CASE("fencing exemptions: an order that outlasts a pause or a meeting cannot be called back", "[checker][S5]") {
  const std::string order = fences_b("298", "lost");
  check_limit("S5", "297 n1/a resume\n" + order + "299 @ resume\n" + kill_each_other(), "n1/a", "n2/b");
  const std::string meets = "299 n1/a view members=1,2 ring=9\n";
  check_limit("S5", order + meets + kill_each_other("lost", "took_ms=2000 retried_ms=@"), "900", "1100");
}

TEST_CASE("fencing exemptions: a false off excuses a race only if it is trusted", "[checker][S5]") {
  const std::string trace =
      "298 n1/a dev_result action=status rc=2 @\n" + against_b("299", "fence_dispatch") + kill_each_other();
  for (const char* outside :
       {"", "lie=yes exact=no", "lie=yes\n298.5 n1/a dev_result action=status rc=0", "lie=yes\n298.5 n1/a fence_cause"})
    check_limit("S5", trace, "lie=yes", outside);
  const std::string raised = "\n298.5 n1/a fence_cause cause_kind=";
  check_limit("S5", trace, "lie=yes" + raised + "notice", "lie=yes" + raised + "lost");
  check_limit("S5", trace, "lie=yes" + raised + "notice", raised + "notice");
}

TEST_CASE("fencing exemptions: a false off excuses only that this boot still runs", "[checker][S7][S8]") {
  const auto trace = [](const std::string& boot, const std::string& off_code, const std::string& status_code) {
    return fences_b("5", "lost") + "6 -- fault fault=lie about=" + boot +
           "\n6 n1/a dev_result action=off run=7 rc=" + off_code +
           "\n7 n1/a dev_result action=status run=8 rc=" + status_code + "\n" + against_b("8", "fence_done result=ok");
  };
  check_limit("S7", trace("@", "0", "2"), "b", "z");
  check_limit("S7", trace("b", "@", "2"), "0", "1");
  check_limit("S7", trace("b", "0", "@"), "2", "1");
  const std::string recorded = against_b("9", "evidence evidence_kind=E3");
  check_limit("S8", trace("@", "0", "2") + recorded, "b", "z");
  check_limit("S8", "6 -- fault fault=lie about=b\n" + against_b("8", "fence_done result=@") + recorded, "ok",
              "failed");
}

TEST_CASE("fencing exemptions: evidence that does not say that the boot has ended", "[checker][S8]") {
  const std::string left = "5 n2/b clean_leave\n" + loses_b("6") + against_b("7", "evidence evidence_kind=@");
  check_limit("S8", left, "E5", "E4");
  check_limit("S8", left, "off", "E6");
  check_limit("S8",
              "5 n2/b clean_leave\n6 n2/b join member=2 member_boot=b step=joined\n"
              "6 n1/a join member=2 member_boot=b step=@\n" +
                  against_b("7", "evidence evidence_kind=E5"),
              "hello", "joined");
  const std::string hello = "5 n1/a join member=2 member_boot=b step=hello\n";
  const std::string leave = "5 n2/b clean_leave\n";
  const std::string joined =
      "5 n2/b join member=2 member_boot=b step=joined\n5 n1/a join member=2 member_boot=b step=joined\n";
  const std::string evidence = against_b("7", "evidence evidence_kind=E5");
  const std::string recorded = "@" + joined + evidence;
  check_limit("S8", recorded, hello + leave, leave + hello);
  check_limit("S8", recorded, hello + leave, hello + leave + hello);
  check_limit("S8", recorded, hello + leave, hello + joined + leave);
  check_limit("S8", hello + "5 @ join member=2 member_boot=b step=joined\n" + leave + joined + evidence, "n2/b",
              "n1/a");
  check_limit("S8",
              "5 n2/c boot\n6 n1/a join member=2 member_boot=c step=@\n" + loses_b("7") +
                  "8 n1/a evidence evidence_kind=E7 target=2 target_boot=c\n",
              "hello", "recorded");
  check_limit("S8", "5 @ evidence evidence_kind=E4 target=2 target_boot=b\n", "n2/b", "n1/a");
}

TEST_CASE("fencing exemptions: a newer boot counts from its hello", "[checker][S8]") {
  check_limit("S8", loses_b("5") + "5 n2/b power_off why=power\n6 n2/c boot\n@" + fences_b("8", "lost"), "",
              "7 n1/a join member=2 member_boot=c step=hello\n");
}

TEST_CASE("fencing exemptions: how many fencings a fault allows", "[checker][L2]") {
  const std::string set_up = "5 -- fault fault=phase target=set-up\n";
  const auto fault = [&](const std::string& kind) {
    return set_up + "6 -- fault length_ms=10000 fault=" + kind + "\n" + success_at("7");
  };
  for (const char* kind : {"flap", "packet-loss", "stop-fail", "agent-fail", "agent-hang", "probe-fail", "kill-agent",
                           "memory-short", "no-processes", "agent-broken", "lose-large"})
    check_limit("L2", fault(kind) + success_at("@") + success_at("20"), "15.9", "16.1");
  for (const char* kind : {"fence-race", "fence-slow", "fence-hang"})
    check_limit("L2", fault(kind) + "@", "", success_at("8"));
  for (const char* harmless : {"clock-strobe", "duplicate", "false-notice", "disk-full", "disk-slow", "blind-monitor",
                               "probe-slow", "flap-one-link", "fence-fail", "fence-host-down", "run-full", "sbd-ends"})
    check_limit("L2", fault("@"), "power-loss", harmless);
  check_limit("L2", fault("lie") + success_at("8") + "@", "", success_at("9"));
  check_limit("L2", set_up + "6 n1/a admin_req what=@\n" + success_at("7"), "fence", "confirm");
  check_limit("L2", set_up + "6 n1/a admin_req what=fence\n" + success_at("7") + "@", "", success_at("8"));
}

TEST_CASE("fencing exemptions: an order for a failed operation may be confirmed as a loss", "[checker][L2]") {
  const std::string trace =
      "5 -- fault fault=phase target=set-up\n6 -- fault fault=stop-fail length_ms=1000\n"
      "8 n1/a view members=1,2\n8 n2/b view members=1,2\n200 n1/a fence_dispatch target=2 @\n" +
      against_b("202", "fence_done result=ok cause_kind=notice");
  const std::string inside = "cause_kind=stop_failed target_boot=b";
  check_limit("L2", trace, inside, "cause_kind=notice target_boot=b");
  check_limit("L2", trace, inside, "cause_kind=stop_failed target_boot=z");
}

TEST_CASE("fencing exemptions: a node that starts alone may fence back once", "[checker][L2]") {
  const std::string split = "5 -- fault fault=phase target=set-up\n6 -- fault fault=cut-link\n" + success_at("7");
  const auto fences_back = [](const std::string& boot, const std::string& kind) {
    return "50 " + boot + " fault fault=lone-start\n50 " + boot + " fence_done result=ok cause_kind=" + kind + "\n";
  };
  check_limit("L2", split + fences_back("n2/c", "@"), "startup", "lost");
  check_limit("L2", split + fences_back("n2/c", "startup") + "@", "", fences_back("n1/d", "startup"));
  check_limit("L2", split + "9 @ fault fault=lone-start\n50 n2/c fence_done result=ok cause_kind=startup\n", "n2/c",
              "n2/b");
}

TEST_CASE("fencing exemptions: where the count of fencings begins", "[checker][L2]") {
  check_limit("L2", "@" + success_at("7"), "", "5 -- fault fault=phase target=set-up\n");
  check_limit("L2", "5 -- fault fault=phase target=@\n" + success_at("7"), "L1", "heal");
  const std::string unused = "5 -- fault fault=cut-link\n5 -- fault fault=reboot\n6 -- fault fault=phase target=@\n";
  check_limit("L2", unused + success_at("7") + success_at("8"), "heal", "L1");
  const std::string none = "20 -- expect rule=L2 what=fenced_at_most since_ns=10000000000 count=0\n";
  check_limit("L2", success_at("@") + none, "9.9", "10.1");
  check_limit("L2", "11 n2/b power_off why=@\n" + none, "power", "fenced");
  check_limit("L2", success_at("7") + "8 n1/a/@ fence_done cause=F7 result=ok\n", "2", "1");
}

TEST_CASE("fencing exemptions: a repeated order that strikes the next boot", "[checker][L2]") {
  const auto strikes = [](const std::string& at, const std::string& boot, const std::string& order) {
    return at + " n1/a fence_dispatch target=2 " + order + "\n" + at + " n2/" + boot + " power_off why=fenced\n";
  };
  const std::string of_f1 = "cause=F1 target_boot=b cause_kind=stop_failed";
  const std::string first = strikes("6", "b", of_f1);
  const std::string twice = first + strikes("16", "c", of_f1);
  const std::string one = "60 -- expect rule=L2 what=fenced_at_most since_ns=0 count=1\n";
  check_limit("L2", first + strikes("16", "c", "@") + one, of_f1, "cause=F2 target_boot=b cause_kind=stop_failed");
  check_limit("L2", first + strikes("16", "c", "@") + one, of_f1, "cause=F1 target_boot=b cause_kind=lost");
  check_limit("L2", twice + "@" + one, "", strikes("26", "d", of_f1));
  check_limit("L2", twice + "@" + one, "", "26 n2/d power_off why=fenced\n");
  const std::string loss = "cause_kind=lost target_boot=";
  check_limit("L2", twice + strikes("26", "d", "cause=F2 " + loss + "@") + one, "c", "d");
  const std::string fenced_again = twice + strikes("26", "d", "cause=F2 " + loss + "c");
  check_limit("L2", fenced_again + "@" + one, "", strikes("36", "e", "cause=F3 " + loss + "c"));
  const std::string done = twice + success_at("17") + "27 n1/a fence_done result=ok cause=F2 target_boot=";
  check_limit("L2", done + "@\n" + one, "c", "d");
  check_limit("L2", done + "c\n@" + one, "", "37 n1/a fence_done result=ok cause=F3 target_boot=c\n");
}

TEST_CASE("fencing exemptions: a slow device is no excuse within a delay that both have learnt", "[checker][S5]") {
  const auto slow = [](const std::string& of_n1, const std::string& of_n2, const std::string& strike) {
    return against_b("292", "fence_dispatch cause_kind=lost " + of_n1) +
           "299.9 n2/b fence_dispatch target=1 target_boot=a cause_kind=lost " + of_n2 + "\n" + strike +
           " n2/b power_off why=fenced_by_n1_boot_a\n301 n1/a power_off why=fenced_by_n2_boot_b\n";
  };
  check_limit("S5", slow("learnt_ms=16000", "learnt_ms=16000", "@"), "300.1", "299.95");
  check_limit("S5", slow("learnt_ms=17000", "@", "300"), "unsure_ms=17000", "learnt_ms=17000");
}
