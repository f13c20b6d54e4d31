// SPDX-License-Identifier: Apache-2.0
// S3a-d: traces that must be caught and traces that must pass.
#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

using duet::checker::violated_by;

namespace {

const std::string pair_joined = R"(
  0 n1/a boot
  0 n2/b boot
  1 n1/a proc_start process=duetd
  1 n2/b proc_start process=duetd
  2 n1/a view members=1,2 joined=2 ring=3
  2 n2/b view members=1,2 joined=2 ring=3
  2.5 n1/a join member=1 member_boot=a step=joined
  3 n1/a join member=2 member_boot=b step=hello
  4 n1/a join member=2 member_boot=b step=joined
)";
const std::string on_n1 = "5 n1/a commit_durable step=entry epoch=1 index=2 hash=h2 previous_hash=h1 command=x#1\n";
const std::string on_n2 = "6 n2/b commit_durable step=entry epoch=1 index=2 hash=h2 previous_hash=h1 command=x#1\n";
const std::string edit_answered = "7 n1/a admin_resp client=1 what=edit result=ok epoch=1 index=2\n";
const std::string peer_left = "4.5 n1/a view members=1 left=2 reason=node_down ring=4\n";

}  // namespace

TEST_CASE("commit: an answer after both disks have the entry passes", "[checker][S3]") {
  CHECK(violated_by(pair_joined + on_n1 + on_n2 + edit_answered).empty());
}

TEST_CASE("commit: an answer before the own disk has the entry is caught", "[checker][S3]") {
  CHECK(violated_by(pair_joined + on_n2 + edit_answered) == std::set<std::string>{"S3a"});
}

TEST_CASE("commit: unchanged acknowledges nothing: a joiner may say it before its disk has the entry",
          "[checker][S3]") {
  const std::string unchanged = "7 n1/a admin_resp client=1 what=edit result=ok code=unchanged epoch=1 index=2\n";
  CHECK(violated_by(pair_joined + on_n2 + unchanged).empty());
}

TEST_CASE("commit: an answer before the joined peer's disk has the entry is caught", "[checker][S3]") {
  CHECK(violated_by(pair_joined + on_n1 + edit_answered) == std::set<std::string>{"S3a"});
}

TEST_CASE("commit: an answer alone while the peer is lost without evidence is caught", "[checker][S3]") {
  CHECK(violated_by(pair_joined + peer_left + on_n1 + edit_answered) == std::set<std::string>{"S3b"});
}

TEST_CASE("commit: an answer alone with evidence against the peer passes", "[checker][S3]") {
  const std::string evidence = R"(
  4.6 n2/b power_off why=power
  4.7 n1/a evidence id=E6-1-1 evidence_kind=E6 target=2 target_boot=b
)";
  CHECK(violated_by(pair_joined + peer_left + evidence + on_n1 + edit_answered).empty());
}

TEST_CASE("commit: a node whose committed position goes back is caught", "[checker][S3]") {
  const std::string back = R"(
  5 n1/a commit_durable step=entry epoch=1 index=1 hash=h1 previous_hash=h0
  6 n1/a commit_durable step=entry epoch=1 index=2 hash=h2 previous_hash=h1
  7 n1/a commit_durable step=committed epoch=1 index=2 hash=h2
)";
  CHECK(violated_by(pair_joined + back).empty());
  CHECK(violated_by(pair_joined + back + "8 n1/a commit_durable step=committed epoch=1 index=1 hash=h1\n") ==
        std::set<std::string>{"S3c"});
  CHECK(violated_by(pair_joined + back + "8 n1/a store_load epoch=1 index=1 hash=h1\n") ==
        std::set<std::string>{"S3c"});
}

TEST_CASE("commit: a chain that does not contain an acknowledged commit is caught", "[checker][S3]") {
  const std::string other = R"(
  8 n2/b commit_durable step=entry epoch=2 index=3 hash=x3 previous_hash=x2
  9 n2/b commit_durable step=committed epoch=2 index=3 hash=x3
)";
  CHECK(violated_by(pair_joined + on_n1 + on_n2 + edit_answered + other) == std::set<std::string>{"S3c"});
  // With a damaged disk goes what was on that one only.
  const std::string damaged = "7.9 n1/a store_load epoch=0 index=0 damaged=yes\n";
  CHECK(violated_by(pair_joined + on_n1 + on_n2 + edit_answered + damaged + other) == std::set<std::string>{"S3c"});
  CHECK_FALSE(violated_by(pair_joined + on_n1 + edit_answered + damaged + other).contains("S3c"));
}

