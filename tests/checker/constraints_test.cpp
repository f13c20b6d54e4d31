// SPDX-License-Identifier: Apache-2.0
// S14: traces that must be caught and traces that must pass. Begins, and the state at rest.
#include <algorithm>

#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

using duet::checker::violated_by;

namespace {

const std::string pair_ready = R"(
  0 n1/a boot
  0 n2/b boot
  1 n1/a proc_start process=duet-execd
  1 n2/b proc_start process=duet-execd
  1 n1/a proc_start process=duetd
  1 n2/b proc_start process=duetd
  2 n1/a view members=1,2 joined=2 ring=3
  2 n2/b view members=1,2 joined=2 ring=3
  2 n1/a view corosync=1,2 quorate=yes
  2 n2/b view corosync=1,2 quorate=yes
  4 n1/a join member=2 member_boot=b step=joined
  4 n2/b join member=2 member_boot=b step=joined
  4 n1/a config stonith=yes
)";

std::string config_with(const std::string& rules, const std::string& at = "5") {
  return at + " n1/a config stonith=yes " + rules + "\n";
}
std::string truth(const std::string& at, const std::string& node, const std::string& resource,
                  const std::string& what = "up") {
  return at + " " + node + " truth_" + what + " resource=" + resource + "\n";
}
std::string begin(const std::string& at, const std::string& node, const std::string& action,
                  const std::string& resource) {
  return at + " " + node + " exec_begin action=" + action + " op=1.1.1 run=1 resource=" + resource + "\n";
}
std::string end(const std::string& at, const std::string& node, const std::string& action, const std::string& resource,
                const std::string& code = "0") {
  return at + " " + node + " exec_end action=" + action + " op=1.1.1 run=1 status=done rc=" + code +
         " resource=" + resource + "\n";
}
std::string started(const std::string& at, const std::string& node, const std::string& resource) {
  return begin(at, node, "start", resource) + truth(at, node, resource) + end(at, node, "start", resource);
}
const std::string node1 = "n1/a";
const std::string node2 = "n2/b";
const std::string late_digest = "70 n1/a digest place=x digest=1\n";

bool wrong(const std::string& trace) {
  return violated_by(pair_ready + trace + late_digest).contains("S14");
}

}  // namespace

TEST_CASE("begins: an order and a group are respected", "[checker][S14]") {
  for (const char* rule : {"orders=r1>r2;", "groups=r1,r2"}) {
    CAPTURE(rule);
    CHECK_FALSE(wrong(config_with(rule) + started("40", node1, "r1") + started("41", node1, "r2")));
    CHECK(wrong(config_with(rule) + started("40", node1, "r2") + started("41", node1, "r1")));
    const std::string both = config_with(rule) + started("40", node1, "r1") + started("41", node1, "r2");
    CHECK(wrong(both + begin("43", node1, "stop", "r1")));
    CHECK_FALSE(wrong(both + begin("43", node1, "stop", "r2") + truth("43.1", node1, "r2", "down") +
                      end("43.2", node1, "stop", "r2") + begin("44", node1, "stop", "r1")));
  }
}

