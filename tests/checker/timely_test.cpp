// SPDX-License-Identifier: Apache-2.0
// L9: traces that must be caught and traces that must pass.
#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

using duet::checker::violated_by;

namespace {

const std::string cluster_up = R"(
  0 n1/a boot
  0 n2/b boot
  1 n1/a proc_start process=duet-execd
  1 n1/a proc_start process=duetd
  1 n2/b proc_start process=duetd
  2 n1/a view members=1,2 joined=2 ring=3
  2 n1/a view corosync=1,2 quorate=yes
  3 n1/a join member=2 member_boot=b step=hello
  4 n1/a join member=2 member_boot=b step=joined
  5 n1/a view members=1 left=2 reason=node_down ring=4
  5 n1/a view corosync=1 quorate=yes
)";

std::string cause_at(const std::string& at, const std::string& more) {
  return at + " n1/a fence_cause cause=F1 cause_kind=lost target=2 target_boot=b " + more + "\n";
}
std::string dispatch_at(const std::string& at) {
  return at + " n1/a fence_dispatch cause=F1 cause_kind=lost target=2 target_boot=b run=7\n";
}
std::string device_says(const std::string& at, const std::string& device, const std::string& code,
                        const std::string& took = "10") {
  return at + " n1/a dev_result device=" + device + " action=status target=2 run=6 rc=" + code + " took_ms=" + took +
         "\n";
}
const std::string favoured = cause_at("6", "delay_ms=0 asked=0");
const std::string waits = cause_at("6", "delay_ms=5000 asked=1");
const std::string much_later = "30 -- fault fault=phase target=later\n";

bool late(const std::string& trace) {
  return violated_by(cluster_up + trace).contains("L9");
}

}  // namespace

TEST_CASE("due time: a dispatch at the cause, or at the end of the delay, passes", "[checker][L9]") {
  CHECK_FALSE(late(favoured + dispatch_at("6.1") + much_later));
  CHECK_FALSE(late(waits + device_says("6.1", "d1", "0") + dispatch_at("11.1") + much_later));
}

TEST_CASE("due time: only a trusted off ends the delay", "[checker][L9]") {
  const std::string distrusts = cause_at("6", "delay_ms=5000 asked=1 trusts_off=no") + device_says("6.1", "d1", "2");
  CHECK(late(waits + device_says("6.1", "d1", "2") + dispatch_at("11.1")));
  CHECK_FALSE(late(waits + device_says("6.1", "d1", "2 exact=no") + dispatch_at("11.1")));
  CHECK_FALSE(late(distrusts + dispatch_at("11.1")));
  CHECK(late(distrusts + dispatch_at("11.3")));
}

TEST_CASE("due time: a dispatch that comes late, or never, is caught", "[checker][L9]") {
  CHECK(late(favoured + dispatch_at("6.3")));
  CHECK(late(favoured + much_later));
  CHECK(late(waits + device_says("6.1", "d1", "0") + dispatch_at("11.3")));
  CHECK(late(waits + much_later));
}

TEST_CASE("due time: when all devices say off there is nothing to wait for", "[checker][L9]") {
  CHECK_FALSE(late(waits + device_says("6.1", "d1", "2") + dispatch_at("6.2") + much_later));
  CHECK(late(waits + device_says("6.1", "d1", "2") + dispatch_at("11")));
  const std::string two = cause_at("6", "delay_ms=5000 asked=2");
  CHECK_FALSE(
      late(two + device_says("6.1", "d1", "2") + device_says("6.2", "d2", "0") + dispatch_at("11.1") + much_later));
  CHECK(late(two + device_says("6.1", "d1", "2") + device_says("6.2", "d2", "2") + dispatch_at("6.5")));
}

TEST_CASE("due time: an answer that nobody waits for any more makes nothing due", "[checker][L9]") {
  CHECK_FALSE(
      late(waits + device_says("8.1", "d1", "2", "1500") + dispatch_at("11.1") + much_later));  // the agent was killed
  CHECK_FALSE(
      late(waits + device_says("6.1", "d1", "2", "200") + dispatch_at("11.1") + much_later));  // of an earlier request
  CHECK(late(waits + device_says("6.2", "d1", "2", "150") + dispatch_at("11.1")));
}

TEST_CASE("due time: a cause that is dropped for nothing and raised again counts from its first time",
          "[checker][L9]") {
  const std::string dropped = "8 n1/a fence_cancel cause=F1 target=2 target_boot=b\n";
  const std::string again = cause_at("8.002", "delay_ms=5000 asked=1");
  CHECK(late(waits + dropped + again + dispatch_at("13")));
  CHECK_FALSE(late(waits + dropped + again + dispatch_at("11.1") + much_later));
  // The other one was back, or this node asleep: it counts anew.
  const std::string back = "7.5 n1/a view members=1,2 joined=2 ring=5\n";
  CHECK_FALSE(late(waits + back + dropped + again + dispatch_at("13") + much_later));
  const std::string asleep = "7 n1/a pause\n7.9 n1/a resume\n";
  CHECK_FALSE(late(waits + asleep + dropped + again + dispatch_at("13") + much_later));
  const std::string formed_anew = "8.001 n1/a view corosync=1 quorate=yes\n";
  CHECK_FALSE(late(waits + dropped + formed_anew + again + dispatch_at("13") + much_later));
  // A cut holds up a ring of two, and no ring of one.
  const std::string cut =
      "7 -- fault fault=cut-link target=link length_ms=1001\n" + dropped + again + dispatch_at("13");
  const std::string ring =
      cluster_up + "5 n1/a view corosync=1,2 quorate=yes\n" + cause_at("6", "delay_ms=5000 asked=1");
  CHECK_FALSE(late(ring + cut + much_later));
  CHECK(late(ring + dropped + again + dispatch_at("13")));
  CHECK(late(waits + cut));
  // So does the other node, when it goes down or its corosync stands still.
  const std::string anew = dropped + again + dispatch_at("13");
  CHECK_FALSE(late(ring + "6.5 n2/b power_off why=power\n" + anew + much_later));
  CHECK_FALSE(late(ring + "6.5 -- fault fault=stall-corosync target=n2 length_ms=1500\n" + anew + much_later));
  CHECK(late(ring + "6.5 -- fault fault=stall-corosync target=n2 length_ms=400\n" + anew + much_later));  // it was over
  const std::string later = "10 n1/a fence_cancel cause=F1 target=2 target_boot=b\n" +
                            cause_at("10.002", "delay_ms=5000 asked=1") + dispatch_at("15");
  CHECK(late(ring + "6.5 n2/b power_off why=power\n" + later));
}

