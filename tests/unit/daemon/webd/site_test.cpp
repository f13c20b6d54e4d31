// SPDX-License-Identifier: Apache-2.0
// What duet-webd answers for a view: metrics, health, JSON and the page.
#include "daemon/webd/site.hpp"

#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "daemon/duetd/reader_view.hpp"
#include "status/status_json.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/core/sbd/samples.hpp"

namespace duet::web {
namespace {

using Catch::Contains;
using cli::test::server1;
using cli::test::server4;

constexpr const char* two_links = R"(nodelist {
  node {
    nodeid: 1
    ring0_addr: 192.0.2.1
    ring1_addr: 198.51.100.1
  }
  node {
    nodeid: 2
    ring0_addr: 192.0.2.4
    ring1_addr: 198.51.100.4
  }
}
)";

/// A site that started an hour before the views' time.
struct Visited {
  explicit Visited(const std::string& state) : view{cli::test::states().at(state)()} { update(); }
  void update() { site.update(view, events, true); }
  std::string get(const std::string& path, unsigned status = 200) {
    const http::Response response = site.answer({path});
    CHECK(response.status == status);
    return *response.body;
  }
  /// server1 is lost `ago_ms` before the view: 3.3 s to notice, 0.1 s to fence, 0.1 s to start VIP on server4.
  void add_failover(std::int64_t ago_ms) {
    const std::int64_t at = view.now_unix_ms - ago_ms;
    const std::uint64_t lost = events.empty() ? 1 : events.back().number + 1;
    events.push_back({lost, 0, at, 3300, EventKind::node, server1, "", "lost"});
    events.push_back({lost + 1, lost, at, 0, EventKind::fencing, server1, "", "to be fenced", EventStep::to_be_fenced});
    events.push_back(
        {lost + 2, lost + 1, at + 100, 90, EventKind::fencing, server1, "vmfence", "fenced", EventStep::fenced});
    events.push_back(
        {lost + 3, lost + 2, at + 200, 80, EventKind::resource, server4, "VIP", "started", EventStep::started});
    const NodeLoss loss{"server1", CauseKind::lost, "unreachable", NodeLoss::End::fenced, 3300, 3400};
    const OutageRecord outage{at - 3300,
                              {},
                              loss,
                              server4,
                              "hagroup",
                              "server1",
                              "server4",
                              "",
                              {},
                              at - 3300,
                              3500,
                              false,
                              OutageRecord::State::served};
    events.push_back({.number = lost + 4, .unix_ms = at + 200, .facts = EventFacts{.outage = outage}});
  }

  ClusterView view;
  std::vector<ClusterEvent> events;
  Site site{{[] { return two_links; }, [](std::string_view) { return true; }, [](std::string_view) { return true; }},
            view.now_unix_ms - 3'600'000};
};

auto has_line(const std::string& line) {
  return Contains("\n" + line + "\n");
}

TEST_CASE("webd: the page has the rows of the compact status, and the records of moves", "[webd][moves]") {
  Visited visited{"healthy"};
  const MoveRecord move{
      1, "hagroup", server1, "server4", "server1", {MoveCause::rule, "<uplink>"}, visited.view.now_unix_ms - 5000};
  visited.events = {{.number = 1,
                     .node = server1,
                     .subject = "hagroup",
                     .facts = EventFacts{.action = EventAction::move, .move = move}}};
  visited.update();
  CHECK_THAT(visited.get("/"),
             Contains(R"(hagroup</td><td data-label="State"><span class="pill ok">Started</span></td>)"
                      R"(<td data-label="Node">server1</td><td data-label="Address">192.168.122.100</td>)"
                      R"(<td data-label="Failover"><span class="pill ok">ready</span></td>)"
                      R"(<td data-label="Since">5s</td>)") &&
                 Contains("hagroup moved from server4 to server1: &#60;uplink&#62;"));
}

TEST_CASE("webd: the page claims nothing for what is not managed, and counts it", "[webd]") {
  CHECK_THAT(Visited{"maintenance-mode"}.get("/"),
             Contains("may be down unnoticed") && !Contains("No service is down"));
  Visited visited{"healthy"};
  visited.view.effective.primitives.back().meta["is-managed"] = "false";
  cli::test::stop_everywhere(visited.view, "haproxy");
  visited.update();
  CHECK_THAT(visited.get("/"), Contains("Resources running</dt><dd>1 <small>of 2</small>"));
}