TEST_CASE("begins: only addresses of one run that were ordered together may begin together", "[checker][S14]") {
  const auto ordered = [](const std::string& at, std::string what) {
    std::ranges::replace(what, ' ', '~');
    return at + " n1/a decision rule=group what=" + what + "\n";
  };
  const std::string run = config_with("groups=r1,r2,r3 address_runs=r1,r2");
  const std::string second = ordered("40", "start r2 on 1") + begin("40.1", node1, "start", "r2");
  CHECK_FALSE(wrong(run + ordered("40", "start r1 on 1") + second));
  CHECK(wrong(config_with("groups=r1,r2,r3") + ordered("40", "start r1 on 1") + second));
  CHECK(wrong(run + second));
  const std::string sent = "40 n1/a msg_send action=start resource=r1 target=1 body=";
  CHECK_FALSE(wrong(run + sent + "order\n" + second));
  CHECK(wrong(run + sent + "op_result\n" + second));
  CHECK(wrong(run + ordered("38", "start r1 on 1") + second));
  CHECK(wrong(run + ordered("40", "start r1 on 2") + second));
  CHECK(wrong(run + ordered("40", "stop r1 on 1") + second));
  // The next member waits for all of them.
  CHECK(wrong(run + ordered("40", "start r1 on 1") + ordered("40", "start r3 on 1") + second +
              truth("40.2", node1, "r2") + begin("40.3", node1, "start", "r3")));

  const std::string up = run + started("40", node1, "r1") + started("41", node1, "r2");
  const std::string first = ordered("50", "stop r1 on 1") + begin("50.1", node1, "stop", "r1");
  CHECK_FALSE(wrong(up + ordered("50", "stop r2 on 1") + first));
  CHECK(wrong(up + first));
  CHECK(wrong(up + started("42", node1, "r3") + ordered("50", "stop r3 on 1") + ordered("50", "stop r2 on 1") + first));
}

TEST_CASE("begins: a start on a banned node is caught, once the ban is known", "[checker][S14]") {
  CHECK(wrong(config_with("banned=r1@1;") + begin("40", node1, "start", "r1")));
  CHECK_FALSE(wrong(config_with("banned=r1@1;") + begin("40", node2, "start", "r1")));
  CHECK_FALSE(wrong(config_with("banned=r1@1;", "39") + begin("40", node1, "start", "r1")));
}

TEST_CASE("begins: a node that was never told of a ban cannot obey it", "[checker][S14]") {
  const std::string both = config_with("banned= hash=old", "1") + config_with("banned=r1@2; hash=new", "5");
  const std::string told = "5 n2/b commit_durable step=committed epoch=1 index=2 hash=new\n";
  const std::string loads_old = "6 n2/b store_load epoch=1 index=1 hash=old\n";
  CHECK(wrong(both + told + begin("40", node2, "start", "r1")));
  CHECK_FALSE(wrong(both + loads_old + begin("40", node2, "start", "r1")));
}

TEST_CASE("begins: a change counts from its entry on the disk, before it is called committed", "[checker][S14]") {
  const std::string ban = config_with("banned=r1@1;");
  const std::string entry = "39.9 n1/a commit_durable step=entry epoch=1 index=2 hash=h previous_hash=g ";
  CHECK(wrong(ban + entry + "banned=r1@1;\n" + begin("40", node1, "start", "r1")));
  CHECK_FALSE(wrong(ban + entry + "\n" + begin("40", node1, "start", "r1")));
  const std::string order = config_with("orders=r1>r2;");
  CHECK(wrong(order + entry + "orders=r1>r2;\n" + begin("40", node1, "start", "r2")));
  CHECK_FALSE(wrong(order + entry + "\n" + begin("40", node1, "start", "r2")));
}

TEST_CASE("rest: resources that belong together are on one node", "[checker][S14]") {
  for (const char* rule : {"together=r2>r1;", "groups=r1,r2"}) {
    CAPTURE(rule);
    CHECK_FALSE(wrong(config_with(rule) + started("40", node1, "r1") + started("41", node1, "r2")));
    CHECK_FALSE(wrong(config_with(rule) + started("40", node1, "r1")));
    CHECK(wrong(config_with("groups=x,y together=r2>r1;") + started("40", node1, "r1") + started("41", node2, "r2")));
    CHECK(wrong(config_with("together=r2>r1;") + started("41", node2, "r2")));
  }
  CHECK(wrong(config_with("groups=r1,r2", "45") + started("40", node1, "r1") + started("41", node2, "r2")));
}

TEST_CASE("rest: resources that must not meet are on two nodes", "[checker][S14]") {
  CHECK(wrong(config_with("apart=r2>r1;") + started("40", node1, "r1") + started("41", node1, "r2")));
  CHECK_FALSE(wrong(config_with("apart=r2>r1;") + started("40", node1, "r1") + started("41", node2, "r2")));
}

