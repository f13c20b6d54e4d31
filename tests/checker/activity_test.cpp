// SPDX-License-Identifier: Apache-2.0
// S1a, S1b, S2: traces that must be caught and traces that must pass.
#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

using duet::checker::violated_by;

namespace {

/// Both nodes are up and joined; r was probed everywhere.
const std::string both_joined = R"(
  0 n1/a boot
  0 n2/b boot
  1 n1/a proc_start process=duetd
  1 n2/b proc_start process=duetd
  2 n1/a view members=1,2 joined=2 ring=3
  2 n2/b view members=1,2 joined=2 ring=3
  2 n1/a view corosync=1,2 quorate=yes
  2 n2/b view corosync=1,2 quorate=yes
  2.5 n1/a join member=1 member_boot=a step=joined
  3 n1/a join member=2 member_boot=b step=hello
  3 n2/b join member=1 member_boot=a step=hello
  4 n1/a op_end resource=r action=probe op=1.1.1 status=done rc=7
  4 n1/a msg_recv body=op_result sender=1 sender_boot=a resource=r action=probe op=1.1.1 highest=1.1.1 status=done rc=7
  4 n2/b msg_recv body=op_result sender=1 sender_boot=a resource=r action=probe op=1.1.1 highest=1.1.1 status=done rc=7
  4 n2/b op_end resource=r action=probe op=1.2.1 status=done rc=7
  4 n1/a msg_recv body=op_result sender=2 sender_boot=b resource=r action=probe op=1.2.1 highest=1.2.1 status=done rc=7
  4 n2/b msg_recv body=op_result sender=2 sender_boot=b resource=r action=probe op=1.2.1 highest=1.2.1 status=done rc=7
  5 n1/a join member=2 member_boot=b step=joined
  5 n2/b join member=2 member_boot=b step=joined
)";

/// n1 was ordered to start r and runs it.
const std::string runs_on_n1 = both_joined + R"(
  6.0 n1/a msg_send body=order resource=r action=start target=1 op=2.1.1
  6.1 n1/a msg_recv body=order resource=r action=start target=1 op=2.1.1 sender=1 sender_boot=a
  6.1 n2/b msg_recv body=order resource=r action=start target=1 op=2.1.1 sender=1 sender_boot=a
  6.1 n1/a op_begin resource=r action=start op=2.1.1 run=5 mode=normal
  6.2 n1/a exec_begin resource=r action=start op=2.1.1 run=5
  6.3 n1/a truth_up resource=r
  6.4 n1/a exec_end resource=r action=start op=2.1.1 status=done rc=0 run=5
  6.4 n2/b msg_recv body=op_result sender=1 sender_boot=a resource=r action=start op=2.1.1 highest=2.1.1 status=done rc=0
)";

const std::string order_to_n2 = R"(
  9.0 n2/b msg_recv body=order resource=r action=start target=2 op=2.9.1 sender=1 sender_boot=a
  9.1 n2/b op_begin resource=r action=start op=2.9.1 run=9 mode=normal
)";

}  // namespace

TEST_CASE("activity: a start on the node that is the only one to run a resource passes", "[checker][S1]") {
  CHECK(violated_by(runs_on_n1).empty());
}

TEST_CASE("activity: a resource that is up on two nodes is caught", "[checker][S1]") {
  CHECK(violated_by(runs_on_n1 + "8 n2/b truth_up resource=r\n") == std::set<std::string>{"S1a"});
}

TEST_CASE("activity: a resource that moved after it went down passes", "[checker][S1]") {
  CHECK(violated_by(runs_on_n1 + "8 n1/a truth_down resource=r\n8.1 n2/b truth_up resource=r\n").empty());
}

TEST_CASE("activity: a start while the other node may run the resource is caught", "[checker][S1]") {
  CHECK(violated_by(runs_on_n1 + order_to_n2) == std::set<std::string>{"S1b"});
}

