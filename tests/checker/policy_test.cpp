// SPDX-License-Identifier: Apache-2.0
// S11, S18: traces that must be caught and traces that must pass.
#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

using duet::checker::violated_by;

namespace {

const std::string probed = R"(
  0 n1/a boot
  1 n1/a proc_start process=duetd
  2 n1/a view members=1 ring=1
  2 n1/a view corosync=1 quorate=yes
  3 n1/a op_end resource=r action=probe op=1.1.1 status=done rc=7
)";
/// This configuration is durable on n1 from the fourth second on.
std::string committed_config(const std::string& rules) {
  return "4 n1/a commit_durable step=committed epoch=1 index=2 hash=h\n4 n1/a config hash=h " + rules + "\n";
}
std::string ordered_start(const std::string& at) {
  return at + " n1/a msg_recv body=order resource=r action=start target=1 op=1.2.1\n" + at +
         " n1/a op_begin resource=r action=start op=1.2.1 run=2 mode=normal\n";
}
/// An entry on the disk of n1 with these fence devices.
std::string devices(const std::string& index, const std::string& hash, const std::string& previous,
                    const std::string& list, const std::string& at = "4") {
  return at + " n1/a commit_durable step=entry epoch=1 index=" + index + " hash=" + hash +
         " previous_hash=" + previous + " nodes=1,2, devices=" + list + "\n";
}
/// What the agent said in this run, and of which device duetd takes it.
std::string monitor_answer(const std::string& at, const std::string& device, const std::string& run,
                           const std::string& code = "0") {
  return at + " n1/a dev_result action=monitor run=" + run + " rc=" + code + "\n" + at +
         " n1/a decision rule=device_answered action=monitor device=" + device + " run=" + run + "\n";
}
const std::string fences =
    "130 n1/a fence_cause cause=F1 target=2 target_boot=b\n"
    "130 n1/a fence_dispatch cause=F1 cause_kind=startup target=2 target_boot=b run=9\n";

}  // namespace

TEST_CASE("policy: what is managed may be started", "[checker][S11]") {
  CHECK(violated_by(probed + committed_config("unmanaged=other, maintenance=2,") + ordered_start("10")).empty());
}

TEST_CASE("policy: a start of what is not managed or in maintenance is caught", "[checker][S11]") {
  for (const char* rules : {"unmanaged=other,r,", "maintenance=1,", "maintenance_mode=yes"}) {
    CAPTURE(rules);
    CHECK(violated_by(probed + committed_config(rules) + ordered_start("10")) == std::set<std::string>{"S11"});
    CHECK(violated_by(probed + committed_config(rules) + ordered_start("5")).empty());  // ordered before
  }
}

TEST_CASE("policy: a change that waits for the other node's disk may be in force here, one that is withdrawn is not",
          "[checker][S11]") {
  const std::string before = probed + committed_config("maintenance_mode=yes");
  const std::string prepared = "5 n1/a commit_durable step=entry epoch=1 index=3 hash=h2\n";
  const std::string free = "9 n2/x config hash=h2 maintenance_mode=no\n";
  CHECK(violated_by(before + prepared + free + ordered_start("10")).empty());
  const std::string joins = "6 n1/a commit_durable step=committed epoch=1 index=2 hash=h\n";  // and keeps it
  CHECK(violated_by(before + prepared + joins + free + ordered_start("10")).empty());
  const std::string withdrawn = "6 n1/a commit_durable step=abandon epoch=1 index=2\n";
  CHECK(violated_by(before + prepared + withdrawn + free + ordered_start("10")) == std::set<std::string>{"S11"});
  const std::string both = "9 n2/x config hash=h2 unmanaged=r,\n";
  CHECK(violated_by(before + prepared + both + ordered_start("10")) == std::set<std::string>{"S11"});
}

TEST_CASE("policy: an emergency command on the node itself counts more than the commit", "[checker][S11]") {
  CHECK(violated_by(probed + committed_config("maintenance=1,") + "6 n1/a commit_durable step=override\n" +
                    ordered_start("10"))
            .empty());
}

TEST_CASE("policy: fencing by itself is caught in maintenance and with fencing switched off", "[checker][S11][S18]") {
  CHECK(violated_by(probed + committed_config("maintenance_mode=no") + fences).empty());
  CHECK(violated_by(probed + committed_config("maintenance_mode=yes") + fences) == std::set<std::string>{"S11"});
  CHECK(violated_by(probed + committed_config("stonith=no") + fences) == std::set<std::string>{"S18"});
}

TEST_CASE("policy: to take a node for down without fencing is caught unless that was chosen", "[checker][S18]") {
  const std::string assumed = "10 n1/a evidence id=off-1 evidence_kind=off target=2 target_boot=b\n";
  CHECK(violated_by(probed + committed_config("stonith=no") + assumed).empty());
  CHECK(violated_by(probed + committed_config("stonith=yes") + assumed) == std::set<std::string>{"S18"});
}