TEST_CASE("rest: what comes after something has it, and nothing is where it is banned", "[checker][S14]") {
  CHECK(wrong(config_with("orders=r1>r2;", "45") + started("40", node1, "r2")));
  CHECK_FALSE(wrong(config_with("orders=r1>r2;", "45") + started("39", node2, "r1") + started("40", node1, "r2")));
  CHECK(wrong(config_with("banned=r1@1;", "45") + started("40", node1, "r1")));
}

TEST_CASE("rest: it is judged as it was, also if a death or a start by hand is the first to tell of its end",
          "[checker][S14]") {
  const std::string rule = config_with("apart=r2>r1;") + started("40", node1, "r1");
  CHECK(wrong(rule + started("41", node1, "r2") + begin("69", node2, "probe", "r1")));
  CHECK(wrong(rule + started("41", node1, "r2") + truth("69", node1, "r2", "down")));
  CHECK_FALSE(wrong(rule + truth("69", node1, "r2")));
}

TEST_CASE("rest: a transition that is not over is not judged", "[checker][S14]") {
  const std::string apart = config_with("together=r2>r1;") + started("40", node1, "r1") + started("41", node2, "r2");
  CHECK_FALSE(wrong(apart + begin("49", node2, "stop", "r2")));                                        // runs still
  CHECK_FALSE(wrong(apart + begin("49", node2, "stop", "r2") + end("50", node2, "stop", "r2", "1")));  // blocked
  CHECK_FALSE(wrong(apart + "49 n1/a view members=1 left=2 reason=node_down ring=4\n"));               // not joined
  CHECK_FALSE(wrong(apart + "49 n1/a fence_cause cause=F1 cause_kind=stop_failed target=2 target_boot=b\n"));
  CHECK_FALSE(wrong(apart + "49 n2/b proc_exit process=duet-execd\n"));
  CHECK_FALSE(
      wrong(config_with("together=r2>r1;") + started("61", node1, "r1") + started("62", node2, "r2")));  // just begun
}

TEST_CASE("rest: who is alone and in charge is judged, who has no evidence is not", "[checker][S14]") {
  const std::string alone = config_with("banned=r1@1;", "6") + started("5.5", node1, "r1") +
                            "7 n2/b power_off why=power\n8 n1/a view members=1 left=2 reason=node_down ring=4\n";
  CHECK_FALSE(wrong(alone));
  const std::string evidence = "9 n1/a evidence id=E6-1-1 evidence_kind=E6 target=2 target_boot=b\n";
  CHECK(wrong(alone + evidence));
  CHECK(wrong(alone + "8.5 n1/a store_load\n" + evidence));
  CHECK_FALSE(wrong(alone + "8.5 n1/a store_load damaged=yes\n" + evidence));
  const std::string without_corosync = alone + evidence + "10 n1/a view members= ring=0\n";
  CHECK_FALSE(wrong(without_corosync));
  CHECK(wrong(without_corosync + "30 n1/a view members=1 ring=5\n"));
}

TEST_CASE("rest: what a node left running when it went may be up for all that is known", "[checker][S14]") {
  const std::string rule = GENERATE("orders=r1>r2;", "together=r2>r1;");
  const std::string gone = config_with(rule, "6") + started("5.1", node2, "r1") + started("5.5", node1, "r2") +
                           "7 n1/a view members=1 left=2 reason=leave ring=4\n7 n2/b power_off why=shutdown\n" +
                           truth("7", node2, "r1", "down");
  const std::string evidence = "8 n1/a evidence id=E5-1-1 evidence_kind=E5 target=2 target_boot=b";
  CHECK(wrong(gone + evidence + "\n"));
  CHECK(wrong(gone + evidence + " left=r2\n"));
  CHECK_FALSE(wrong(gone + evidence + " left=r1\n"));
}