TEST_CASE("activity: migrate_from needs a migrate_to that has succeeded", "[checker][S1]") {
  const std::string sent =
      "8 n2/b msg_recv body=op_result sender=1 sender_boot=a resource=r action=migrate_to op=2.2.1 "
      "highest=2.2.1 status=done rc=";
  const std::string taken_up = "\n9 n2/b op_begin resource=r action=migrate_from op=2.9.1 run=9 mode=normal\n";
  CHECK_FALSE(duet::checker::violates("S1b", runs_on_n1 + sent + "0" + taken_up));
  CHECK(duet::checker::violates("S1b", runs_on_n1 + sent + "1" + taken_up));
}

TEST_CASE("activity: a source that orders migrate_from knows how its migrate_to ended", "[checker][S1]") {
  const std::string ended = "8 n1/a op_end resource=r action=migrate_to op=2.2.1 status=done rc=";  // unread on n2
  const std::string restarted = "\n8.5 n1/a op_end resource=r action=start op=2.3.1 status=done rc=0";
  const std::string ordered = R"(
  9 n2/b msg_recv body=order sender=1 sender_boot=a target=2 resource=r action=migrate_from op=2.9.1
  9 n2/b op_begin resource=r action=migrate_from op=2.9.1 run=9 mode=normal
)";
  CHECK_FALSE(duet::checker::violates("S1b", runs_on_n1 + ended + "0" + ordered));
  CHECK(duet::checker::violates("S1b", runs_on_n1 + ended + "1" + ordered));
  CHECK(duet::checker::violates("S1b", runs_on_n1 + ended + "0" + restarted + ordered));
  CHECK(duet::checker::violates("S1b", runs_on_n1 + ordered));

  const std::string sent = "\n8.5 n1/a msg_send body=order sender=1 target=2 resource=r action=migrate_from op=2.9.1";
  const std::string probed = "\n8.5 n1/a op_end resource=r action=probe op=2.10.1 status=done rc=";
  CHECK_FALSE(duet::checker::violates("S1b", runs_on_n1 + ended + "0" + sent + probed + "7" + ordered));
  CHECK(duet::checker::violates("S1b", runs_on_n1 + ended + "0" + sent + probed + "0" + ordered));
  CHECK(duet::checker::violates("S1b", runs_on_n1 + ended + "0" + probed + "7" + sent + ordered));

  const std::string stopped = "\n8.5 n1/a op_end resource=r action=stop op=2.10.1 status=done rc=";
  CHECK_FALSE(duet::checker::violates("S1b", runs_on_n1 + ended + "0" + sent + stopped + "0" + ordered));
  CHECK(duet::checker::violates("S1b", runs_on_n1 + ended + "0" + sent + stopped + "1" + ordered));
  CHECK(duet::checker::violates("S1b", runs_on_n1 + ended + "0" + sent + stopped + "0" + restarted + ordered));
  CHECK(duet::checker::violates("S1b", runs_on_n1 + ended + "0" + stopped + "0" + sent + ordered));
}

TEST_CASE("activity: a probe that finds nothing on the source leaves a waiting migrate_from valid", "[checker][S1]") {
  const std::string heard = "\n8 n2/b msg_recv body=op_result sender=1 sender_boot=a resource=r status=done op=2.2.1 ";
  const std::string handed_over = heard + "action=migrate_to rc=0";
  const auto probed = [&](const std::string& code) {
    return "\n8 n1/a op_end resource=r action=probe op=2.2.1 status=done rc=" + code + heard +
           "action=probe rc=" + code;
  };
  const std::string order = "\n8 n2/b msg_send body=order sender=2 target=2 resource=r action=migrate_from op=";
  const std::string ordered = order + "2.9.1";
  const std::string begun = "\n8 n2/b op_begin resource=r action=migrate_from op=2.9.1 run=9 mode=normal";
  const auto fails = [&](const std::string& steps) {
    return duet::checker::violates("S1b", runs_on_n1 + handed_over + steps);
  };
  CHECK_FALSE(fails(ordered + probed("7") + begun));
  CHECK(fails(ordered + probed("0") + begun));
  CHECK(fails(probed("7") + ordered + begun));
  CHECK(fails(order + "2.8.1" + probed("7") + ordered + begun));
  CHECK(fails(ordered + begun + probed("7") + begun));
}

