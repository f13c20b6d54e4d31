// SPDX-License-Identifier: Apache-2.0
// Which node reports what, and when.
#include "daemon/alertd/tracker.hpp"

#include <nlohmann/json.hpp>

#include "core/model/reports/finding_codes.hpp"
#include "tests/catch.hpp"
#include "tests/unit/daemon/alertd/told.hpp"

namespace duet::alertd {

namespace {

using Lines = std::vector<std::string>;

/// One node's tracker, fed once a second as the follower does.
struct Tracked {
  explicit Tracked(NodeId self) {
    view.self = self;
    view.node_name = view.effective.node_name(self);
    REQUIRE(view.state.coordinator() == server1);
    told.start(self, "old", false);
    run(1);
  }
  void run(int seconds, bool reachable = true) {
    for (int second = 0; second < seconds; ++second) {
      now = now + 1s;
      const News news = reachable ? tracker.see(now, view, told.events, std::exchange(reconnected, false))
                                  : tracker.miss(now, {view.now_unix_ms}, origin_of(view));
      for (const Notification& notification : news.each) each.push_back(notification.text);
      if (!news.each.empty()) last = news.each.back();
      const auto summary = news.burst ? summarize(*news.burst, AlertDestination{}.kinds) : std::nullopt;
      if (summary) summaries.push_back(summary->text);
    }
  }
  void restart() {
    tracker = Tracker{tracker.progress(), tracker.pending(), now};
    reconnected = true;
  }

