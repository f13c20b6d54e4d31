// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/resources/failure_expiry.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("failure expiry: a new failure prolongs the timeout of all", "[node]") {
  Rig rig;
  rig.commit([](ClusterConfig& config) { config.primitives[0].meta["failure-timeout"] = "60s"; });
  const auto expiries_after = [&](Duration time) {
    rig.pass(time);
    rig.resources.expiry.poll();
    return rig.sent<FailureExpired>();
  };
  rig.on(n4).failures.push_back({Action::monitor, 10s, 1, {OpStatus::done, 7, "", 0, 0}});
  CHECK(expiries_after(0s).empty());
  ++rig.on(n4).failures[0].count;
  CHECK(expiries_after(30s).empty());
  CHECK(expiries_after(59s).empty());
  rig.resources.expiry.apply(rig.writer, expiries_after(1s).at(0));
  CHECK(rig.on(n4).failures.empty());
}

}  // namespace duet::test
