// SPDX-License-Identifier: Apache-2.0
// The reasons in `status`, `why` and `--wait`: what they quote, announce and advise.
#include "core/message/ipc_compat.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

using Catch::Contains;

TEST_CASE("reasons: a failure is quoted once and escaped once", "[cli][why][V14]") {
  FakeDaemon daemon;
  daemon.view = states().at(GENERATE("nowhere", "failed-start"))();
  // A peer may send its reason escaped or raw.
  std::string reason = GENERATE("keyword a\\b\\n\\x1b", "keyword a\\b\n\x1b");
  for (int words = GENERATE(0, 60); words > 0; --words) reason += " more";
  daemon.view.state.resources["VIP"].on[server4].failures.at(0).last.reason = reason;
  for (const char* command : {"status", "status --output-format=classic", "status --check", "why hagroup", "why health",
                              "why-not VIP server4"}) {
    const std::string out = duet(daemon, command).out;
    CAPTURE(command, out);
    CHECK_THAT(out, Contains("keyword a\\b\\n\\x1b") && !Contains("\x1b"));
    CHECK(out.find("keyword") == out.rfind("keyword"));
  }
}

TEST_CASE("reasons: why quotes the failure of a resource that runs again", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.state.resources["haproxy"].on[server1].failures = {failure(Action::monitor, 60s, 1, 7, "disk is full")};
  CHECK_THAT(duet(daemon, "why haproxy").out, Contains("disk is full"));
}

TEST_CASE("reasons: a node that is down is explained without internal words", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = states().at("took-over")();
  daemon.view.state.nodes[server1].evidence->kind =
      GENERATE(EvidenceKind::new_boot, EvidenceKind::clean_leave, EvidenceKind::fencing_disabled);
  daemon.view.state.fencing.at(0).cause = CauseKind::stop_failed;
  for (const char* command : {"why server1", "why VIP"}) {
    CHECK_THAT(duet(daemon, command).out, Contains("down") && !Contains("_") && !Contains("E3-"));
  }
}

}  // namespace duet::cli::test
