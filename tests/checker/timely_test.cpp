// SPDX-License-Identifier: Apache-2.0
// The limits of L9 and of the back-off, as pairs of traces with one difference.
#include <string>

#include "tests/catch.hpp"
#include "tests/checker/limit.hpp"

using duet::checker::against_b;
using duet::checker::check_limit;

namespace {

std::string cause_at(const std::string& at, const std::string& more = "cause_kind=lost delay_ms=5000 asked=1") {
  return against_b(at, "fence_cause " + more);
}
std::string dispatch_at(const std::string& at) {
  return against_b(at, "fence_dispatch");
}
std::string cancel_at(const std::string& at) {
  return against_b(at, "fence_cancel");
}
std::string status_at(const std::string& at, const std::string& more) {
  return at + " n1/a dev_result action=status " + more + "\n";
}
std::string fault_at(const std::string& at, const std::string& more) {
  return at + " -- fault " + more + "\n";
}
/// Only lets the time pass.
std::string clock_at(const std::string& at) {
  return fault_at(at, "fault=phase target=later");
}
std::string due_at_25() {
  return cause_at("20");
}

}  // namespace

TEST_CASE("exact bound: a fencing is due after the delay, or after the questions", "[checker][L9]") {
  check_limit("L9", cause_at("20", "delay_ms=0 asked=0") + dispatch_at("@") + clock_at("300"), "20.1", "20.3");
  check_limit("L9", cause_at("20", "delay_ms=0 asked=2") + dispatch_at("@"), "22.1", "22.3");
  check_limit("L9", cause_at("20", "delay_ms=5000 asked=2") + dispatch_at("@"), "25.1", "25.3");
  check_limit("L9", due_at_25() + clock_at("@"), "25.1", "25.3");
}

TEST_CASE("exact bound: a trusted off of all devices ends the delay", "[checker][L9]") {
  const std::string off = status_at("21", "device=d1 rc=2");
  const std::string waits_on = dispatch_at("25");
  check_limit("L9", due_at_25() + off + dispatch_at("@"), "21.1", "21.3");
  check_limit("L9", due_at_25() + status_at("21", "rc=@") + waits_on, "0", "2");
  check_limit("L9", due_at_25() + status_at("21", "rc=2 @") + waits_on, "exact=no", "");
  check_limit("L9", cause_at("20", "delay_ms=5000 asked=1 @") + off + waits_on, "trusts_off=no", "");
  check_limit("L9", cause_at("20", "delay_ms=5000 asked=2") + off + status_at("22", "rc=2 device=@") + waits_on, "d1",
              "d2");
  // The agent may have been killed, or the question belongs to an earlier wait.
  check_limit("L9", due_at_25() + status_at("22", "rc=2 took_ms=@") + waits_on, "901", "900");
  check_limit("L9", due_at_25() + status_at("20.2", "rc=2 took_ms=@") + waits_on, "250", "150");
}

TEST_CASE("exact bound: a load excuses nothing", "[checker][L9]") {
  const std::string late = dispatch_at("25.3");
  const std::string cut = fault_at("15", "fault=cut-link target=link length_ms=60000");
  for (const char* load : {"busy", "disk-full", "disk-slow", "agent-hang", "stop-fail", "fence-hang", "clock-step"}) {
    const std::string fault = "length_ms=9000 target=n1 fault=@";
    check_limit("L9", cut + due_at_25() + fault_at("21", fault) + late, "kill-corosync", load);
    check_limit("L9", cut + fault_at("16", fault) + due_at_25() + late, "kill-corosync", load);
  }
  check_limit("L9", due_at_25() + fault_at("21", "fault=@") + late, "fence-race target=link", "fence-slow target=d1");
  check_limit("L9", cut + due_at_25() + fault_at("21", "target=n2 fault=@") + late, "freeze", "power-loss");
  for (const char* traffic : {"admin_req what=edit", "admin_resp what=edit", "config"})
    check_limit("L9", due_at_25() + "21 n1/a @\n" + late, "view members=1", traffic);
}

TEST_CASE("exact bound: one fault is the cause, and a second one interferes", "[checker][L9]") {
  const std::string late = due_at_25() + dispatch_at("25.3");
  const std::string cut = fault_at("15", "fault=cut-link target=link length_ms=60000");
  check_limit("L9", "@" + cut + late, fault_at("10", "fault=slow-net target=link length_ms=60000"), "");
  check_limit("L9", fault_at("10", "fault=slow-net target=link length_ms=@") + cut + late, "5100", "4900");
  for (const std::string stall : {"stall-duetd", "stall-corosync"})
    check_limit("L9", fault_at("15", "length_ms=1000 target=@ fault=" + stall) + late, "n1", "n2");
  for (const std::string back : {"resume", "proc_start process=duet-execd"})
    check_limit("L9", "@ n1/a " + back + "\n" + late, "15.1", "14.9");
  for (const std::string away : {"pause", "proc_exit process=duet-execd"})
    check_limit("L9", "5 @ " + away + "\n" + late, "n1/a", "n2/b");
  for (const std::string event : {"view members=1,2", "join step=hello", "pause", "proc_exit process=corosync"})
    check_limit("L9", due_at_25() + "21 @ " + event + "\n" + dispatch_at("25.3"), "n1/a", "n2/b");
}

