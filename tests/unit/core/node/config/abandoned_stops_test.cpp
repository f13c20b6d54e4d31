// SPDX-License-Identifier: Apache-2.0
// A temporary stop is reverted when the command that made it dies.
#include "core/model/config/temporary_stop.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

struct RestartingPair : Serving {
  void stop_for_command_on(NodeId id) {
    node(id).processes = {4711};
    const StopOwner owner{id, RecordAuthor::of(id, BootId{node(id).boot}).boot, 4711, ""};
    const Attributes meta{{temporary_stop_name, owner.text()}, {"target-role", temporarily_stopped}};
    REQUIRE_FALSE(edit(id, {UpdateResource{"haproxy", {}, meta, {}}}).error);
    advance(30s);
    REQUIRE_FALSE(runs_on("haproxy"));
  }
  const Attributes& meta_on(NodeId id) { return node(id).core->committed().config.primitive("haproxy")->meta; }
};

}  // namespace

TEST_CASE("abandoned stops: the service starts again when the command dies", "[node]") {
  RestartingPair pair;
  const NodeId id = GENERATE(n1, n4);
  pair.stop_for_command_on(id);
  pair.node(id).processes.clear();
  pair.advance(2s);
  CHECK(pair.runs_on("haproxy") == pair.active);
  CHECK(pair.meta_on(n1).empty());
}

TEST_CASE("abandoned stops: the survivor starts it when the command's node is known to be off", "[node]") {
  RestartingPair pair;
  pair.stop_for_command_on(pair.active);
  pair.fence_works = false;
  pair.lose(pair.active);
  pair.advance(20s);
  CHECK_FALSE(pair.meta_on(pair.other).empty());
  pair.fence_works = true;
  pair.advance(60s);
  CHECK(pair.node(pair.other).running["haproxy"]);
}

TEST_CASE("abandoned stops: after a power cut of both, another process with that id holds nothing", "[node]") {
  RestartingPair pair;
  pair.stop_for_command_on(n4);
  pair.separate();
  pair.boot(n1, "cold 1");
  pair.boot(n4, "cold 4");
  pair.meet();
  pair.advance(2s);
  CHECK(pair.runs_on("haproxy"));
}

}  // namespace duet::test
