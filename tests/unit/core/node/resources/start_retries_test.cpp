// SPDX-License-Identifier: Apache-2.0
// When failed starts are tried again.
#include <algorithm>

#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

/// The start of "web" has just failed on both nodes, and fails again until repair().
struct UnstartablePair : Serving {
  explicit UnstartablePair(const Attributes& meta = {{retry_name, "true"}}) {
    Primitive web = primitive("web");
    web.meta = meta;
    for (const NodeId id : {n1, n4}) node(id).always_exit["web start"] = 1;
    REQUIRE_FALSE(edit(n1, {CreateResource{web, std::nullopt}}).error);
  }
  void repair(NodeId id) { node(id).always_exit.clear(); }
  std::ptrdiff_t starts_on(NodeId id) { return std::ranges::count(node(id).operations, "start web"); }
  void report_faults(NodeId id, const std::vector<ServiceNote>& faults) {
    Fitness fitness;
    fitness.readiness = Readiness{1, faults};
    step(id, ExecReplied{fitness});
    advance(1s);
  }
};

}  // namespace

TEST_CASE_METHOD(UnstartablePair, "start retries: the delay doubles up to 300 s, and they end when it runs", "[node]") {
  for (const Duration delay : {5s, 10s, 20s, 40s, 80s, 160s, 300s, 300s}) {
    const auto before = starts_on(n1);
    advance(delay - 1s, 500ms);
    REQUIRE(starts_on(n1) == before);
    for (int i = 0; i < 15 && starts_on(n1) == before; ++i) advance(100ms);
    REQUIRE(starts_on(n1) == before + 1);
  }
  advance(1s);
  repair(n4);
  advance(310s, 500ms);
  CHECK(runs_on("web") == n4);
  CHECK(state(n1).find("web", n4)->retries == 0);
  const auto before = starts_on(n1);
  advance(310s, 500ms);
  CHECK(starts_on(n1) == before);
  repair(n1);
  lose(n4);
  advance(10s);
  CHECK(node(n1).running["web"]);
}

TEST_CASE("start retries: whatever lifts a failure, a copy that was started by hand is found first", "[node][S10]") {
  const std::string cause = GENERATE("retry", "failure-timeout", "network", "cleanup");
  const NodeId by_hand = GENERATE(n1, n4);
  const NodeId lifted = by_hand == n1 ? n4 : n1;
  CAPTURE(cause, by_hand.get());
  Attributes meta;
  if (cause == "retry") meta[retry_name] = "true";
  if (cause == "failure-timeout") meta[cause] = "5s";
  UnstartablePair pair{meta};
  pair.advance(1s);
  for (const NodeId id : {n1, n4}) pair.repair(id);
  pair.node(by_hand).running["web"] = true;
  if (cause == "network") pair.step(lifted, ExecReplied{ResourceHint{"web", "its network is back", true}});
  if (cause == "cleanup") REQUIRE_FALSE(pair.act(n1, CleanupResource{"web", lifted, false, false}).error);
  pair.advance(8s);
  CHECK(pair.runs_on("web"));
}

TEST_CASE_METHOD(UnstartablePair, "start retries: a member that waits behind the failed one is probed too",
                 "[node][S10]") {
  REQUIRE_FALSE(edit(n1, {CreateResource{primitive("app"), std::nullopt},
                          AddOrder{{.id = "after", .first = "web", .then = "app"}}})
                    .error);
  advance(1s);
  for (const NodeId id : {n1, n4}) node(id).operations.clear();
  advance(5s);
  for (const NodeId id : {n1, n4}) CHECK_THAT(node(id).operations, Catch::VectorContains(std::string{"probe app"}));
}

TEST_CASE_METHOD(UnstartablePair, "start retries: they go on if the probe fails as the start did", "[node]") {
  const int code = GENERATE(1, 4, 5, 6);
  CAPTURE(code);
  for (const NodeId id : {n1, n4}) node(id).always_exit["web probe"] = code;
  advance(30s);
  for (const NodeId id : {n1, n4}) repair(id);
  advance(90s, 500ms);
  CHECK(runs_on("web"));
}

TEST_CASE_METHOD(Serving, "start retries: an address that has run leaves a node where it is not configured", "[node]") {
  const std::string agent = GENERATE("IPaddr2", "Dummy");
  Primitive front = primitive("front");
  front.agent = {"ocf", "heartbeat", agent};
  REQUIRE_FALSE(edit(n1, {CreateResource{front, std::nullopt}}).error);
  advance(11s);
  const NodeId home = runs_on("front").value();
  node(home).always_exit["front start"] = 6;
  node(home).running["front"] = false;
  advance(11s);
  CHECK(runs_on("front") == (agent == "Dummy" ? std::nullopt : std::optional{home == n1 ? n4 : n1}));
}

TEST_CASE_METHOD(UnstartablePair, "start retries: a node that becomes ready is tried at once, and only once",
                 "[node]") {
  const NodeId ready = GENERATE(n1, n4);
  advance(45s);
  report_faults(ready, {{"web", "a name does not resolve"}});
  const auto before = starts_on(ready);
  report_faults(ready, {});
  CHECK(starts_on(ready) == before + 1);
  for (int i = 0; i < 20; ++i) report_faults(ready, {});
  CHECK(starts_on(ready) == before + 1);
}

}  // namespace duet::test
