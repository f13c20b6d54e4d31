// SPDX-License-Identifier: Apache-2.0
// S15 and S17: who takes part in what he cannot read.
#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

using duet::checker::violates;

TEST_CASE("refusals: what cannot be read changes nothing, but the third message in 10 s blocks", "[checker][S15]") {
  const auto unreadable = [](const std::string& at, const std::string& effect) {
    return at + " n1/a msg_reject from=2 why=checksum unreadable=yes effect=" + effect + "\n";
  };
  CHECK(violates("S15", unreadable("1", "some")));
  CHECK_FALSE(violates("S15", unreadable("1", "none")));
  CHECK_FALSE(violates("S15", unreadable("1", "none") + unreadable("2", "none") + unreadable("3", "some")));
  CHECK(violates("S15", unreadable("1", "none") + unreadable("2", "none") + unreadable("12", "some")));
  // duetd counts them: its own new life forgets them, that of another process does not.
  const auto restarted = [&](const std::string& process) {
    return unreadable("1", "none") + unreadable("2", "none") + "3 n1/a proc_start process=" + process + "\n" +
           unreadable("4", "some");
  };
  CHECK(violates("S15", restarted("duetd")));
  CHECK_FALSE(violates("S15", restarted("duet-execd")));
}

TEST_CASE("refusals: a duetd of another major version, or below the floor, is no member", "[checker][S17]") {
  const std::string other = GENERATE("next", "below-floor");
  const bool unreadable = other == "next";
  const std::string versions =
      "1 n1/a proc_start process=duetd\n2 n2/b proc_start process=duetd version=" + other + "\n";
  const std::string joins = " n1/a join member=2 member_boot=b step=joined\n";
  CHECK(violates("S17", versions + "5" + joins));
  CHECK_FALSE(violates("S17", versions + "5 n2/b proc_start process=duetd\n8" + joins));
  CHECK_FALSE(violates("S17", versions + "5 n1/a join member=1 member_boot=a step=joined\n"));
  CHECK(violates("S17", versions + "5 n1/a commit_ack mode=joined epoch=1 index=2\n"));
  const std::string proposes = " n1/a commit_propose hash=h\n";
  const std::string commits = "5 n1/a commit_ack mode=joined hash=h\n";
  CHECK(violates("S17", "0" + proposes + versions + commits) == !unreadable);
  CHECK(violates("S17", versions + "3" + proposes + commits));
  CHECK(violates("S17", versions + "5 n1/a msg_recv body=order sender=2 resource=r action=stop target=1\n") ==
        unreadable);
  const std::string order = " body=order sender=2 sender_boot=b epoch=3 resource=r action=stop target=1\n";
  CHECK(violates("S17", versions + "4 n2/b msg_send" + order + "5 n1/a msg_recv" + order) == unreadable);
  CHECK_FALSE(violates("S17", "0 n2/b msg_send" + order + versions + "5 n1/a msg_recv" + order));
}