TEST_CASE("commit: of two branches none is given up, and nobody joins, before somebody chooses", "[checker][S3]") {
  // n1 has h2. n2 has missed it, and is told that n1 is off.
  const std::string branches = pair_joined + R"(
  5 n1/a commit_durable step=entry epoch=1 index=1 hash=h1 previous_hash=h0
  5 n1/a commit_durable step=committed epoch=1 index=1 hash=h1
  5 n2/b commit_durable step=entry epoch=1 index=1 hash=h1 previous_hash=h0
  5 n2/b commit_durable step=committed epoch=1 index=1 hash=h1
  6 n1/a commit_durable step=entry epoch=1 index=2 hash=h2 previous_hash=h1
  6 n1/a commit_durable step=committed epoch=1 index=2 hash=h2
  7 n1/a power_off why=power
  7.1 n2/b evidence id=x evidence_kind=E6 target=1 target_boot=a
  8 n2/b commit_durable step=entry epoch=2 index=2 hash=k2 previous_hash=h1
  8 n2/b commit_durable step=committed epoch=2 index=2 hash=k2
  9 n1/c boot
)";
  const std::string together = "20 n2/b join member=1 member_boot=c step=joined\n";
  const std::string gives_up =
      "15 n1/c commit_durable step=entry epoch=2 index=2 hash=k2 previous_hash=h1\n"
      "15 n1/c commit_durable step=committed epoch=2 index=2 hash=k2\n";
  const std::set<std::string> caught{"S3d"};
  CHECK(violated_by(branches).empty());
  CHECK(violated_by(branches + together) == caught);
  CHECK(violated_by(branches + gives_up) == caught);
  CHECK(violated_by(branches + "14 n1/c admin_req client=1 what=adopt\n" + gives_up + together).empty());
}

TEST_CASE("commit: two committed entries at one index are caught", "[checker][S3]") {
  const std::string fork = R"(
  5 n1/a commit_durable step=entry epoch=1 index=2 hash=h2 previous_hash=h1
  6 n1/a commit_durable step=committed epoch=1 index=2 hash=h2
  7 n2/b commit_durable step=entry epoch=2 index=2 hash=k2 previous_hash=h1
  8 n2/b commit_durable step=committed epoch=2 index=2 hash=k2
)";
  CHECK(violated_by(pair_joined + fork) == std::set<std::string>{"S3d"});
  // A confirmation excuses it only if its node has missed a commit, and a fencing only if the device lied.
  const std::string evidence = "4.6 n2/b evidence id=x target=1 target_boot=a evidence_kind=";
  CHECK(violated_by(pair_joined + evidence + "E6" + fork).contains("S3d"));
  CHECK(violated_by(pair_joined + evidence + "E3" + fork).contains("S3d"));
  CHECK_FALSE(violated_by(pair_joined + "4.5 -- fault fault=lie about=a\n" + evidence + "E3" + fork).contains("S3d"));
}

TEST_CASE("commit: who knows of a fork has nothing started before a branch is chosen", "[checker][S3]") {
  const auto caught = [](const std::string& since) {
    return violated_by(pair_joined + "5 n1/a join member=1 member_boot=a step=forked\n" + since +
                       "9 n1/a decision what=start~r~on~1\n")
        .contains("S3d");
  };
  const std::string stored = "6 n1/a commit_durable step=fork\n";
  const std::string restarted = "8 n1/a store_load epoch=0 index=0\n";
  CHECK(caught(""));
  CHECK(caught("7 n1/a evidence id=x evidence_kind=E3 target=2 target_boot=b\n"));
  CHECK_FALSE(caught("7 n1/a evidence id=x evidence_kind=E6 target=2 target_boot=b\n"));
  CHECK_FALSE(caught("7 n1/a join member=1 member_boot=a step=snapshot\n"));
  CHECK(caught(stored + restarted));
  CHECK_FALSE(caught(restarted));  // it ended before the disk had it
  CHECK_FALSE(caught(stored + "7 n1/a commit_durable step=clear_fork\n" + restarted));
}