TEST_CASE("exact bound: a loss that is dropped for nothing counts from its first time", "[checker][L9]") {
  const std::string dropped = due_at_25() + cancel_at("22");
  check_limit("L9", dropped + cause_at("23") + dispatch_at("@"), "25.1", "25.3");
  const std::string anew = cause_at("23") + dispatch_at("28");
  for (const std::string event : {"config", "admin_req", "admin_resp", "view corosync=1"})
    check_limit("L9", dropped + "22.5 @ " + event + "\n" + anew, "n1/a", "n2/b");
  check_limit("L9", dropped + "22.5 n1/a config\n" + cause_at("23") + dispatch_at("@"), "28.1", "28.3");
  check_limit("L9", cause_at("20", "delay_ms=5000 cause_kind=@") + cancel_at("22") + anew, "silent", "lost");
  check_limit("L9", dropped + "23 n1/a fence_cause delay_ms=5000 @\n" + dispatch_at("28"),
              "cause_kind=lost target_boot=c", "cause_kind=lost target_boot=b");
  check_limit("L9", dropped + cause_at("23", "delay_ms=5000 cause_kind=@") + dispatch_at("28"), "dlm", "lost");
}

TEST_CASE("coarse bound: it counts from the last disturbance, or from a failed attempt", "[checker][L9]") {
  const std::string cut = fault_at("21", "fault=cut-link target=link length_ms=400000");
  check_limit("L9", due_at_25() + cut + clock_at("@"), "170.9", "171.1");
  check_limit("L9", due_at_25() + cut + fault_at("100", "fault=@") + dispatch_at("200"), "flap", "disk-full");
  const std::string failed = due_at_25() + dispatch_at("25") + against_b("30", "fence_done result=failed");
  check_limit("L9", failed + dispatch_at("@"), "179.9", "180.1");
  check_limit("L9", due_at_25() + "21 n1/a pause\n300 n1/a resume\n" + clock_at("@"), "449.9", "450.1");
  const std::string away = "21 n1/a proc_exit process=duet-execd\n300 n1/a proc_start process=duet-execd\n";
  check_limit("L9", due_at_25() + away + clock_at("@"), "449.9", "450.1");
}

TEST_CASE("coarse bound: the waits of a cause that keeps being cancelled add up", "[checker][L9]") {
  std::string waits;  // 37 of 4 s each
  for (int at = 20; at < 390; at += 10) {
    waits += cause_at(std::to_string(at), "cause_kind=dlm delay_ms=5000") + cancel_at(std::to_string(at + 4));
    waits += std::to_string(at + 5) + " n1/a admin_req what=dlm\n";
  }
  check_limit("L9", waits + cause_at("390", "delay_ms=5000") + dispatch_at("@"), "391.9", "392.1");
  check_limit("L9", waits + "390 n1/a fence_cause delay_ms=5000 target_boot=@\n" + dispatch_at("395"), "c", "b");
}

TEST_CASE("both bounds: what ends the demand for a dispatch", "[checker][L9]") {
  for (const std::string event : {"proc_exit process=duetd", "power_off", "evidence", "clean_leave", "self_fence",
                                  "fence_cancel", "fence_done result=ok"})
    check_limit("L9", due_at_25() + "21 @ " + event + "\n" + clock_at("300"), "n1/a", "n2/b");
}

TEST_CASE("back-off: failures without a pause between them are caught", "[checker][L5]") {
  const auto failures = [](double pause) {
    std::string all = duet::checker::both_up;
    for (int i = 0; i < 10; ++i) {
      all += std::to_string(10 + i * pause) + " n1/a fence_done cause=F1 target=2 target_boot=b result=failed\n";
    }
    return duet::checker::violated_by(all).contains("L5");
  };
  CHECK(failures(0.5));
  CHECK_FALSE(failures(4));
}

TEST_CASE("coarse bound: its slots grow with a learnt delay, up to the cap", "[checker][L9]") {
  const auto waits = [](const std::string& delay) {
    return against_b("30", "fence_done result=failed " + delay) + dispatch_at("@");
  };
  check_limit("L9", waits("learnt_ms=15000"), "259.9", "260.1");
  check_limit("L9", waits("unsure_ms=15000"), "319.9", "320.1");
  check_limit("L9", waits("learnt_ms=90000"), "379.9", "380.1");
}
