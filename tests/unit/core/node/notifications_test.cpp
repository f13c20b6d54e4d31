// SPDX-License-Identifier: Apache-2.0
// What the agents of a clone with notify=true are told, and in which order.
#include "tests/unit/core/node/database.hpp"

namespace duet::test {

namespace {

Words told(const PairNode& node) {
  Words all;
  for (const RunAgent& job : node.notifications) {
    all.push_back(job.meta.at("notify_type") + "-" + job.meta.at("notify_operation"));
  }
  return all;
}

}  // namespace

TEST_CASE("notifications: a switchover is announced to both, with lists that stay the same", "[node]") {
  Database pair{{{"notify", "true"}}};
  pair.serve();
  pair.score(n4, "5000");
  pair.advance(1s);
  REQUIRE(pair.promoted_on() == n4);
  for (const NodeId id : {n1, n4}) {
    CHECK(told(pair.node(id)) == Words{"pre-demote", "post-demote", "pre-promote", "post-promote"});
    for (const RunAgent& job : pair.node(id).notifications) {
      CHECK(job.meta.at("notify_master_uname") == "server1");
      CHECK(job.meta.at("notify_demote_uname") == "server1");
      CHECK(job.meta.at("notify_promote_uname") == "server4");
      CHECK(job.meta.at("notify_stop_uname") == " ");
    }
  }
}

TEST_CASE("notifications: the survivor hears that the fencing has demoted and stopped the other instance", "[node]") {
  Database pair{{{"notify", "true"}}};
  pair.serve();
  pair.lose(n1);
  pair.advance(30s);
  REQUIRE(pair.promoted_on() == n4);
  const Words heard = told(pair.node(n4));
  CHECK(std::ranges::count(heard, "post-stop") == 1);
  REQUIRE(heard.back() == "post-promote");
  CHECK(pair.node(n4).notifications.back().meta.at("notify_stop_uname") == "server1");
}

TEST_CASE("notifications: the promote waits for both, and one that fails changes nothing", "[node]") {
  Database pair{{{"notify", "true"}}};
  pair.node(n4).hanging.insert("db notify");
  pair.score(n1, "1");
  pair.advance(2s);
  CHECK_FALSE(pair.promoted_on());
  pair.node(n4).hanging.clear();
  pair.node(n4).always_exit["db notify"] = 1;
  pair.let_go(n4);
  pair.advance(1s);
  CHECK(pair.promoted_on() == n1);
  CHECK(pair.runs_on("ip") == n1);
  CHECK(pair.state(n1).find("db", n4)->failures.empty());
}

TEST_CASE("notifications: an instance that fails before the peer is fenced is told of a recovery", "[node]") {
  Database pair{{{"notify", "true"}}};
  pair.serve();
  pair.lose(n1);
  pair.node(n4).next_exit["db monitor"] = 1;
  pair.step(n4, ExecReplied{ResourceHint{"db", "gone"}});
  pair.advance(30s);
  REQUIRE(std::ranges::count(told(pair.node(n4)), "pre-stop") > 0);
  CHECK(pair.node(n4).notifications.front().meta.at("notify_start_uname") == "server4");
  CHECK(pair.promoted_on() == n4);
}

TEST_CASE("notifications: an instance that fails while the peer's duetd is away is told of a recovery", "[node]") {
  Database pair{{{"notify", "true"}}};
  pair.serve();
  pair.lose(n1, LeaveReason::process_down);
  pair.node(n4).next_exit["db monitor"] = 1;
  pair.step(n4, ExecReplied{ResourceHint{"db", "gone"}});
  pair.advance(10s);
  CHECK(pair.changes_on(n4).empty());
  SECTION("it returns") {
    pair.restart(n1);
    pair.meet();
  }
  SECTION("it stays away and is fenced") {}
  pair.advance(60s);
  REQUIRE(std::ranges::count(told(pair.node(n4)), "pre-stop") > 0);
  CHECK(pair.node(n4).notifications.front().meta.at("notify_start_uname") == "server4");
  CHECK(std::ranges::count(pair.changes_on(n4), "start db") == 1);
  CHECK(pair.promoted_on());
}

}  // namespace duet::test