TEST_CASE("activity: after a migrate_to, the source needs new evidence to start", "[checker][S1]") {
  CHECK(duet::checker::violates("S1b", runs_on_n1 + R"(
  7 n1/a op_end resource=r action=migrate_to op=2.2.1 status=done rc=1
  9 n1/a op_begin resource=r action=start op=2.9.1 run=9 mode=normal
)"));
}

TEST_CASE("activity: a start after the stop on the other node was delivered passes", "[checker][S1]") {
  const std::string stop = R"(
  8 n2/b msg_recv body=op_result sender=1 sender_boot=a resource=r action=stop op=2.2.1 highest=2.2.1 status=done rc=0
)";
  CHECK(violated_by(runs_on_n1 + stop + order_to_n2).empty());
}

TEST_CASE("activity: who orders the start knows what runs on itself", "[checker][S1]") {
  const std::string stop = "8 n1/a op_end resource=r action=stop op=2.2.1 status=done rc=0\n";  // n2 could not read it
  CHECK(violated_by(runs_on_n1 + stop + order_to_n2).empty());
}

TEST_CASE("activity: a stop older than the last order to start is no evidence", "[checker][S1]") {
  const std::string stale = R"(
  8 n2/b msg_recv body=op_result sender=1 sender_boot=a resource=r action=stop op=1.9.1 highest=1.9.1 status=done rc=0
)";
  CHECK(violated_by(runs_on_n1 + stale + order_to_n2) == std::set<std::string>{"S1b"});
}

TEST_CASE("activity: a stop that failed is no evidence, and nothing starts after it", "[checker][S1][S2]") {
  const std::string failed = R"(
  8 n1/a exec_begin resource=r action=stop op=2.2.1
  8.1 n1/a exec_end resource=r action=stop op=2.2.1 status=timed_out rc=0
  8.2 n2/b msg_recv body=op_result sender=1 sender_boot=a resource=r action=stop op=2.2.1 highest=2.2.1 status=timed_out rc=0
)";
  CHECK(violated_by(runs_on_n1 + failed + order_to_n2) == std::set<std::string>{"S1b", "S2"});
}

TEST_CASE("activity: a stop that fails behind a cut counts where the resource runs, or once they have met",
          "[checker][S2]") {
  const auto cut_off = [](const std::string& node, const std::string& number) {
    return "7 " + node + " view members=" + number + " ring=4\n8 " + node +
           " exec_end resource=r action=stop op=2.2.1 status=done rc=1\n";
  };
  const std::string met = "8.5 n1/a msg_recv body=join_report sender=2 sender_boot=b\n";
  const std::string again = "9 n1/a op_begin resource=r action=start op=3.1.1 run=6 mode=normal\n";
  CHECK(violated_by(runs_on_n1 + cut_off("n1/a", "1") + order_to_n2).contains("S2"));
  CHECK_FALSE(violated_by(runs_on_n1 + cut_off("n2/b", "2") + again).contains("S2"));
  CHECK(violated_by(runs_on_n1 + cut_off("n2/b", "2") + met + again).contains("S2"));
}

