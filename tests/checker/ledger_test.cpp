// SPDX-License-Identifier: Apache-2.0
// S20, S3e, S3f: what may rest on a record that is not on the disk, on a damaged store, on an old boot.
#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

using duet::checker::violates;

namespace {

const std::string ledgers_up = R"(
  0 n1/a boot
  0 n2/b boot
  1 n1/a proc_start process=duetd
  1 n2/b proc_start process=duetd
  2 n1/a view members=1,2 joined=2 ring=3
  2 n2/b view members=1,2 joined=2 ring=3
  2.1 n1/a join member=2 member_boot=b step=hello
  2.2 n2/b join member=1 member_boot=a step=hello
)";
const std::string recorded_here = "3 n1/a commit_durable step=join target=2 target_boot=b\n";
const std::string recorded_there = "3.1 n2/b commit_durable step=join target=2 target_boot=b\n";
const std::string join_done = "4 n1/a join member=2 member_boot=b step=joined\n";
const std::string start_begun = "9 n1/a op_begin resource=r action=start op=1.2.1 run=2 mode=normal\n";

}  // namespace

TEST_CASE("ledger: a join counts when every node that is here has recorded it", "[checker][S20]") {
  CHECK_FALSE(violates("S20", ledgers_up + recorded_here + recorded_there + join_done));
  CHECK(violates("S20", ledgers_up + recorded_here + join_done));
  CHECK(violates("S20", ledgers_up + recorded_there + join_done));
  const std::string parted = "3.5 n1/a join member=2 step=parted\n";
  const std::string alone =
      "3.2 n1/a commit_durable step=join target=1 target_boot=a\n"
      "4 n1/a join member=1 member_boot=a step=joined\n";
  CHECK(violates("S20", ledgers_up + alone));
  CHECK_FALSE(violates("S20", ledgers_up + parted + alone));  // one of them cannot understand the other
}

TEST_CASE("ledger: evidence is on the disk before anything relies on it", "[checker][S20]") {
  const std::string durable = "5 n1/a commit_durable step=evidence id=x\n";
  const auto relied_on = [](const std::string& at, const std::string& kind) {
    return at + " n1/a evidence id=x evidence_kind=" + kind + " target=2 target_boot=b\n";
  };
  const std::string fenced = "4.9 n1/a fence_done result=ok target=2 target_boot=b cause=F1\n";
  CHECK_FALSE(violates("S20", ledgers_up + durable + relied_on("5.1", "E6")));
  CHECK(violates("S20", ledgers_up + relied_on("5.1", "E6")));
  CHECK(violates("S20", ledgers_up + fenced + relied_on("5.1", "E3")));
  CHECK_FALSE(violates("S20", ledgers_up + fenced + relied_on("7", "E3")));  // the disk does not answer for 2 s
  const std::string broken = "5 n1/a commit_durable step=failed\n";
  CHECK_FALSE(violates("S20", ledgers_up + fenced + broken + relied_on("5.1", "E3")));
  CHECK(violates("S20", ledgers_up + broken + relied_on("5.1", "E6")));
  CHECK_FALSE(violates("S20", ledgers_up + relied_on("5.1", "E4")));
}

TEST_CASE("ledger: commits alone are made in an epoch that is on the disk", "[checker][S20]") {
  const std::string solo = "5 n1/a commit_durable step=solo epoch=1 index=3 solo_epoch=2\n";
  const std::string ack = "6 n1/a commit_ack epoch=2 index=4 hash=h mode=solo\n";
  CHECK_FALSE(violates("S20", ledgers_up + solo + ack));
  CHECK(violates("S20", ledgers_up + ack));
}

TEST_CASE("ledger: duet-execd keeps a failed stop until its mark is on the disk", "[checker][S20]") {
  const std::string failed = ledgers_up + "5 n1/a exec_end resource=r action=stop run=3 status=done rc=1\n";
  const std::string dropped = "7 n1/a exec_drop resource=r action=stop run=3 status=done rc=1\n";
  const std::string mark = "6 n1/a commit_durable step=stop_failed resource=r failed=";
  CHECK(violates("S20", failed + dropped));
  CHECK_FALSE(violates("S20", failed + mark + "yes\n" + dropped));
  CHECK(violates("S20", failed + mark + "yes\n" + mark + "no\n" + dropped));
  CHECK_FALSE(violates("S20", failed + "6 n1/a exec_end resource=r action=probe run=4 status=done rc=7\n" + dropped));
}

TEST_CASE("ledger: a node with a damaged store does nothing before it has the other one's copy", "[checker][S3f]") {
  const std::string damaged = "5 n1/a store_load epoch=0 index=0 damaged=yes\n";
  const std::string snapshot = "6 n1/a join member=1 member_boot=a step=snapshot\n";
  CHECK(violates("S3f", ledgers_up + damaged + start_begun));
  CHECK(violates("S3f", ledgers_up + damaged + "9 n1/a commit_ack epoch=1 index=2 mode=joined\n"));
  CHECK(violates("S3f", ledgers_up + damaged + "9 n1/a fence_dispatch target=2 target_boot=b cause_kind=lost\n"));
  CHECK_FALSE(violates("S3f", ledgers_up + damaged + "9 n1/a fence_dispatch target=2 cause_kind=administrator\n"));
  CHECK_FALSE(violates("S3f", ledgers_up + damaged + "9 n1/a op_begin resource=r action=probe op=1.2.1\n"));
  CHECK_FALSE(violates("S3f", ledgers_up + damaged + snapshot + start_begun));
}

