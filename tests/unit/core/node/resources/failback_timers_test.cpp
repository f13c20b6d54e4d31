// SPDX-License-Identifier: Apache-2.0
// The time that a fail-back waits.
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

TEST_CASE("failback timers: the whole delay passes each time that the preferred node returns", "[node]") {
  Serving pair;
  REQUIRE_FALSE(pair.edit(n1, {UpdateResource{GENERATE("hagroup", "haproxy"), {}, {{failback_delay_name, "20s"}}, {}},
                               SetAttributes{AttributeScope::resource_defaults, {{"resource-stickiness", "0"}}},
                               AddLocation{{"home", "hagroup", pair.active, Score{50}}}})
                    .error);
  for (const Duration online : {22s, 15s, 15s, 22s}) {
    for (const char* standby : {"on", "off"}) {
      REQUIRE_FALSE(pair.edit(n1, {SetNodeAttributes{{pair.active}, {{"standby", standby}}}}).error);
      CHECK(pair.runs_on("haproxy") == pair.other);
    }
    pair.advance(online);
    CHECK(pair.runs_on("haproxy") == (online > 20s ? pair.active : pair.other));
  }
}

}  // namespace duet::test
