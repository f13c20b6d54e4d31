// SPDX-License-Identifier: Apache-2.0
// What scripts that were written for pcs type, and what they look for in the answers.
#include "cli/shell/files.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/plan_file.hpp"
#include "tests/unit/cli/schema.hpp"

namespace duet::cli::test {

namespace {

struct PcsCaller {
  FakeDaemon daemon;

  PcsCaller() { daemon.view = tutorial_view(); }
  Printed pcs(const std::string& line, int code = 0) {
    Printed printed = duet(daemon, line, {.as_pcs = true});
    INFO(line << "\n" << printed.err);
    REQUIRE(printed.code == code);
    return printed;
  }
  [[nodiscard]] const ClusterConfig& config() const { return daemon.view.effective; }
};

}  // namespace

TEST_CASE_METHOD(PcsCaller, "as pcs: errors and roles have the words that Ansible looks for", "[cli]") {
  CHECK_THAT(pcs("resource remove gone", 105).err, Catch::Contains("does not exist"));
  CHECK_THAT(pcs("resource create VIP ocf:heartbeat:Dummy --force", 108).err, Catch::Contains("already exists"));
  pcs("resource create db ocf:heartbeat:Dummy promotable --force");
  pcs("constraint colocation add hagroup with Master db-clone");
  CHECK_THAT(duet(daemon, "cluster cib").out, Catch::Contains(R"(with-rsc-role="Promoted")"));
  const PlanFile copy{pcs("cluster cib").out};
  pcs("-f " + copy.path() + " resource disable VIP");
  CHECK_THAT(*read_small_file(copy.path()), Catch::Contains(R"(with-rsc-role="Master")"));
  pcs("cluster cib-push " + copy.path());
  CHECK(config().colocations.at(0).with_role == ResourceRole::promoted);
}

}  // namespace duet::cli::test