TEST_CASE("ledger: a boot that has neither met the other one nor proved anything starts nothing", "[checker][S3e]") {
  const std::string again = "5 n1/a power_off\n6 n1/c boot\n7 n1/c proc_start process=duetd\n";
  const std::string there = "9 n1/c op_begin resource=r action=start op=1.2.1 run=2 mode=normal\n";
  CHECK_FALSE(violates("S3e", ledgers_up + start_begun));
  CHECK(violates("S3e", ledgers_up + again + there));
  const std::string proof = "8 n1/c evidence id=x evidence_kind=E3 target=2 target_boot=b\n";
  CHECK_FALSE(violates("S3e", ledgers_up + again + proof + there));
}

TEST_CASE("ledger: two disks that each let their node go on alone are caught", "[checker][S1]") {
  const std::string noted = ledgers_up + recorded_here + "3 n2/b commit_durable step=join target=1 target_boot=a\n";
  const std::string first = noted + "5 n1/a commit_durable step=evidence id=E5-1 target_boot=b\n";
  const auto second = [](const std::string& by, const std::string& id) {
    return "8 " + by + " commit_durable step=evidence id=" + id + " target_boot=a\n";
  };
  CHECK_FALSE(violates("S1b", first));
  CHECK(violates("S1b", first + second("n2/b", "E5-2")));
  CHECK_FALSE(violates("S1b", first + second("n2/b", "E6-2")));
  CHECK_FALSE(violates("S1b", first + "6 n1/a power_off\n" + second("n2/b", "E3-2")));
  for (const std::string boot : {"b", "c"}) {  // it is back, or its next boot is
    const std::string back = "6 n1/a commit_durable step=join target=2 target_boot=" + boot + "\n";
    CHECK_FALSE(violates("S1b", first + back + second("n2/" + boot, "E5-2")));
  }
}

TEST_CASE("ledger: a device's lie about the boot that runs is no proof against the one before", "[checker][S1]") {
  const std::string again = ledgers_up +
                            "3 n1/a commit_durable step=join target=2 target_boot=b\n"
                            "4 n2/b power_off\n5 n2/c boot\n"
                            "6 n2/c commit_durable step=join target=1 target_boot=a\n";
  const auto both = [](const std::string& kind) {
    return "8 n1/a commit_durable step=evidence id=" + kind + " target_boot=b\n" +
           "9 n2/c commit_durable step=evidence id=E3-2 target_boot=a\n";
  };
  const std::string lie = "7 n1/a fault fault=lie about=c\n";
  CHECK(violates("S1b", again + both("E3-1")));
  CHECK_FALSE(violates("S1b", again + lie + both("E3-1")));
  CHECK(violates("S1b", again + lie + both("E5-1")));  // a clean leave is not the device's word
}

TEST_CASE("ledger: stored evidence lets only the boot that made it go on alone", "[checker][S1b]") {
  const auto both_alone = [](const std::string& author) {
    return violated_by(
               "1 n1/a commit_durable step=join target=2 target_boot=b\n"
               "1 n2/b commit_durable step=join target=1 target_boot=a\n"
               "2 n1/a commit_durable step=evidence id=E5-1 target=2 target_boot=b\n"
               "3 n2/b commit_durable step=evidence id=E5-2 target=1 target_boot=a author=" +
               author + "\n")
        .contains("S1b");
  };
  CHECK(both_alone("b"));
  CHECK_FALSE(both_alone("earlier"));
}

TEST_CASE("ledger: a damaged store excuses only the peer's lost record of a join", "[checker][S20]") {
  const std::string damaged = " store_load damaged=yes\n" + join_done;
  CHECK_FALSE(violates("S20", ledgers_up + recorded_here + recorded_there + "3.5 n2/b" + damaged));
  CHECK(violates("S20", ledgers_up + recorded_here + recorded_there + "3.5 n1/a" + damaged));
  CHECK(violates("S20", ledgers_up + recorded_here + "3.5 n2/b" + damaged));
}

TEST_CASE("ledger: a clean leave outlasts a boot only by a true answer", "[checker][S3e]") {
  const auto evidence = [](const std::string& when_and_who, const std::string& left) {
    return when_and_who + " evidence id=x evidence_kind=E5 target=2 target_boot=b left=" + left + "\n";
  };
  const std::string rebooted =
      ledgers_up + "5 n2/b clean_leave\n5.1 n1/a commit_durable step=evidence id=E5-1 target_boot=b\n" +
      evidence("5.1 n1/a", "r") + "5.2 n2/b proc_exit process=duetd\n6 n1/a power_off\n7 n1/c boot\n";
  const std::string asked = "10 n1/c decision rule=farewell_asked question=1\n";
  const std::string heard = "12 n1/c decision rule=farewell_heard question=1 target_boot=b\n";
  const std::string renewed = evidence("13 n1/c", "r");
  const std::string started = " n2/b proc_start process=duetd\n";
  CHECK_FALSE(violates("S3e", rebooted + asked + heard + renewed));
  CHECK_FALSE(violates("S3e", rebooted + asked + "11" + started + heard + renewed));
  CHECK(violates("S3e", rebooted + "9" + started + asked + heard));
  CHECK(violates("S3e", rebooted + "8" + started + "9 n2/b clean_leave\n" + asked + heard));
  CHECK(violates("S3e", rebooted + "9 n2/d boot\n" + asked + heard));
  CHECK(violates("S3e", rebooted + asked + "11 n1/c view members=1,2\n11.5 n1/c view members=1\n" + heard));
  CHECK(violates("S3e", rebooted + heard));
  CHECK(violates("S3e", rebooted + asked + renewed));
  CHECK(violates("S3e", rebooted + asked + heard + evidence("13 n1/c", "q")));
}