TEST_CASE("activity: who is wrongly taken for down cannot know of a stop that fails behind the cut", "[checker][S2]") {
  const auto on_n2 = [](const std::string& kind, const std::string& meanwhile = "") {
    return runs_on_n1 + "7 n2/b view members=2 ring=4\n7.1 n2/b evidence target=1 target_boot=a evidence_kind=" + kind +
           "\n7.2 n2/b truth_up resource=r\n" + meanwhile +
           "\n8 n2/b exec_end resource=r action=stop op=3.2.2 status=done rc=1\n";
  };
  const std::string met = "8.5 n1/a msg_recv body=join_report sender=2 sender_boot=b\n";
  const std::string in_place = "9 n1/a op_begin resource=r action=start op=3.1.1 run=6 mode=inplace\n";
  const std::string there = "9 n2/b op_begin resource=r action=start op=3.3.2 run=6 mode=inplace\n";
  CHECK_FALSE(violated_by(on_n2("off") + in_place).contains("S2"));
  CHECK(violated_by(on_n2("off") + met + in_place).contains("S2"));
  CHECK(violated_by(on_n2("off") + there).contains("S2"));
  CHECK_FALSE(violated_by(on_n2("off", "7.5 n2/b store_load damaged=all") + in_place).contains("S2"));
  CHECK(violated_by(on_n2("E3") + in_place).contains("S2"));
  CHECK_FALSE(violated_by(on_n2("E3", "7.5 -- fault fault=lie about=a") + in_place).contains("S2"));
}

TEST_CASE("activity: evidence against the boot justifies a start, also after a failed stop", "[checker][S1][S2]") {
  const std::string fenced = R"(
  8.0 n1/a exec_end resource=r action=stop op=2.2.1 status=done rc=1
  8.1 n1/a power_off why=fenced
  8.1 n1/a truth_down resource=r
  8.2 n2/b fence_done target=1 target_boot=a cause=F1 result=failed
  8.3 n2/b evidence id=E6-2-1 evidence_kind=E6 target=1 target_boot=a
)";
  CHECK(violated_by(runs_on_n1 + fenced + order_to_n2).empty());
}

TEST_CASE("activity: a clean leave says nothing about what it left running", "[checker][S1][S11]") {
  const auto leave = [](const std::string& left) {
    return "8.0 n1/a clean_leave\n8.1 n1/a proc_exit process=duetd clean=yes\n8.3 n2/b evidence id=E5-2-1 "
           "evidence_kind=E5 target=1 "
           "target_boot=a left=" +
           left + "\n";
  };
  CHECK(violated_by(runs_on_n1 + leave("q") + order_to_n2).empty());
  CHECK(violated_by(runs_on_n1 + leave("q,r") + order_to_n2) == std::set<std::string>{"S1b"});
}

TEST_CASE("activity: evidence against an older boot does not justify a start", "[checker][S1]") {
  const std::string later_boot = R"(
  7.0 n1/a power_off why=power
  7.0 n1/a truth_down resource=r
  7.1 n2/b evidence id=E6-2-1 evidence_kind=E6 target=1 target_boot=a
  7.2 n1/c boot
  7.3 n1/c proc_start process=duetd
  7.4 n2/b view members=1,2 joined=1 ring=7
  7.5 n2/b join member=1 member_boot=c step=joined
)";
  CHECK(violated_by(runs_on_n1 + later_boot +
                    "9.0 n2/b msg_recv body=order resource=r action=start target=2 op=2.9.1\n"
                    "9.1 n2/b op_begin resource=r action=start op=2.9.1 run=9 mode=normal\n") ==
        std::set<std::string>{"S1b"});
}

TEST_CASE("activity: a hello on the disk ends only the boots before it", "[checker][S1]") {
  const auto noted = [](const std::string& boot) {
    return runs_on_n1 + "7 n1/a power_off why=power\n7 n1/a truth_down resource=r\n7.2 n1/c boot\n" +
           "7.5 n2/b commit_durable step=join target=1 target_boot=" + boot + "\n" + order_to_n2;
  };
  CHECK_FALSE(violated_by(noted("c")).contains("S1b"));
  CHECK(violated_by(noted("a")).contains("S1b"));
}

TEST_CASE("activity: an order to oneself is void only if it has not come within its epoch", "[checker][S1]") {
  const auto then_to_n2 = [](const std::string& op) {
    return "9 n1/a msg_send body=order resource=r action=start target=2 op=" + op +
           "\n9 n2/b msg_recv body=order resource=r action=start target=2 sender=1 sender_boot=a op=" + op +
           "\n9.1 n2/b op_begin resource=r action=start run=9 mode=normal op=" + op + "\n";
  };
  const std::string on_its_way = both_joined + R"(
  6.0 n1/a msg_send body=order resource=r action=start target=1 op=2.1.1
  6.1 n2/b msg_recv body=order resource=r action=start target=1 op=2.1.1 sender=1 sender_boot=a
)";
  CHECK_FALSE(violated_by(on_its_way + then_to_n2("3.2.1")).contains("S1b"));
  CHECK(violated_by(on_its_way + then_to_n2("2.2.1")).contains("S1b"));
  CHECK(violated_by(runs_on_n1 + then_to_n2("3.2.1")).contains("S1b"));
}

