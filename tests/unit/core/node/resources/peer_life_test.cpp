// SPDX-License-Identifier: Apache-2.0
// S26: when the answer of a lost peer stops counting.
#include "tests/unit/core/node/stateless_pair.hpp"

namespace duet::test {

TEST_CASE_METHOD(StatelessPair, "peer life: a frozen peer's answer ends with the detection time", "[node][S26]") {
  GENERATE(false, true) ? disable_fencing() : become_stateless_pair();
  peer_answers(other);
  if (GENERATE(false, true)) node(other).inquiries_fail = Errc::not_running;
  wire_cut = true;
  pass(3300ms);
  wire_cut = false;
  lose(active);
  advance(200ms);
  CHECK(node(other).running["ip"]);
}

TEST_CASE_METHOD(StatelessPair, "peer life: its duet-admind gets time, however the loss came", "[node][S26]") {
  become_stateless_pair();
  peer_answers(other);
  lose(active);
  if (GENERATE(false, true)) {
    replace(other, node(other).core->handover());
    alone(other);
  } else {
    pass(1500ms);
    CHECK(changes(other).empty());
  }
  pass(3s);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
}

TEST_CASE_METHOD(StatelessPair, "peer life: any other answer keeps counting", "[node][S26]") {
  become_stateless_pair();
  peer_answers(other);
  SECTION("its duet-admind answers, or this node's cannot ask") {
    node(other).inquiries_fail = GENERATE(Errc::not_found, Errc::disconnected, Errc::not_permitted);
  }
  SECTION("another machine answers too") {
    node(other).answerers.push_back(77);
  }
  lose(active);
  pass(60s);
  CHECK(changes(other).empty());
}

TEST_CASE_METHOD(StatelessPair, "peer life: a fencing that can still succeed goes first", "[node][S26]") {
  peer_answers(other);
  fence_is_slow = true;
  lose(active);
  pass(15s);
  CHECK(changes(other).empty());
  fence_is_slow = false;
  answer_fencing();
  pass(30s);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
}

}  // namespace duet::test