TEST_CASE("webd: the page counts the incidents that it leaves out", "[webd]") {
  Visited visited{"healthy"};
  for (int minutes = 11; minutes > 0; --minutes) visited.add_failover(minutes * std::int64_t{60'000});
  visited.update();
  CHECK_THAT(visited.get("/"), Contains("3 older incidents: <code>duet events --incidents</code>"));
}

TEST_CASE("webd: each disk of sbd is in the metrics, the JSON and the page", "[webd]") {
  Visited visited{"healthy"};
  Fitness& fitness = visited.view.state.nodes[server1].fitness;
  fitness.sbd = test::healthy_sbd("server1");
  fitness.sbd->disks[1].fault = "does not answer";
  visited.update();
  CHECK_THAT(visited.get("/metrics"), has_line(R"(duet_sbd_disk_healthy{device="/dev/a",node="server1"} 1)") &&
                                          has_line(R"(ha_cluster_sbd_devices{device="/dev/b",status="unhealthy"} 1)") &&
                                          has_line(R"(ha_cluster_sbd_timeouts{device="/dev/c",type="msgwait"} 10)"));
  CHECK_THAT(visited.get("/api/status"), Contains("msgwait_seconds"));
  CHECK_THAT(visited.get("/"), Contains("<b>/dev/b</b>") && Contains("does not answer"));
}

TEST_CASE("webd: in each state a reader's view gives the administrator's status, and no series twice", "[webd]") {
  for (const auto& [name, state] : cli::test::states()) {
    CAPTURE(name);
    Visited visited{name};
    cli::StatusOptions options;
    const StatusModel model = status_model(visited.view, plan_of(visited.view));
    const auto yes = [](std::string_view) { return true; };
    options.daemons = cli::daemon_lines(model, yes, yes);
    visited.view = reader_view(visited.view);
    visited.update();
    // Only a text may differ, and only by hiding something.
    const auto served = nlohmann::json::parse(visited.get("/api/status"));
    for (const auto& change : nlohmann::json::diff(nlohmann::json::parse(cli::status_json(model, options)), served)) {
      CAPTURE(change.dump());
      CHECK(change.at("op").get<std::string>() == "replace");
      CHECK_THAT(change.value("value", ""), Contains("<hidden"));
    }
    CHECK_THAT(visited.get("/"), Contains("</span>" + std::string{to_string(model.health)} + "</h2>"));
    std::set<std::string> series;
    std::istringstream metrics{visited.get("/metrics")};
    for (std::string line; std::getline(metrics, line);) CHECK(series.insert(line.substr(0, line.rfind(' '))).second);
  }
}

TEST_CASE("webd metrics: names, labels and infinities are those of ha_cluster_exporter", "[webd]") {
  Visited visited{"healthy"};
  visited.view.effective.locations = {{"never", "hagroup", server4, Score::minus_infinity(), {}}};
  visited.view.state.resources["VIP"].on[server4].failures = {
      cli::test::failure(Action::start, 0s, Score::infinite, 1, "")};
  visited.view.effective.nodes[0].attributes["rack"] = "a\"} 1\n\\";
  visited.view.effective.nodes[1].attributes["rack"] = "\xff";
  visited.view.longest_heartbeat_gap_ms = 1250;
  visited.view.links_down = {{server4, 1, "198.51.100.1", "198.51.100.4"}};
  visited.update();
  const std::string metrics = visited.get("/metrics");
  for (
      const char* line : {
          R"(ha_cluster_pacemaker_nodes{node="server1",status="dc",type="member"} 1)",
          R"(ha_cluster_pacemaker_nodes{node="server4",status="standby",type="member"} 0)",
          R"(ha_cluster_pacemaker_node_attributes{name="rack",node="server1",value="a\"} 1\n\\"} 1)",
          R"(ha_cluster_pacemaker_resources{agent="systemd:haproxy",clone="",group="hagroup",managed="true",node="server1",resource="haproxy",role="started",status="active"} 1)",
          R"(ha_cluster_pacemaker_fail_count{node="server4",resource="VIP"} +Inf)",
          R"(ha_cluster_pacemaker_migration_threshold{node="server1",resource="VIP"} 1000000)",
          R"(ha_cluster_pacemaker_location_constraints{constraint="never",node="server4",resource="hagroup",role=""} -Inf)",
          R"(# TYPE ha_cluster_pacemaker_config_last_change counter)",
          R"(ha_cluster_corosync_rings{address="192.0.2.1",node_id="1",number="0",ring_id=""} 1)",
          R"(ha_cluster_corosync_rings{address="198.51.100.1",node_id="1",number="1",ring_id=""} 0)",
          R"(ha_cluster_corosync_ring_errors 1)",
          R"(ha_cluster_corosync_member_votes{local="false",node="server4",node_id="2"} 1)",
          R"(ha_cluster_corosync_quorum_votes{type="total_votes"} 2)",
          R"(duet_fence_check_age_seconds{device="vmfence"} 12)",
          R"(duet_health{state="warning"} 1)",
          R"(duet_longest_heartbeat_gap_seconds 1.25)",
      }) {
    CHECK_THAT(metrics, has_line(line));
  }
  CHECK_THAT(metrics, !Contains("\xff"));
}