  ClusterView view = tutorial_view();
  Told told;
  Tracker tracker;
  Instant now{100s};
  bool reconnected = true;
  Lines each;
  Lines summaries;
  Notification last;
};

void lose_server1(ClusterView& view) {
  cli::test::run_on(view, "VIP", server4);
  cli::test::run_on(view, "haproxy", server4);
  view.state.nodes[server1].membership = Membership::absent;
  view.state.nodes[server1].in_corosync = false;
  for (auto& [id, resource] : view.state.resources) resource.on.erase(server1);
}

}  // namespace

TEST_CASE("tracker: the survivor reports a failover once, and makes one summary of it", "[alertd]") {
  Tracked survivor{server4};
  survivor.told.failover();
  lose_server1(survivor.view);
  survivor.run(1);
  if (GENERATE(false, true)) survivor.restart();
  survivor.run(100);
  CHECK(survivor.each == Lines{"server1: crashed, reported by its host", "server1: fenced: verified off",
                               "VIP on server4: started", "haproxy on server4: started",
                               "health is WARNING: server1 is offline: no failover"});
  CHECK(survivor.summaries ==
        Lines{"server1 was fenced after 0.320s; hagroup started on server4 after 0.520s; health is WARNING"});
}

TEST_CASE("tracker: a node that has reported a fault alone reports its end, whoever speaks by then", "[alertd]") {
  Tracked survivor{server4};
  const ClusterView healthy = survivor.view;
  lose_server1(survivor.view);
  survivor.run(10);
  survivor.view = healthy;
  survivor.run(10);
  CHECK(survivor.each == Lines{"health is WARNING: server1 is offline: no failover", "health is OK"});
}

TEST_CASE("tracker: the failed fencing, the health and their summary each call for a person", "[alertd]") {
  Tracked survivor{server4};
  survivor.view = cli::test::states().at("dead-host")();
  survivor.told.add(EventKind::node, server1, "", {EventAction::membership, EventResult::lost}, false);
  survivor.told.add(EventKind::fencing, server1, "vmfence", {EventAction::fence, EventResult::failed, "no answer"});
  survivor.run(100);
  REQUIRE(survivor.each.size() == 3);
  REQUIRE(survivor.summaries.size() == 1);
  CHECK_THAT(survivor.each[2], Catch::StartsWith("health is DOWN: the host 192.168.122.1 of server1 does not answer"));
  for (const std::string& text : {survivor.each[1], survivor.each[2], survivor.summaries[0]}) {
    CHECK_THAT(text, Catch::Contains("hagroup waits for an administrator") &&
                         Catch::Contains("make sure that server1 is off") &&
                         Catch::Contains("duet stonith confirm server1"));
    CHECK(text.find("stonith confirm") == text.rfind("stonith confirm"));
  }
}

TEST_CASE("tracker: an operation is reported by its node, and health and summaries by the coordinator", "[alertd]") {
  Tracked coordinator{server1};
  Tracked other{server4};
  for (Tracked* node : {&coordinator, &other}) {
    node->told.start(server4, "VIP");
    node->view.effective.properties["maintenance-mode"] = "true";
    node->run(10);
  }
  CHECK(coordinator.each == Lines{"health is WARNING: maintenance-mode=true: nothing is started or stopped"});
  CHECK(other.each == Lines{"VIP on server4: started"});
  CHECK(coordinator.summaries.size() == 1);
  CHECK(other.summaries.empty());
}

TEST_CASE("tracker: a summary tells the record of its move, but not one from before a join", "[alertd][moves]") {
  Tracked node{server1};
  const bool is_old = GENERATE(false, true);
  for (const char* id : {"VIP", "haproxy"}) node.told.start(is_old ? server1 : server4, id);
  const std::int64_t began = node.told.unix_ms - (is_old ? 60'000 : 250);
  node.told.record({began,
                    {MoveCause::rule, "pingd is 0"},
                    {},
                    server4,
                    "hagroup",
                    "server1",
                    "server4",
                    "",
                    {},
                    began,
                    250,
                    false,
                    OutageRecord::State::served});
  node.run(10);
  CHECK((node.summaries.at(0) == "hagroup moved from server1 to server4, away for 0.250s: pingd is 0") == !is_old);
}

TEST_CASE("tracker: the failure that has the peer fenced is reported by the node that fences", "[alertd]") {
  Tracked node{server4};
  node.told.add(EventKind::resource, server1, "VIP", {EventAction::stop, EventResult::failed, "", OpStatus::done, 1},
                false);
  node.told.fence(server1);
  node.run(1);
  CHECK(node.each == Lines{"VIP on server1: stop failed: error", "server1: fenced: verified off"});
}

TEST_CASE("tracker: a summary waits for running operations, but not for ever", "[alertd]") {
  Tracked node{server1};
  node.told.start(server1, "VIP");
  node.view.state.resources["haproxy"].on[server4].pending = PendingOp{{1, 5, server1}, Action::probe, ""};
  node.run(50);
  CHECK(node.summaries.empty());
  node.run(15);
  CHECK(node.summaries.size() == 1);
}

TEST_CASE("tracker: a brief change of health is no news, and a changed attribute is", "[alertd]") {
  Tracked node{server1};
  node.view.effective.nodes[1].attributes["standby"] = "on";
  node.run(2);
  node.view.effective.nodes[1].attributes.erase("standby");
  node.run(10);
  CHECK(node.each == Lines{"server4: attribute standby is now on", "server4: attribute standby was removed"});
}

TEST_CASE("tracker: a duetd that stays away is reported, unless it left and the peer reports that", "[alertd]") {
  Tracked node{server4};
  const bool left = GENERATE(false, true);
  node.view.state.nodes[server4].leaving = left;
  node.run(1);
  node.run(10, false);
  CHECK(node.each.empty());
  node.run(60, false);
  node.view.state.nodes[server4].leaving = false;
  node.run(10);
  const Lines expected = left ? Lines{} : Lines{"health is UNKNOWN: duetd does not answer on server4", "health is OK"};
  CHECK(node.each == expected);
  CHECK(node.summaries == expected);
}

TEST_CASE("tracker: after a restart it continues where it was, also if numbers are used again", "[alertd]") {
  Tracked node{server1};
  node.told.start(server1, "first");
  node.run(1);
  node.restart();
  if (GENERATE(false, true)) node.told.events.pop_back();  // a power cut has lost the last event
  node.told.start(server1, "second");
  node.run(1);
  CHECK(node.each == Lines{"first on server1: started", "second on server1: started"});
}

TEST_CASE("tracker: a node that was fenced does not report the loss of its peer after its boot", "[alertd]") {
  Tracked node{server1};
  node.told.add(EventKind::node, server4, "", {EventAction::membership, EventResult::lost}, false);
  const bool was_seen = GENERATE(false, true);
  if (was_seen) node.run(1);
  node.each.clear();
  const bool has_rebooted = GENERATE(false, true);
  if (has_rebooted) node.view.state.nodes[server1].incarnation.boot = BootId{std::string(64, 'e')};
  node.restart();
  node.run(10);
  CHECK(node.each.size() == (has_rebooted || was_seen ? 0 : 1));
  CHECK(node.summaries.size() == (has_rebooted ? 0 : 1));
}

TEST_CASE("tracker: a coordinator that leaves just after its peer has returned sends that summary", "[alertd]") {
  Tracked node{server1};
  node.told.add(EventKind::node, server4, "", {EventAction::join, EventResult::ok}, false);
  node.run(1);
  node.view.state.nodes[server1].leaving = true;
  node.run(1);
  REQUIRE(node.summaries.size() == 1);
  CHECK_THAT(node.summaries[0], Catch::StartsWith("server4: "));
  node.run(100);
  CHECK(node.summaries.size() == 1);
}

TEST_CASE("tracker: it begins after the commit that has started it", "[alertd]") {
  Told told;
  told.start(server1, "before");
  told.add(EventKind::configuration, server1, "", {EventAction::commit, EventResult::ok});
  told.start(server1, "after");
  const News news = Tracker{}.see(Instant{1s}, tutorial_view(), told.events, true);
  REQUIRE(news.each.size() == 1);
  CHECK(news.each[0].text == "after on server1: started");
}

TEST_CASE("tracker: a new reason is reported beside a lasting warning, and a flapping one once", "[alertd]") {
  Tracked node{server1};
  node.view.effective.properties["stonith-enabled"] = "false";
  node.run(10);
  REQUIRE(node.each.size() == 1);
  const auto fault_for = [&](int seconds, int pause) {
    node.view.warnings = {{.code = Code::link_down, .text = "link 1 is down"}};
    node.run(seconds);
    node.view.warnings.clear();
    node.run(pause);
  };
  fault_for(2, 10);
  CHECK(node.each.size() == 1);
  for (int flaps = 0; flaps < 20; ++flaps) {
    fault_for(5, 5);
    if (flaps == 10) node.restart();
  }
  REQUIRE(node.each.size() == 2);
  CHECK(node.each.back() == "health is still WARNING; new: link 1 is down");
  CHECK(node.summaries == node.each);
  const auto reasons = nlohmann::json::parse(node.last.body).at("health").at("reasons");
  CHECK(reasons.at(0).at("code").get<std::string>() == "link_down");
  CHECK((reasons.at(0).at("new").get<bool>() && !reasons.at(1).at("new").get<bool>()));
  node.run(60);
  fault_for(5, 5);
  CHECK(node.each.size() == 3);
}

TEST_CASE("tracker: other words for a reason are no news, and a step of a join only if it lasts", "[alertd]") {
  Tracked node{server1};
  for (int seconds = 0; seconds < 100; ++seconds) {
    node.view.warnings = {{.code = Code::link_unstable, .text = "lost pings: " + std::to_string(seconds)},
                          {.code = Code::alert_failing, .text = "alert a failed: " + std::to_string(seconds)}};
    node.run(1);
  }
  node.view.warnings.push_back({.code = Code::node_joining, .node = "server4", .text = "server4 is joining"});
  node.run(50);
  CHECK(node.each.size() == 1);
  node.run(20);
  CHECK(node.each.size() == 2);
  node.view.warnings.push_back({.code = Code::alert_failing, .text = "alert b failed: 1"});
  node.run(5);
  CHECK(node.each.size() == 3);
}

TEST_CASE("tracker: a reason that the coordinator cannot know is reported by its node, with its end", "[alertd]") {
  Tracked node{server4};
  node.view.warnings = {{.code = Code::corosync_not_scheduled, .node = "server4", .text = "corosync has stalled"}};
  node.run(10);
  node.view.warnings.clear();
  node.run(10);
  CHECK(node.each == Lines{"health is WARNING: corosync has stalled", "health is OK"});
}

TEST_CASE("tracker: each alert during a planned job says so", "[alertd]") {
  Tracked node{server1};
  node.view.job = PlannedJob{PlannedJob::Kind::reboot, "reboot of server4"};
  node.told.start(server1, "VIP");
  node.run(1);
  CHECK(node.last.variables.at("desc") == "ok");
  node.view.state.nodes[server4].membership = Membership::absent;
  node.run(10);
  const std::string remark = "; during the planned reboot of server4";
  CHECK(node.each ==
        Lines{"VIP on server1: started" + remark, "health is WARNING: server4 is offline: no failover" + remark});
  CHECK(nlohmann::json::parse(node.last.body).at("planned_job").get<std::string>() == "reboot of server4");
  CHECK_THAT(node.summaries.at(0), Catch::Contains(remark));
  CHECK(node.summaries.at(0).find(remark) == node.summaries.at(0).rfind(remark));
  node.view.job.reset();
  node.view.state.nodes[server4].membership = Membership::joined;
  node.run(10);
  CHECK(node.each.back() == "health is OK");
}

}  // namespace duet::alertd