TEST_CASE("rest: unmanaged resources and maintenance are nobody's affair", "[checker][S14]") {
  const std::string state = started("40", node1, "r1");
  for (const char* rule : {"unmanaged=r1", "maintenance=1", "maintenance_mode=yes"}) {
    CAPTURE(rule);
    CHECK_FALSE(wrong(config_with("banned=r1@1; " + std::string{rule}, "45") + state));
  }
}

TEST_CASE("rest: what is active on two nodes stays so with multiple-active=block", "[checker][S14]") {
  const std::string both = started("40", node1, "r1") + started("41", node2, "r1");
  CHECK(wrong(config_with("banned=r1@1;", "45") + both));
  CHECK_FALSE(wrong(config_with("banned=r1@1; blocks=r1/multiple-active", "45") + both));
  CHECK(wrong(config_with("banned=r1@1; blocks=r1/multiple-active", "45") + started("40", node1, "r1")));
}

TEST_CASE("rest: what has died in maintenance holds what it stands on until somebody looks", "[checker][S14]") {
  const std::string died = started("40", node1, "r1") + started("41", node2, "r2") + truth("46", node2, "r2", "down");
  const std::string rules = config_with("orders=r1>r2; banned=r1@1; maintenance=2", "45");
  CHECK_FALSE(wrong(rules + died));
  CHECK(wrong(rules + died + begin("47", node2, "probe", "r2") + end("47", node2, "probe", "r2", "7")));
}

TEST_CASE("rest: a probe that fails counts as a second copy until it is stopped", "[checker][S14]") {
  const std::string met =
      config_with("apart=r1>r2; blocks=r1/multiple-active") + started("40", node1, "r1") + started("41", node1, "r2");
  const auto probed = [&](const std::string& code) {
    return met + begin("42", node2, "probe", "r1") + end("42", node2, "probe", "r1", code);
  };
  CHECK_FALSE(wrong(probed("4")));
  for (const char* nothing : {"7", "5", "2"}) CHECK(wrong(probed(nothing)));
  CHECK(wrong(probed("4") + begin("43", node2, "stop", "r1") + end("43", node2, "stop", "r1")));
}

TEST_CASE("rest: what somebody unmanaged stands on cannot stop", "[checker][S14]") {
  const std::string both = started("40", node1, "r1") + started("41", node1, "r2");
  for (const char* rule : {"groups=r1,r2", "orders=r1>r2;"}) {
    CAPTURE(rule);
    const std::string banned = std::string{rule} + " banned=r1@1;";
    CHECK(wrong(config_with(banned, "45") + both));
    CHECK_FALSE(wrong(config_with(banned + " unmanaged=r2", "45") + both));
    CHECK(wrong(config_with(banned + " unmanaged=r2", "45") + started("40", node1, "r1")));
  }
}

TEST_CASE("rest: an unmanaged member holds all that come before it, also across one that is down", "[checker][S14]") {
  const std::string rules = "banned=r1@1; groups=r1,r2,r3";
  const std::string ends = started("40", node1, "r1") + started("41", node1, "r3");
  CHECK_FALSE(wrong(config_with(rules + " unmanaged=r3", "45") + ends));
  CHECK(wrong(config_with(rules + " unmanaged=r2", "45") + ends));
}

TEST_CASE("rest: orders hold across one that is down as groups do, and a chain may be of both", "[checker][S14]") {
  const std::string ends = started("40", node1, "r1") + started("41", node1, "r3");
  for (const char* chain : {"groups=r1,r2 orders=r2>r3;", "orders=r1>r2; groups=r2,r3", "orders=r1>r2;r2>r3;"}) {
    CAPTURE(chain);
    const std::string rules = std::string{chain} + " banned=r1@1;";
    CHECK_FALSE(wrong(config_with(rules + " unmanaged=r2,r3", "45") + ends));
    CHECK(wrong(config_with(rules + " unmanaged=r2", "45") + ends));
    CHECK(wrong(config_with(rules + " unmanaged=r2,r3", "45") + started("40", node1, "r1")));
  }
}

