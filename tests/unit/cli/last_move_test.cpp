// SPDX-License-Identifier: Apache-2.0
// duet why --last-move: what on record took a resource to its node, and the plain word when nothing did.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

using Catch::Contains;

constexpr std::int64_t minute = 60'000;

/// The tutorial's cluster after a move from server1 to server4, with the commits that made it.
struct Moved {
  FakeDaemon daemon;
  Moved() {
    daemon.view = tutorial_view();
    run_on(daemon.view, "VIP", server4);
    run_on(daemon.view, "haproxy", server4);
    commit("resource group add hagroup VIP haproxy", 30);
  }
  /// The configuration as it is now is what this commit made.
  void commit(const std::string& command, std::int64_t minutes_ago) {
    auto& items = daemon.history.items;
    HistoryItem item;
    item.position = {1, 14 + items.size()};
    item.author = "root@server1";
    item.command = command;
    item.unix_ms = daemon.view.now_unix_ms - minutes_ago * minute;
    item.config = daemon.view.effective;
    items.push_back(item);
  }
  void set_standby(const char* value, std::int64_t minutes_ago) {
    daemon.view.effective.nodes[0].attributes["standby"] = value;
    commit(std::string{"node standby server1="} + value, minutes_ago);
  }
  void fence(NodeId target, std::int64_t minutes_ago) {
    FenceEvent event;
    event.target = target;
    event.by = server4;
    event.device = "vmfence";
    event.outcome = FenceOutcome::succeeded;
    event.unix_ms = daemon.view.now_unix_ms - minutes_ago * minute;
    daemon.view.state.fencing.push_back(event);
  }
};

}  // namespace

TEST_CASE("last move: the commit that took it there, not those around it", "[cli][why]") {
  Moved cluster;
  cluster.set_standby("on", 20);
  cluster.set_standby("off", 10);
  for (const auto* id : {"VIP", "hagroup"}) {
    const auto told = duet(cluster.daemon, std::string{"why --last-move "} + id);
    CHECK(told.code == 0);
    CHECK_THAT(told.out, Contains(std::string{id} + " runs on server4. It last moved there from server1"));
    CHECK_THAT(told.out, Contains("commit 15 by root@server1: node standby server1=on\n"));
    CHECK_THAT(told.out, !Contains("commit 14") && !Contains("commit 16"));
  }
}

TEST_CASE("last move: fencing and commits, newest first, a fencing of the node where it is does not count",
          "[cli][why]") {
  Moved cluster;
  cluster.set_standby("on", 20);
  cluster.fence(server1, 5);
  cluster.fence(server4, 1);
  const auto told = duet(cluster.daemon, "why --last-move VIP").out;
  const auto fenced = told.find("server1 was fenced by server4 (vmfence)");
  REQUIRE(fenced != std::string::npos);
  CHECK(fenced < told.find("commit 15"));
  CHECK_THAT(told, !Contains("server4 was fenced"));
}

TEST_CASE("last move: failures of another member that keep the group away", "[cli][why]") {
  Moved cluster;
  cluster.daemon.view.state.resources["haproxy"].on[server1].failures = {
      failure(Action::start, 0s, Score::infinite, 1, "no port")};
  const auto told = duet(cluster.daemon, "why --last-move VIP");
  CHECK(told.code == 0);
  CHECK_THAT(told.out, Contains("  haproxy: "));
}

TEST_CASE("last move: what is not on record is not made up", "[cli][why]") {
  Moved cluster;
  const auto told = duet(cluster.daemon, "why --last-move VIP");
  CHECK(told.code == 1);
  CHECK_THAT(told.out,
             Contains("The reason is unknown") && Contains("Not recorded: moves caused by 'duet resource move'"));
  CHECK_THAT(duet(cluster.daemon, "why --last-move VIP --output-format=json").out, Contains("duet.why/1"));
  cluster.daemon.view.state.resources["VIP"] = {};
  CHECK_THAT(duet(cluster.daemon, "why --last-move VIP").out, Contains("VIP has not run yet"));
  CHECK(duet(cluster.daemon, "why --last-move").code == 64);
  CHECK(duet(cluster.daemon, "why --last-move nothing").code == 105);
}

TEST_CASE("last move: a fencing of the passive node has moved nothing", "[cli][why]") {
  Moved cluster;
  for (const std::int64_t minutes_ago : {10, 2}) {  // its arrival, and a restart in place
    cluster.daemon.events.items.push_back({.number = cluster.daemon.events.items.size() + 1,
                                           .unix_ms = cluster.daemon.view.now_unix_ms - minutes_ago * minute,
                                           .kind = EventKind::resource,
                                           .node = server4,
                                           .subject = "VIP",
                                           .text = "started"});
  }
  cluster.fence(server1, 11);
  CHECK_THAT(duet(cluster.daemon, "why --last-move VIP").out, Contains("server1 was fenced"));
  cluster.daemon.view.state.fencing.clear();
  cluster.fence(server1, 5);
  CHECK_THAT(duet(cluster.daemon, "why --last-move VIP").out, !Contains("server1 was fenced"));
}

TEST_CASE("last move: the node on which it runs is named, not the one on which it has failed", "[cli][why]") {
  Moved cluster;
  cluster.daemon.view.state.resources["VIP"].on[server1].activity = Activity::failed;
  CHECK_THAT(duet(cluster.daemon, "why --last-move VIP").out, Contains("VIP runs on server4."));
}

}  // namespace duet::cli::test
