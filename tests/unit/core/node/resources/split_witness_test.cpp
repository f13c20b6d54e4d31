// SPDX-License-Identifier: Apache-2.0
// S26: which copy stays after a split.
#include "tests/unit/core/node/stateless_pair.hpp"

namespace duet::test {

TEST_CASE_METHOD(StatelessPair, "split witness: the copy stays whose node has heard others", "[node][S26][ST3]") {
  if (GENERATE(false, true)) {
    become_stateless_pair();
    if (GENERATE(false, true)) disable_fencing();
  }
  const bool active_hears = node(active).hears_neighbours = GENERATE(false, true);
  const bool other_hears = node(other).hears_neighbours = GENERATE(false, true);
  split(other, 8s);
  node(other).up = false;
  pass(8s);
  // A node that was cut off hears everybody just before it rejoins.
  node(active).hears_neighbours = node(other).hears_neighbours = true;
  pass(1500ms);
  node(other).up = true;
  meet();
  pass(2s);
  const NodeId keeper = active_hears && !other_hears ? active : other;
  CHECK((runs_on("ip") == keeper && runs_on("proxy") == keeper));
  CHECK_FALSE(std::ranges::contains(changes(keeper), "stop ip"));
  CHECK_FALSE(std::ranges::contains(changes(keeper), "stop proxy"));
  CHECK(node(keeper).announced == Calls{"192.0.2.1"});
  CHECK(node(n1).core->state_digest() == node(n4).core->state_digest());
}

}  // namespace duet::test
