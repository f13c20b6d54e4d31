// SPDX-License-Identifier: Apache-2.0
// Powering on is independent of the request that follows. fencer_test.cpp has the cases with two supplies.
#include "fencer_support.hpp"

namespace duet::test {

TEST_CASE("power restorer: a failed power-on is repeated while the next request waits", "[fencing]") {
  FencerBench bench;
  bench.want();
  bench.switch_off();
  bench.end(bench.call(), 1);
  bench.levels[0].steps[0].delay_base = 10s;
  bench.want();
  CHECK(bench.advance().empty());
  CHECK(bench.fencer.next_wakeup() == bench.now + 2s);
  CHECK(bench.call(2s).action == "on");
}

TEST_CASE("power restorer: an outlet that has become stale gets no further power-on", "[fencing]") {
  FencerBench bench;
  bench.want();
  bench.switch_off();
  bench.end(bench.call(), 1);
  const bool same_boot = GENERATE(true, false);
  const BootId boot = same_boot ? bench.request.boot : BootId{"earlier"};
  bench.fencer.power_states().set_stale({{outlet_digest(bench.levels[0].steps[0]), boot_digest(boot)}});
  CHECK(bench.advance(2s).empty() == same_boot);
}

}  // namespace duet::test
