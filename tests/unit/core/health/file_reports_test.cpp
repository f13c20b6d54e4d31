// SPDX-License-Identifier: Apache-2.0
// What the health says of a node that is behind, and of certificates.
#include "core/health/file_reports.hpp"

#include "tests/unit/core/health/served_pair.hpp"

namespace duet {

TEST_CASE_METHOD(ServedPair, "file reports: the node that is behind is named, and a conflict once", "[health]") {
  const Lag lag = GENERATE(Lag::pending, Lag::refused, Lag::rejected, Lag::failed, Lag::conflict);
  view.state.nodes[a].fitness.readiness = {.round = 1, .rolled_out = {{"db", "db/key", "", lag}, {"db", "db/other"}}};
  if (lag == Lag::conflict) view.state.nodes[b].fitness = view.state.nodes[a].fitness;
  CHECK(found() == Found{"node_behind db@b"});
  CHECK(
      model().reasons.at(0).text.contains(lag == Lag::conflict ? "db/key has changed on both a and b" : "b is behind"));
  CHECK(is_catching_up(view) == (lag == Lag::pending));
  lose(b);
  CHECK(std::ranges::contains(found(), "node_behind db@b"));
  CHECK_FALSE(is_catching_up(view));
}

TEST_CASE_METHOD(ServedPair, "file reports: a certificate that both nodes have is one reason", "[health]") {
  const std::int64_t end_ms = 1'800'000'000'000;
  for (const NodeId node : {a, b})
    view.state.nodes[node].fitness.readiness = {.round = 1, .expiring = {{"db", "/etc/db/a.pem", end_ms}}};
  CHECK(found() == Found{"certificate_expiring db@"});
  CHECK(model().reasons.at(0).text == "the certificate /etc/db/a.pem of db expires on 2027-01-15 (UTC)");
  view.state.nodes[a].fitness.readiness->expiring.clear();
  view.now_unix_ms = end_ms;
  CHECK(expiring_certificates(view).at(0).text ==
        "the certificate /etc/db/a.pem of db on b expired on 2027-01-15 (UTC)");
}

}  // namespace duet