TEST_CASE("activity: an order of an older epoch that a node refuses is void", "[checker][S1]") {
  const std::string refused = R"(
  8 n2/b msg_recv body=order resource=r action=start target=1 op=2.3.1 sender=1 sender_boot=a
  8 n2/b msg_reject from=1 of=operation why=older
)";
  const std::string stop = R"(
  7 n2/b msg_recv body=op_result sender=1 sender_boot=a resource=r action=stop op=2.2.1 highest=2.2.1 status=done rc=0
)";
  CHECK(violated_by(runs_on_n1 + stop + refused + order_to_n2).empty());
  CHECK(violated_by(runs_on_n1 + stop + refused.substr(0, refused.find("  8 n2/b msg_reject")) + order_to_n2) ==
        std::set<std::string>{"S1b"});
}

TEST_CASE("activity: two copies are excused only without fencing, or after a lie about a running boot",
          "[checker][S1]") {
  const auto is_caught = [](const std::string& event) {
    return violated_by(runs_on_n1 + event + "\n8 n2/b truth_up resource=r\n").contains("S1a");
  };
  CHECK_FALSE(is_caught("7 n1/a config stonith=no"));
  CHECK(is_caught("7 n1/a config stonith=yes"));
  CHECK_FALSE(is_caught("7 -- fault fault=lie about=a"));
  CHECK(is_caught("7 -- fault fault=lie about=earlier"));
}

TEST_CASE("activity: a clone may run twice until both nodes have committed its removal", "[checker][S1][S2]") {
  const auto commit = [](const std::string& node, const std::string& entry) {
    return "7 " + node + " commit_durable step=entry " + entry + "\n7 " + node + " commit_durable step=committed " +
           entry + "\n";
  };
  const std::string cloned = runs_on_n1 + commit("n1/a", "hash=g clones=r,") + commit("n2/b", "hash=g clones=r,");
  const std::string half = cloned + commit("n1/a", "hash=h clones=other,");
  const std::string failed_stop = "8 n1/a exec_end resource=r action=stop op=2.2.1 status=done rc=1\n";
  const std::string second = failed_stop + order_to_n2 + "10 n2/b truth_up resource=r\n";
  for (const char* id : {"S1a", "S1b", "S2"}) {
    CAPTURE(id);
    CHECK_FALSE(violated_by(cloned + second).contains(id));
    CHECK_FALSE(violated_by(half + second).contains(id));
    CHECK(violated_by(half + commit("n2/b", "hash=h clones=other,") + second).contains(id));
  }
  CHECK(violated_by(cloned + failed_stop + "9 n1/a op_begin resource=r action=start op=3.1.1\n").contains("S2"));
  CHECK(violated_by(cloned + "8 n1/a truth_up resource=r:promoted\n8 n2/b truth_up resource=r:promoted\n")
            .contains("S1a"));
}

TEST_CASE("activity: a second promotion is excused only with promoted-max=2", "[checker][S24]") {
  const std::string clone = runs_on_n1 + "7 n1/a commit_durable step=entry hash=g clones=r, ";
  const std::string both = R"(
  8 n2/b msg_recv body=order resource=r action=promote target=1 op=2.2.1 sender=2 sender_boot=b
  9 n2/b op_begin resource=r action=promote op=2.9.1 run=9 mode=normal
)";
  CHECK_FALSE(violated_by(clone + both).contains("S24"));
  CHECK(violated_by(clone + "promoted_once=r," + both).contains("S24"));
}