TEST_CASE("webd: without duetd, metrics say so, JSON and health fail, and only the page keeps the last view",
          "[webd]") {
  Visited visited{"healthy"};
  CHECK_THAT(visited.get("/healthz"), Catch::StartsWith("DUET OK - hagroup on server1"));
  CHECK_THAT(visited.get("/"), !Contains(R"(class="stale")"));
  visited.site.lose("there is no socket");
  CHECK_THAT(visited.get("/metrics"), has_line("duet_up 0") && has_line(R"(duet_health{state="unknown"} 1)") &&
                                          has_line(R"(ha_cluster_scrape_success{collector="pacemaker"} 0)") &&
                                          !Contains("ha_cluster_pacemaker_"));
  CHECK_THAT(visited.get("/healthz", 503), Catch::StartsWith("DUET UNKNOWN"));
  CHECK_THAT(visited.get("/api/status", 503), Contains(R"("schema":"duet.error/1","code":69)"));
  CHECK_THAT(visited.get("/"), Contains(R"(class="stale")") && Contains("<title>STALE") && Contains("haproxy"));
  visited.update();
  CHECK_THAT(visited.get("/metrics"), has_line("duet_up 1"));
  visited.view = {};
  visited.update();
  CHECK_THAT(visited.get("/"),
             Contains("duetd has no configuration yet") && !Contains("haproxy") && !Contains("duet init"));
}

TEST_CASE("webd: health fails only if a service is down or unknown; unknown paths and parameters are refused",
          "[webd]") {
  CHECK_THAT(Visited{"standby"}.get("/healthz"), Catch::StartsWith("DUET WARNING"));
  CHECK_THAT(Visited{"down-unfenced"}.get("/healthz", 503), Catch::StartsWith("DUET UNKNOWN"));
  CHECK_THAT(Visited{"nowhere"}.get("/healthz", 503), Catch::StartsWith("DUET CRITICAL"));
  Visited visited{"no-corosync"};
  CHECK_THAT(visited.get("/metrics"), has_line("duet_up 1") && !Contains("ha_cluster_pacemaker_nodes"));
  CHECK_THAT(visited.get("/../etc/passwd", 404), !Contains("passwd"));
  CHECK(visited.site.answer({"/api/events", true}).status == 400);
}

TEST_CASE("webd: the headline and /healthz call for a person", "[webd]") {
  const std::string call =
      "the host 192.168.122.1 of server1 does not answer; hagroup waits for an administrator, because server1 could "
      "not be fenced; make sure that server1 is off, and not just cut off with its host; then: duet stonith confirm "
      "server1";
  Visited visited{"dead-host"};
  CHECK_THAT(visited.get("/healthz", 503), Catch::StartsWith("DUET CRITICAL - " + call + " | "));
  CHECK_THAT(visited.get("/"), Contains("DOWN</h2><p>Action is needed: " + call + "</p>"));
}