TEST_CASE("due time: a probe of the target takes back a failure there, and no other cause", "[checker][L9]") {
  const auto raised_again = [](const std::string& kind, const std::string& between) {
    const std::string cause = " n1/a fence_cause cause=F1 target=2 target_boot=b delay_ms=5000 cause_kind=" + kind;
    return "6" + cause + "\n8 n1/a fence_cancel cause=F1 target=2 target_boot=b\n8.1 " + between + "\n8.2" + cause +
           "\n" + dispatch_at("13.2") + much_later;
  };
  const std::string probe = "n2/b op_begin action=probe op=1.1.1 resource=r1";
  CHECK_FALSE(late(raised_again("stop_failed", probe)));
  CHECK_FALSE(late(raised_again("resource_rule", probe)));
  CHECK(late(raised_again("silent", probe)));
  CHECK(late(raised_again("stop_failed", "n1/a op_begin action=probe op=1.1.1 resource=r1")));
  CHECK(late(raised_again("stop_failed", "n2/b op_begin action=stop op=1.1.1 resource=r1")));
}

TEST_CASE("due time: a wait begins anew if execd went before the first dispatch, and only then", "[checker][L9]") {
  const std::string away = "7 n1/a proc_exit process=duet-execd\n7.5 n1/a proc_start process=duet-execd\n";
  const std::string anew = "7.6 n1/a fence_cancel cause=F1 target=2 target_boot=b\n" +
                           cause_at("7.7", "delay_ms=5000 asked=1") + dispatch_at("12.7") + much_later;
  CHECK_FALSE(late(waits + away + anew));
  CHECK(late(waits + anew));
  const std::string failed = "6.5 n1/a fence_done cause=F1 target=2 target_boot=b result=failed\n";
  CHECK(late(favoured + dispatch_at("6") + failed + away + anew));
}

TEST_CASE("due time: the next try comes when the back-off is over", "[checker][L9]") {
  const auto failed = [](const std::string& at) {
    return at + " n1/a fence_done cause=F1 target=2 target_boot=b result=failed\n";
  };
  const std::string twice = favoured + dispatch_at("6") + failed("7") + dispatch_at("8") + failed("9");
  CHECK_FALSE(late(twice + dispatch_at("11.1") + much_later));
  CHECK(late(twice + dispatch_at("11.3")));
  CHECK(late(twice + much_later));
}

TEST_CASE("due time: a retry may wait for a slot once, and no longer than its slots are apart", "[checker][L9]") {
  const auto waits = [](const std::string& at, const std::string& slot_ms) {
    return at + " n1/a fence_delay cause=F1 target=2 target_boot=b longest_ms=10000 slot_ms=" + slot_ms + "\n";
  };
  const std::string failed =
      favoured + dispatch_at("6") + "8 n1/a fence_done cause=F1 target=2 target_boot=b result=failed\n";
  CHECK_FALSE(late(failed + waits("9", "7000") + dispatch_at("16.1") + much_later));
  CHECK(late(failed + waits("9", "7000") + dispatch_at("16.3")));
  CHECK(late(failed + waits("9.3", "6700") + dispatch_at("16")));
  CHECK(late(failed + waits("9", "17000") + dispatch_at("26")));
  CHECK(late(failed + waits("9", "7000") + waits("16", "10000") + dispatch_at("26")));
  CHECK(late(favoured + waits("6", "7000") + dispatch_at("13")));
}

TEST_CASE("due time: while execd does not run no agent can begin", "[checker][L9]") {
  const std::string away = "6.05 n1/a proc_exit process=duet-execd\n9 n1/a proc_start process=duet-execd\n";
  CHECK_FALSE(late(favoured + away + dispatch_at("9.5") + much_later));
  CHECK(late(favoured + away + dispatch_at("9.9")));
}

TEST_CASE("back-off: failures without a pause between them are caught", "[checker][L5]") {
  const auto failures = [](double pause) {
    std::string all = cluster_up;
    for (int i = 0; i < 10; ++i) {
      all += std::to_string(10 + i * pause) + " n1/a fence_done cause=F1 target=2 target_boot=b result=failed\n";
    }
    return violated_by(all).contains("L5");
  };
  CHECK(failures(0.5));
  CHECK_FALSE(failures(4));
}