TEST_CASE("rest: an unmanaged one whose probe has failed holds what it stands on", "[checker][S14]") {
  const auto probed = [](const std::string& code) {
    return started("40", node1, "r1") + begin("42", node1, "probe", "r2") + end("42", node1, "probe", "r2", code);
  };
  const std::string rules = "banned=r1@1; groups=r1,r2";
  CHECK_FALSE(wrong(config_with(rules + " unmanaged=r2", "45") + probed("4")));
  CHECK(wrong(config_with(rules + " unmanaged=r2", "45") + probed("7")));
  CHECK(wrong(config_with(rules, "45") + probed("4")));
}

TEST_CASE("rest: an unmanaged one whose monitor has failed holds what it stands on", "[checker][S14]") {
  const auto monitor = [](const std::string& at, const std::string& code) {
    return at + " n2/b exec_end action=monitor interval_ms=10000 status=done resource=r2 rc=" + code + "\n";
  };
  const std::string state = config_with("banned=r1@1; orders=r1>r2; unmanaged=r2", "45") + started("40", node1, "r1");
  CHECK_FALSE(wrong(state + monitor("46", "1")));
  CHECK(wrong(state + monitor("46", "7")));
}

TEST_CASE("rest: a failure that was ignored stays so until somebody looks again", "[checker][S14]") {
  const auto fails = [](const std::string& at) {
    return at + " n1/a exec_end action=monitor interval_ms=10000 status=done rc=7 resource=r1\n";
  };
  const std::string ignored = config_with("together=r2>r1; tolerant=r1") + started("40", node1, "r1") +
                              started("41", node1, "r2") + truth("45", node1, "r1", "down") + fails("46") +
                              config_with("together=r2>r1;", "47");
  CHECK_FALSE(wrong(ignored));
  CHECK(wrong(ignored + fails("48")));
}

TEST_CASE("rest: a node with an emergency change goes by other rules than the committed ones", "[checker][S14]") {
  const std::string banned =
      config_with("banned=r1@1;", "45") + started("40", node1, "r1") + "46 n1/a commit_durable step=override\n";
  CHECK_FALSE(wrong(banned));
  CHECK(wrong(banned + "47 n1/a commit_durable step=clear_overrides\n"));
}

TEST_CASE("rest: what something on a node in maintenance comes after cannot stop", "[checker][S14]") {
  const std::string both = started("40", node1, "r1") + started("41", node2, "r2");
  CHECK(wrong(config_with("orders=r1>r2; banned=r1@1;", "45") + both));
  CHECK_FALSE(wrong(config_with("orders=r1>r2; banned=r1@1; maintenance=2", "45") + both));
}

TEST_CASE("rest: a dead resource counts as up until it is noticed", "[checker][S14]") {
  const std::string died = config_with("together=r2>r1;") + started("40", node1, "r1") + started("41", node1, "r2") +
                           truth("45", node1, "r1", "down");
  CHECK_FALSE(wrong(died));
  CHECK(wrong(died + "46 n1/a exec_end action=monitor interval_ms=10000 status=done rc=7 resource=r1\n"));
  // on-fail=ignore or block: it stays as it is
  CHECK_FALSE(wrong(config_with("together=r2>r1; tolerant=r1") + started("40", node1, "r1") +
                    started("41", node1, "r2") + truth("45", node1, "r1", "down") +
                    "46 n1/a exec_end action=monitor interval_ms=10000 status=done rc=7 resource=r1\n"));
}

