// SPDX-License-Identifier: Apache-2.0
// The record of a lost or fenced node tells how that began and ended.
#include <algorithm>

#include "tests/catch.hpp"
#include "tests/unit/core/node/database.hpp"
#include "tests/unit/core/node/resources/moving.hpp"

namespace duet::test::moves {

TEST_CASE_METHOD(Moving, "incidents: a loss that heals ends there, and is not the beginning of the next", "[node]") {
  fence_works = false;
  lose(active);
  advance(5s);
  node(active).up = true;
  meet();
  advance(30s);
  REQUIRE(outages(*this, other).size() == 1);
  const OutageRecord healed = outages(*this, other).at(0);
  CHECK((healed.loss->end == NodeLoss::End::returned && healed.state == State::served && healed.from == healed.to));
  CHECK((healed.lasted_ms >= 5000 && healed.lasted_ms < 6500));
  fence_works = true;
  inject(0);
  CHECK(outages(*this, other).at(1).lasted_ms < 5000);
}

TEST_CASE_METHOD(Moving, "incidents: to fence a lost node by hand begins no second one", "[node]") {
  fence_works = false;
  lose(active);
  advance(20s);
  CHECK(outages(*this, other).empty());
  CHECK(open_outages(*this, other).at(0).loss->end == NodeLoss::End::pending);
  fence_works = true;
  ask(other, {.body = ClusterAction{FenceNode{active}}});
  advance(20s);
  const OutageRecord outage = outages(*this, other).back();
  CHECK((outage.state == State::served && outage.loss->cause == CauseKind::lost && outage.lasted_ms >= 20'000));
  CHECK(outages(*this, other, "").empty());
}

TEST_CASE_METHOD(Moving, "incidents: a fenced passive node is one without a service", "[node]") {
  lose_and_boot(other);
  CHECK(outages(*this, other, "").at(0).loss->end == NodeLoss::End::fenced);
  CHECK(outages(*this, active).empty());
}

TEST_CASE_METHOD(Moving, "incidents: a fencing for a failed stop belongs to the outage that began before", "[node]") {
  node(active).next_exit["haproxy stop"] = 1;
  break_service("haproxy");
  advance(15s);
  const OutageRecord outage = outages(*this, other).back();
  CHECK((outage.state == State::served && outage.cause.cause == MoveCause::failure));
  CHECK((outage.loss->cause == CauseKind::stop_failed && outage.loss->end == NodeLoss::End::fenced));
}

TEST_CASE_METHOD(Moving, "incidents: a long loss stays one, and tells what has delayed its end", "[node]") {
  fence_works = false;
  node(active).running.clear();
  lose(active);
  advance(60s);
  const bool is_confirmed = GENERATE(false, true);
  if (is_confirmed) {
    ask_for(ConfirmFenced{active});
  } else {
    boot(active, "second boot");
    meet();
    advance(5s);
  }
  const OutageRecord outage = outages(*this, other).back();
  CAPTURE(outage_text(outage));
  CHECK((outage.state == State::served && outage.cause.cause == MoveCause::fencing && outage.unseen_ms >= 60'000));
  CHECK_THAT(loss_text(*outage.loss), Catch::Contains("was lost, and"));
  CHECK(outage.loss->failed_fencings > 1);
  CHECK((outage.waited_ms >= 60'000) == is_confirmed);
}

TEST_CASE_METHOD(Moving, "incidents: a second loss does not take an outage from its failover", "[node]") {
  for (const NodeId id : {n1, n4}) node(id).always_exit["haproxy start"] = 1;
  lose_and_boot(active);
  const auto first = [&] { return std::ranges::min(open_outages(*this, other), {}, &OutageRecord::down_ms); };
  const OutageRecord before = first();
  REQUIRE(before.loss);
  lose_and_boot(active);
  CHECK((first().began_ms == before.began_ms && first().loss == before.loss));
}

TEST_CASE_METHOD(Moving, "incidents: the fencing that ends the wait of a lone boot is not the cause", "[node]") {
  for (const NodeId id : {n1, n4}) node(id).keeps_events = true;
  separate();
  node(other).up = false;
  boot(active, "cold");
  alone(active, true);
  advance(20s);
  REQUIRE_FALSE(runs_on("haproxy"));
  ask(active, {.body = ClusterAction{FenceNode{other}}});
  advance(10s);
  alone(active);
  advance(10s);
  const OutageRecord outage = outages(*this, active).back();
  CHECK((outage.state == State::served && outage.began_unseen && outage.loss->end == NodeLoss::End::fenced));
  CHECK_THAT(outage.cause.text, Catch::Contains(" booted without "));
  CHECK((outage.lasted_ms >= 20'000 && outage.waited_ms >= 20'000));
}

TEST_CASE_METHOD(Moving, "incidents: a new duetd inherits a loss whose fencing is still due", "[node]") {
  fence_works = false;
  lose(active);
  advance(12s);
  replace(other, node(other).core->handover());
  alone(other);
  advance(3s);
  const std::vector<OutageRecord> open = open_outages(*this, other);
  const auto group = std::ranges::find(open, "hagroup", &OutageRecord::service);
  REQUIRE(group != open.end());
  CHECK((group->lasted_ms >= 15'000 && group->lasted_ms < 20'000 && group->began_unseen));
}

TEST_CASE("incidents: before its probes, a new duetd lists what ran on the lost node", "[node]") {
  Database pair;
  for (const NodeId id : {n1, n4}) pair.node(id).keeps_events = true;
  pair.serve();
  pair.fence_works = false;
  const NodeId lost = GENERATE(n1, n4);
  const NodeId left = lost == n1 ? n4 : n1;
  pair.lose(lost);
  pair.advance(12s);
  pair.node(left).hanging = {"db probe", "ip probe"};
  pair.replace(left, pair.node(left).core->handover());
  pair.alone(left);
  for (const char* service : {"db-clone", "ip"})
    CHECK(std::ranges::count(open_outages(pair, left), service, &OutageRecord::service) == (lost == n1 ? 1 : 0));
}

TEST_CASE_METHOD(Moving, "incidents: what a new duetd finds on its own node was not on the lost one", "[node]") {
  for (const NodeId id : {n1, n4}) node(id).keeps_events = true;
  fence_works = false;
  lose(active);
  advance(12s);
  for (const char* id : {"VIP", "haproxy"}) node(other).running[id] = true;
  replace(other, node(other).core->handover());
  alone(other);
  advance(3s);
  CHECK(outages(*this, other).empty());
}

}  // namespace duet::test::moves