TEST_CASE("webd metrics: a failover counts once, and its duration when it is restored, however duetd's history changes",
          "[webd]") {
  Visited visited{"took-over"};
  const std::string none = R"(duet_failover_total{cause="lost"} 0)";
  visited.add_failover(7'200'000);  // before the site started
  visited.update();
  CHECK_THAT(visited.get("/metrics"), has_line(none) && has_line("duet_last_failover_duration_seconds 3.5"));
  visited.add_failover(30'000);
  const ClusterEvent last = visited.events.back();
  visited.events.pop_back();
  visited.view.outages = {*last.facts->outage};
  visited.view.outages[0].state = OutageRecord::State::down;
  visited.update();
  CHECK_THAT(visited.get("/metrics"), !has_line(none) && has_line("duet_failover_duration_seconds_count 0") &&
                                          !Contains("duet_last_failover_duration_seconds"));
  CHECK_THAT(visited.get("/"), Contains(R"(<span class="pill down">Not restored</span>)"));
  visited.view.outages.clear();
  visited.events.push_back(last);
  for (const std::ptrdiff_t dropped : {0, 0, 6}) {
    visited.events.erase(visited.events.begin(), visited.events.begin() + dropped);
    visited.update();
    CHECK_THAT(visited.get("/metrics"),
               has_line(R"(duet_failover_total{cause="lost"} 1)") &&
                   has_line("duet_failover_duration_seconds_sum 3.5") &&
                   has_line(R"(duet_failover_duration_seconds_bucket{le="2"} 0)") &&
                   has_line(R"(duet_failover_duration_seconds_bucket{le="5"} 1)") &&
                   has_line(R"(duet_fence_actions_total{result="succeeded",target="server1"} 1)"));
  }
}

TEST_CASE("webd page: failovers are drawn newest first, to scale", "[webd]") {
  Visited visited{"took-over"};
  visited.add_failover(90'000);
  visited.add_failover(30'000);
  visited.update();
  const std::string page = visited.get("/");
  const auto place = [&](std::int64_t ago_ms) {
    return page.find("incident-" + std::to_string(visited.view.now_unix_ms - ago_ms - 3300));
  };
  REQUIRE(place(90'000) != std::string::npos);
  CHECK(place(30'000) < place(90'000));
  CHECK_THAT(page, Contains(R"(<rect class="detection" x="0.00%" width="94.29%")") &&
                       Contains(R"(<rect class="recovery" x="97.14%" width="2.86%")") &&
                       Contains("Fencing <b>0.100s</b>") && Contains("Restored in 3.500s"));
}

TEST_CASE("webd page: no text of the cluster becomes markup", "[webd][V14]") {
  const std::string hostile = "\"'><evil a=b>&lt;{}";
  Visited visited{"device-failed"};
  visited.add_failover(1000);
  ClusterView& view = visited.view;
  view.effective.name = view.node_name = view.effective.nodes[1].name = view.committed.command = hostile;
  view.committed.author = view.effective.primitives[0].agent.type = view.effective.groups[0].id = hostile;
  view.warnings = {{.text = hostile}};
  view.links_down = {{server4, 7, hostile, hostile}};
  view.state.resources["VIP"].on[server1].failures = {cli::test::failure(Action::monitor, 30s, 1, 1, hostile)};
  for (DeviceHealth& health : view.devices) health.detail = hostile;
  for (ClusterEvent& event : visited.events) event.text = event.subject = event.reason = hostile;
  OutageRecord& outage = *visited.events.back().facts->outage;
  outage.service = outage.to = outage.cause.text = outage.loss->node = outage.loss->reason = hostile;
  visited.update();
  CHECK_THAT(visited.get("/"), !Contains("<evil") && !Contains("\"'") && !Contains("&lt;") &&
                                   Contains("<h1>&#34;&#39;&#62;&#60;evil a=b&#62;&#38;lt;{}</h1>"));
}

TEST_CASE("webd: the time of the peer's join is the peer's, not that of this node's return", "[webd]") {
  Visited visited{"healthy"};
  visited.events = {{.number = 1,
                     .unix_ms = visited.view.now_unix_ms - 5000,
                     .node = server4,
                     .facts = EventFacts{.action = EventAction::membership}}};
  visited.update();
  CHECK_THAT(visited.get("/"), !Contains(">5s</td>"));
  visited.view.peer_joined_unix_ms = visited.view.now_unix_ms - 40'000;
  visited.update();
  CHECK_THAT(visited.get("/"), Contains(">40s</td>"));
}

}  // namespace
}  // namespace duet::web