TEST_CASE("policy: with fencing a start is caught before a device of each node has answered", "[checker][S18]") {
  const std::string in_force = committed_config("stonith=yes");
  const std::string both = devices("2", "h", "g", "d1:1,;d2:2,;");
  const std::set<std::string> caught{"S18"};
  CHECK(violated_by(probed + both + in_force + ordered_start("10")) == caught);
  CHECK(violated_by(probed + both + in_force + monitor_answer("5", "d1", "7") + ordered_start("10")) == caught);
  CHECK(violated_by(probed + both + in_force + monitor_answer("5", "d1", "7") + monitor_answer("5", "d2", "8") +
                    ordered_start("10"))
            .empty());
  CHECK(violated_by(probed + devices("2", "h", "g", "d1:1,; stonith=no") + committed_config("stonith=no") +
                    ordered_start("10"))
            .empty());
  const std::string one = devices("2", "h", "g", "d1:1,2,;");
  CHECK(violated_by(probed + one + in_force + monitor_answer("5", "d1", "7") + ordered_start("10")).empty());
  CHECK(violated_by(probed + one + in_force + monitor_answer("5", "d1", "7", "1") + ordered_start("10")) ==
        caught);  // it has not
  const std::string uncovered = devices("2", "h", "g", "d1:1,;");
  CHECK(violated_by(probed + uncovered + in_force + monitor_answer("5", "d1", "7") + ordered_start("10")) == caught);
  CHECK(violated_by(probed + devices("2", "h", "g", "") + in_force + ordered_start("10")) == caught);
  // It was there before the trace began, and nobody can tell what it said then.
  CHECK(violated_by(probed + devices("9", "h", "g", "d1:1,2,;") + in_force + ordered_start("10")).empty());
}

TEST_CASE("policy: a fence device that is made anew has to answer anew, one that is changed has not",
          "[checker][S18]") {
  const auto follows = [](const std::string& at, const std::string& index, const std::string& now,
                          const std::string& before, const std::string& list) {
    return devices(index, now, before, list, at) + at + " n1/a commit_durable step=committed epoch=1 index=" + index +
           " hash=" + now + "\n" + at + " n1/a config hash=" + now + " stonith=yes\n";
  };
  const std::string made = probed + follows("4", "2", "h2", "g", "d1:1,2,;") + monitor_answer("5", "d1", "7");
  CHECK(violated_by(made + follows("6", "3", "h3", "h2", "d1:2,1,;") + ordered_start("10")).empty());
  const std::string deleted = made + follows("6", "3", "h3", "h2", "");
  CHECK(violated_by(deleted + ordered_start("7")).empty());  // ordered before
  CHECK(violated_by(deleted + ordered_start("9")) == std::set<std::string>{"S18"});
  const std::string anew = made + follows("6", "3", "h3", "h2", "") + follows("7", "4", "h4", "h3", "d1:1,2,;");
  CHECK(violated_by(anew + ordered_start("10")) == std::set<std::string>{"S18"});
  CHECK(violated_by(anew + monitor_answer("8", "d1", "8") + ordered_start("10")).empty());
}

TEST_CASE("policy: after maintenance nothing begins before a new look", "[checker][S11]") {
  const std::string ends =
      "20 n1/a commit_durable step=entry epoch=1 index=3 hash=h2\n"
      "20.1 n1/a commit_durable step=committed epoch=1 index=3 hash=h2\n20.1 n1/a config hash=h2 maintenance_mode=no\n";
  const std::string looks = "21 n1/a op_end resource=r action=probe op=1.1.2 status=done rc=7\n";
  for (const char* rules : {"maintenance=1,", "maintenance_mode=yes"}) {
    CAPTURE(rules);
    CHECK(violated_by(probed + committed_config(rules) + ends + ordered_start("30")) == std::set<std::string>{"S11"});
    CHECK(violated_by(probed + committed_config(rules) + ends + looks + ordered_start("30")).empty());
    const std::string hung = "21 n1/a op_end resource=r action=start op=1.1.2 status=timed_out rc=0\n";
    CHECK(violated_by(probed + committed_config(rules) + ends + hung + ordered_start("30")) ==
          std::set<std::string>{"S11"});
  }
  CHECK(violated_by(probed + committed_config("maintenance=2,") + ends + ordered_start("30")).empty());
  // An entry that is written twice counts from the first time.
  const std::string resting = probed + committed_config("maintenance_mode=yes");
  const auto entry = [](const std::string& at) {
    return at + " n1/a commit_durable step=entry epoch=1 index=3 hash=h2\n";
  };
  const std::string early = "19 n1/a op_end resource=r action=probe op=1.1.2 status=done rc=7\n";
  CHECK(violated_by(resting + entry("18") + early + ends + ordered_start("30")).empty());
  CHECK(violated_by(resting + early + entry("19.5") + ends + ordered_start("30")) == std::set<std::string>{"S11"});
}

TEST_CASE("policy: an emergency change excuses only its own node, and only while it lasts", "[checker][S11][S18]") {
  const std::string forbidden = probed + devices("2", "h", "g", "") + committed_config("maintenance=1,");
  const std::string changed = "6 n1/a commit_durable step=override\n";
  const std::set<std::string> caught{"S11", "S18"};
  CHECK(violated_by(forbidden + changed + ordered_start("10")).empty());
  CHECK(violated_by(forbidden + "6 n2/b commit_durable step=override\n" + ordered_start("10")) == caught);
  CHECK(violated_by(forbidden + changed + "7 n1/a commit_durable step=clear_overrides\n" + ordered_start("10")) ==
        caught);
}

TEST_CASE("policy: an administrator may always fence, and maintenance does not protect a lost node",
          "[checker][S11][S18]") {
  const std::string dispatch = "130 n1/a fence_dispatch cause=F1 target=2 target_boot=b run=9 cause_kind=";
  const std::string maintenance = probed + committed_config("maintenance_mode=yes") + dispatch;
  CHECK_FALSE(violated_by(maintenance + "administrator").contains("S11"));
  CHECK_FALSE(violated_by(maintenance + "lost").contains("S11"));
  CHECK(violated_by(maintenance + "stop_failed").contains("S11"));
  const std::string disabled = probed + committed_config("stonith=no") + dispatch;
  CHECK_FALSE(violated_by(disabled + "administrator").contains("S18"));
  CHECK(violated_by(disabled + "lost").contains("S18"));
}
