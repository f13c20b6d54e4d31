// SPDX-License-Identifier: Apache-2.0
// Changes on trial: they go back by themselves, on both nodes, unless somebody confirms them.
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

AdminRequest on_trial(std::vector<ConfigEdit> edits, Duration within = 5min) {
  AdminRequest request;
  request.command = "on trial";
  request.confirm_within = within;
  request.body = std::move(edits);
  return request;
}

SetAttributes stickiness(const std::string& value) {
  return {AttributeScope::resource_defaults, {{"resource-stickiness", value}}};
}

AdminReply asked(Pair& pair, NodeId node, AdminRequest request) {
  const auto client = pair.ask(node, std::move(request));
  pair.run();
  return pair.node(node).answers.at(client);
}

const ConfigEntry& newest_commit(Pair& pair, NodeId node) {
  static ConfigEntry entry;
  entry = pair.node(node).core->view(pair.now, {}).committed;
  return entry;
}

std::string stickiness_of(Pair& pair, NodeId node) {
  const Attributes& defaults = newest_commit(pair, node).config.resource_defaults;
  const auto found = defaults.find("resource-stickiness");
  return found == defaults.end() ? "" : found->second;
}

}  // namespace

TEST_CASE("unconfirmed: taken back on both nodes when the time is over, not before", "[node]") {
  Serving pair;
  REQUIRE_FALSE(asked(pair, n4, on_trial({stickiness("7")})).error);
  const ConfigPosition since = newest_commit(pair, n1).position;
  REQUIRE(newest_commit(pair, n1).unconfirmed);
  CHECK(newest_commit(pair, n1).unconfirmed->since == since);
  pair.advance(5min - 2s, 1s);
  CHECK(stickiness_of(pair, n1) == "7");
  pair.advance(4s);
  CHECK(stickiness_of(pair, n1).empty());
  CHECK(stickiness_of(pair, n4).empty());
  CHECK(newest_commit(pair, n1).position.index == since.index + 1);
  CHECK_FALSE(newest_commit(pair, n1).unconfirmed);
  CHECK(newest_commit(pair, n4).hash == newest_commit(pair, n1).hash);
}

TEST_CASE("unconfirmed: confirmed from either node it stays, a second confirmation finds nothing", "[node]") {
  Serving pair;
  REQUIRE_FALSE(asked(pair, n1, on_trial({stickiness("7")})).error);
  AdminRequest keep;
  keep.command = "confirm";
  keep.body = std::vector<ConfigEdit>{};
  keep.verdict = Verdict::keep;
  REQUIRE_FALSE(asked(pair, n4, keep).error);
  pair.advance(10min, 1s);
  CHECK(stickiness_of(pair, n1) == "7");
  const AdminReply again = asked(pair, n1, keep);
  REQUIRE(again.error);
  CHECK(again.error->code == Errc::not_found);
}

TEST_CASE("unconfirmed: what is changed meanwhile stays, unless it is on trial too", "[node]") {
  Serving pair;
  const bool is_on_trial = GENERATE(false, true);
  REQUIRE_FALSE(asked(pair, n1, on_trial({stickiness("7")})).error);
  pair.advance(1min, 1s);
  AdminRequest later =
      on_trial({SetAttributes{AttributeScope::resource_defaults, {{"migration-threshold", "3"}}}}, 4min);
  if (!is_on_trial) later.confirm_within.reset();
  REQUIRE_FALSE(asked(pair, n4, later).error);
  pair.advance(4min + 2s, 1s);
  CHECK(stickiness_of(pair, n4).empty());
  CHECK(newest_commit(pair, n4).config.resource_defaults.contains("migration-threshold") == !is_on_trial);
  CHECK(pair.node(n1).core->committed() == pair.node(n4).core->committed());
}

TEST_CASE("unconfirmed: a change on trial stays if somebody asks for it without a trial", "[node]") {
  Serving pair;
  REQUIRE_FALSE(asked(pair, n1, on_trial({stickiness("7")})).error);
  CHECK_FALSE(pair.edit(n4, {stickiness("7")}).error);
  CHECK(pair.edit(n4, {stickiness("7")}).error.value_or(Error{}).code == Errc::unchanged);
  pair.advance(6min, 1s);
  CHECK_FALSE(newest_commit(pair, n1).unconfirmed);
  CHECK(stickiness_of(pair, n1) == "7");
}

TEST_CASE("unconfirmed: of a later change, only what needs the change on trial goes with it", "[node]") {
  Serving pair;
  REQUIRE_FALSE(asked(pair, n1, on_trial({CreateResource{primitive("extra"), std::nullopt}}, 1min)).error);
  REQUIRE_FALSE(pair.edit(n4, {CreateResource{primitive("other"), std::nullopt},
                               UpdateResource{"extra", {}, {{"priority", "2"}}, {}},
                               SetNodeAttributes{{pair.active}, {{"standby", "on"}}}})
                    .error);
  pair.advance(2min, 1s);
  CHECK_FALSE(newest_commit(pair, n1).unconfirmed);
  CHECK(newest_commit(pair, n1).config.primitive("extra") == nullptr);
  CHECK(pair.runs_on("other") == pair.other);
  CHECK(pair.runs_on("haproxy") == pair.other);
}

TEST_CASE("unconfirmed: a resource that the change has replaced comes back enabled", "[node]") {
  Serving pair;
  Primitive extra = primitive("extra");
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{extra, std::nullopt}}).error);
  REQUIRE_FALSE(asked(pair, n1, on_trial({UpdateResource{"extra", {}, {{"target-role", "Stopped"}}, {}}})).error);
  pair.advance(2s);
  extra.agent.type = "Other";
  REQUIRE_FALSE(asked(pair, n1, on_trial({DeleteObjects{{"extra"}}, CreateResource{extra, std::nullopt}}, 1min)).error);
  pair.advance(2min, 1s);
  CHECK(*newest_commit(pair, n1).config.primitive("extra") == primitive("extra"));
  CHECK(pair.runs_on("extra"));
}

TEST_CASE("unconfirmed: what runs and was not there before is stopped before it goes", "[node][S2]") {
  Serving pair;
  REQUIRE_FALSE(asked(pair, n1, on_trial({CreateResource{primitive("extra"), std::nullopt}}, 1min)).error);
  pair.advance(10s);
  const auto where = pair.runs_on("extra");
  REQUIRE(where);
  pair.advance(1min);
  CHECK(newest_commit(pair, n1).config.primitive("extra") == nullptr);
  CHECK(pair.node(*where).operations.back() == "stop extra");
  CHECK_FALSE(pair.node(*where).running["extra"]);
}

TEST_CASE("unconfirmed: the survivor takes it back, once it may commit alone", "[node]") {
  Serving pair;
  REQUIRE_FALSE(asked(pair, n1, on_trial({stickiness("7")}, 1min)).error);
  pair.lose(pair.active);
  pair.advance(2min, 1s);
  CHECK(stickiness_of(pair, pair.other).empty());
}

TEST_CASE("unconfirmed: nothing is changed on trial while the other node is in doubt", "[node][S3b]") {
  Serving pair;
  pair.fence_works = false;
  pair.lose(pair.other);
  pair.advance(5s);
  const SetNodeAttributes standby{{pair.active}, {{"standby", "on"}}};
  const AdminReply refused = asked(pair, pair.active, on_trial({standby}));
  REQUIRE(refused.error);
  CHECK(refused.error->code == Errc::no_quorum);
  CHECK_FALSE(pair.edit(pair.active, {standby}).error);  // in an emergency it is possible, but stays
}