TEST_CASE("rest: what is blocked holds all that come before it until it is cleaned up, even if it has died",
          "[checker][S14]") {
  const std::string died = started("40", node1, "r1") + started("41", node1, "r2") + truth("46", node1, "r2", "down") +
                           "47 n1/a exec_end action=monitor interval_ms=10000 status=done rc=7 resource=r2\n";
  const std::string rules = "groups=r1,r2 banned=r1@1; tolerant=r2 ";
  CHECK_FALSE(wrong(config_with(rules + "blocks=r2/monitor", "45") + died));
  CHECK(wrong(config_with(rules + "blocks=r2/start", "45") + died));
  CHECK(wrong(config_with(rules + "blocks=r2/monitor", "45") + died + begin("48", node1, "probe", "r2") +
              end("49", node1, "probe", "r2", "7")));
}

TEST_CASE("rest: a member may wait for a restart that is held up further in front", "[checker][S14]") {
  std::string running;
  for (const char* resource : {"r1", "r2", "r3", "follower"}) running += started("40", node1, resource);
  const std::string rules = "groups=r1,r2,r3,new together=follower>new; ";
  CHECK(wrong(config_with(rules) + running));
  CHECK_FALSE(wrong(config_with(rules + "unmanaged=r2") + running));
}

TEST_CASE("rest: a restart may be delayed for 30 s from the seventh failure in a row", "[checker][S14]") {
  const auto is_caught = [](const std::vector<int>& failures, int judged_at) {
    std::string trace =
        pair_ready + config_with("together=r2>r1;") + started("6", node1, "r1") + started("6", node1, "r2");
    for (const int at : failures) {
      trace += std::to_string(at) + " n1/a exec_end action=monitor interval_ms=1000 status=done rc=1 resource=r1\n";
    }
    const std::string last = std::to_string(failures.back());
    trace += begin(last, node1, "stop", "r1") + truth(last, node1, "r1", "down") + end(last, node1, "stop", "r1");
    return violated_by(trace + std::to_string(judged_at) + " n1/a digest place=x digest=1\n").contains("S14");
  };
  CHECK_FALSE(is_caught({35, 95, 96, 97, 98, 99, 100}, 139));
  CHECK(is_caught({35, 95, 96, 97, 98, 99, 100}, 140));
  CHECK(is_caught({34, 95, 96, 97, 98, 99, 100}, 110));
  CHECK(is_caught({95, 96, 97, 98, 99, 100}, 110));
}

TEST_CASE("rest: on-fail=fence blocks a resource only where it has had the node fenced", "[checker][S14]") {
  const auto is_caught = [](const std::string& fences, const std::string& target, const std::string& since = "") {
    return wrong(config_with("together=r2>r1; fences=" + fences) +
                 "30 n1/a commit_durable step=caused_fencing resource=r2 target=" + target + "\n" + since +
                 started("40", node2, "r2") +
                 "42 n2/b exec_end action=monitor interval_ms=1000 status=done rc=1 resource=r2\n");
  };
  CHECK_FALSE(is_caught("r2/monitor,", "2"));
  CHECK(is_caught("r2/start,", "2"));
  CHECK(is_caught("r2/monitor,", "1"));
  CHECK(is_caught("r2/monitor,", "2", "35 n1/a commit_durable step=clear_caused_fencing resource=r2 target=2\n"));
}

TEST_CASE("rest: a failed probe blocks a resource only where it has had the node fenced", "[checker][S14]") {
  const auto is_caught = [](const std::string& cause, const std::string& code, const std::string& since = "") {
    return wrong(config_with("together=r2>r1;") + "30 n1/a commit_durable step=caused_fencing " + cause + "\n" + since +
                 started("40", node1, "r2") + begin("42", node2, "probe", "r1") +
                 end("42", node2, "probe", "r1", code));
  };
  CHECK_FALSE(is_caught("resource=r1 target=2", "1"));
  CHECK(is_caught("resource=r1 target=2", "7"));
  CHECK(is_caught("resource=r1 target=1", "1"));
  CHECK(is_caught("resource=r3 target=2", "1"));
  CHECK(is_caught("resource=r1 target=2", "1", started("35", node2, "r1")));
  CHECK(is_caught("resource=r1 target=2", "1",
                  "35 n1/a commit_durable step=clear_caused_fencing resource=r1 target=2\n"));
}

