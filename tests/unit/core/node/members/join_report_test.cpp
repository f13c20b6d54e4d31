// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/members/join_report.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("join report: a long report is sent in parts, and nothing is missing", "[node]") {
  Rig rig;
  StoreImage stored;
  for (std::size_t i = 0; i <= report_part; ++i) stored.stop_failed.push_back({"R" + std::to_string(i), {}, true});
  rig.config.failed_stops.load(stored);
  rig.state.nodes[n1].reported = false;
  rig.members.reporter.poll(false);
  const auto parts = rig.sent<JoinReport>();
  REQUIRE(parts.size() == 2);
  CHECK((parts[0].more && parts[0].stop_failed.size() == report_part));
  CHECK((!parts[1].more && parts[1].stop_failed.size() == 1));
}

TEST_CASE("join report: a late record does not complete a join that has begun anew", "[node][S10]") {
  Rig rig;
  rig.state.nodes[n1].membership = Membership::present;
  rig.members.reporter.poll(false);
  const std::uint64_t token = rig.commands<Persist>().at(0).token;
  const bool anew = GENERATE(false, true);
  if (anew) rig.writer.begin_incarnation(n1, rig.services.step.incarnation());
  rig.services.writes.completed({token, true, ""});
  CHECK(rig.sent<JoinRecorded>().empty() == anew);
}

}  // namespace duet::test