TEST_CASE("rest: a clone is held only by a dependant that is unmanaged and up", "[checker][S14]") {
  const std::string order = GENERATE("after_clone", "after_promotion");
  const std::string rules = "banned=r1@1; " + order;
  const std::string both = started("40", node1, "r1") + started("41", node1, "r2");
  CHECK_FALSE(wrong(both + config_with(rules + "=r1>r2; unmanaged=r2", "45")));
  CHECK(wrong(both + config_with(rules + "=r1>r2;", "45")));
  CHECK(wrong(both + config_with(rules + "=r2>r1; unmanaged=r2", "45")));
  CHECK(wrong(started("40", node1, "r1") + config_with(rules + "=r1>r2; unmanaged=r2", "45")));
}

TEST_CASE("rest: it is judged as soon as what held it up is over", "[checker][S14]") {
  const std::string apart = config_with("together=r2>r1;") + started("40", node1, "r1") + started("41", node2, "r2");
  const std::vector<std::pair<std::string, std::string>> delays{
      {begin("49", node2, "probe", "r3"), end("55", node2, "probe", "r3", "7")},
      {end("49", node2, "stop", "r3", "1"), end("55", node2, "stop", "r3")},
      {"49 n1/a fence_cause cause=F1 target=2 target_boot=b\n", "55 n1/a fence_cancel cause=F1\n"},
      {"49 n2/b proc_exit process=duet-execd\n", "55 n2/b proc_start process=duet-execd\n"},
      {"49 n2/b pause\n", "55 n2/b resume\n"},
      {config_with("together=r2>r1; maintenance_mode=yes", "49"), config_with("together=r2>r1;", "55")},
      {config_with("together=r2>r1; unmanaged=r2", "49"), config_with("together=r2>r1; unmanaged=r3", "55")}};
  for (const auto& delay : delays) {
    CAPTURE(delay.first);
    CHECK_FALSE(wrong(apart + delay.first));
    CHECK(wrong(apart + delay.first + delay.second));
  }
  CHECK_FALSE(wrong(apart + "49 -- fault fault=stall-corosync target=n1 length_ms=12000\n"));
  CHECK(wrong(apart + "49 -- fault fault=stall-corosync target=n1 length_ms=11000\n"));
}

TEST_CASE("rest: without fencing only a joined pair is judged", "[checker][S14]") {
  const std::string banned = started("5", node1, "r1") + config_with("stonith=no banned=r1@1;", "6");
  CHECK(wrong(banned));
  CHECK_FALSE(wrong(banned + "7 n2/b power_off why=power\n9 n1/a evidence evidence_kind=E6 target=2 target_boot=b\n"));
}

TEST_CASE("begins: a prerequisite that has died excuses an operation, one that was stopped does not",
          "[checker][S14]") {
  const std::string first = config_with("orders=r1>r2;") + started("40", node1, "r1");
  const std::string down = truth("42", node1, "r1", "down");
  CHECK_FALSE(wrong(first + down + begin("43", node1, "start", "r2")));
  CHECK(wrong(first + begin("41", node1, "stop", "r1") + down + begin("43", node1, "start", "r2")));
  CHECK_FALSE(wrong(first + started("41", node1, "r2") + down + begin("43", node1, "stop", "r1")));
  CHECK(wrong(first + started("41", node1, "r2") + begin("43", node1, "stop", "r1")));
}

TEST_CASE("plans: a fault that the simulator has found in one is reported", "[checker][S14]") {
  CHECK_FALSE(wrong("9 n1/a expect rule=S14 what=plan fault=\n"));
  CHECK(wrong("9 n1/a expect rule=S14 what=plan fault=a~cycle\n"));
}
