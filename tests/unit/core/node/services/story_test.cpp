// SPDX-License-Identifier: Apache-2.0
// What a node tells of a fail-over, a failure, a commit, a node that leaves: in order, each step with its cause.
#include <algorithm>

#include "core/base/limits.hpp"
#include "core/message/ipc_compat.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

/// "NODE SUBJECT TEXT <- text of the cause" of what `teller` has told after the event `after`.
std::vector<std::string> story(Pair& pair, NodeId teller, std::uint64_t after) {
  const auto all = pair.node(teller).core->events(0);
  std::vector<std::string> lines;
  for (const ClusterEvent& event : all) {
    if (event.number <= after || event.facts->outage) continue;  // incident_log_test has those
    std::string line = !event.node ? "" : event.node == teller ? "here " : "there ";
    line += (event.subject.empty() ? "" : event.subject + " ") + event.text;
    for (const ClusterEvent& cause : all) {
      if (cause.number == event.cause) line += " <- " + cause.text.substr(0, cause.text.find(':'));
    }
    lines.push_back(std::move(line));
  }
  return lines;
}

std::uint64_t newest_event(Pair& pair, NodeId teller) {
  return pair.node(teller).core->events(0).back().number;
}

using Story = std::vector<std::string>;

}  // namespace

TEST_CASE("story: the survivor tells a fail-over in order, each step with its cause", "[node]") {
  Serving pair;
  const auto before = newest_event(pair, pair.other);
  pair.powered_off.insert(pair.active);
  pair.lose(pair.active);
  pair.advance(1s);
  CHECK(story(pair, pair.other, before) ==
        Story{"there lost: it no longer responds to corosync",
              "there is to be fenced: peer is no longer part of the cluster <- lost",
              "there vmfence power state: off <- is to be fenced", "there vmfence powered off <- is to be fenced",
              "there vmfence power state: off <- is to be fenced",
              "there vmfence fenced: verified off <- is to be fenced",
              "there known to be down: its resources may start here <- is to be fenced",
              "there vmfence powered on again <- is to be fenced", "here VIP started <- known to be down",
              "here haproxy started <- known to be down"});
}

TEST_CASE("story: the loss lasts as long as corosync heard nothing, within what is known for certain", "[node]") {
  Serving pair;
  const NodeId other = pair.other;
  pair.transport.gives_up_after = 700ms;
  pair.step(other, StreamOpened{pair.transport});
  // Both have just said something.
  REQUIRE_FALSE(pair.edit(other, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "40s"}}}}).error);
  const auto before = newest_event(pair, other);
  const auto took = [&] {
    pair.lose(pair.active);
    return pair.node(other).core->events(before).front().took_ms;
  };
  SECTION("its last message is older") {
    pair.now = pair.now + 900ms;
    CHECK(took() == 700);
  }
  SECTION("its last message came later: the time-outs have been changed meanwhile") {
    pair.now = pair.now + 100ms;
    CHECK(took() <= 200);
  }
}

TEST_CASE("story: a failure and its recovery stand in it on both nodes", "[node]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  const std::map<NodeId, std::uint64_t> before{{active, newest_event(pair, active)},
                                               {other, newest_event(pair, other)}};
  pair.node(active).running["haproxy"] = false;
  pair.step(active, ExecReplied{ResourceHint{"haproxy", "unit failed"}});
  pair.run();
  pair.advance(2s);
  CHECK(story(pair, active, before.at(active)) ==
        Story{"here haproxy unit failed: checking", "here haproxy monitor failed: not running <- unit failed",
              "here haproxy stopped <- monitor failed", "here haproxy started <- monitor failed"});
  CHECK(story(pair, other, before.at(other)) == Story{"there haproxy monitor failed: not running",
                                                      "there haproxy stopped <- monitor failed",
                                                      "there haproxy started <- monitor failed"});
}

TEST_CASE("story: the steps of a failover are typed, and equal those derived from the texts", "[node]") {
  Serving pair;
  pair.powered_off.insert(pair.active);
  pair.lose(pair.active);
  pair.advance(1s);
  std::vector<EventStep> steps;
  for (ClusterEvent event : pair.node(pair.other).core->events(0)) {
    REQUIRE(event.step.has_value());
    const EventStep step = *event.step;
    event.step.reset();
    CHECK(step_of(event) == step);
    CHECK(event.reason == (step == EventStep::to_be_fenced ? "unreachable" : ""));
    if (step != EventStep::other) steps.push_back(step);
  }
  REQUIRE(steps.size() >= 4);
  CHECK(std::vector<EventStep>(steps.end() - 4, steps.end()) ==
        std::vector{EventStep::to_be_fenced, EventStep::fenced, EventStep::started, EventStep::started});
}

TEST_CASE("story: commits, and what follows from them", "[node]") {
  Serving pair;
  for (const NodeId node : {n1, n4}) {
    const auto lines = story(pair, node, 0);
    const auto commit =
        std::find_if(lines.begin(), lines.end(), [](const std::string& line) { return line.ends_with(": tutorial"); });
    REQUIRE(lines.end() - commit == 3);  // no probe that found nothing
    CHECK(commit[1].find("VIP started <- commit") != std::string::npos);
    CHECK(commit[2].find("haproxy started <- commit") != std::string::npos);
  }
}

TEST_CASE("story: a node that leaves in order", "[node]") {
  Serving pair;
  const auto before = newest_event(pair, pair.other);
  pair.step(pair.active, StopWanted{});
  pair.run();
  pair.advance(2s);
  CHECK(story(pair, pair.other, before) ==
        Story{"there is leaving: its resources are moved or stopped first", "there haproxy stopped <- is leaving",
              "there VIP stopped <- is leaving", "here VIP started <- is leaving", "there left cleanly <- is leaving",
              "here haproxy started <- is leaving"});
}

TEST_CASE("story: fencing that fails for ever does not push out what it follows from", "[node][S22]") {
  Serving pair;
  const auto before = newest_event(pair, pair.other);
  pair.fence_works = false;
  pair.lose(pair.active);
  pair.advance(3600s, 500ms);
  const auto lines = story(pair, pair.other, before);
  CHECK(lines.size() < 10);
  CHECK(lines.front() == "there lost: it no longer responds to corosync");
}

TEST_CASE("story: every event has the fields that its text is rendered from", "[node]") {
  Serving pair;
  const auto before = newest_event(pair, pair.other);
  pair.node(pair.active).running["haproxy"] = false;
  pair.advance(12s);
  pair.powered_off.insert(pair.active);
  pair.lose(pair.active);
  pair.advance(1s);
  Story typed;
  for (const ClusterEvent& event : pair.node(pair.other).core->events(0)) {
    REQUIRE(event.facts.has_value());
    const EventFacts facts = event.facts.value_or(EventFacts{});
    CHECK(event.text == event_text(facts));
    if (event.number <= before) continue;
    typed.push_back(std::string{to_string(facts.action)} + " " + std::string{to_string(facts.result)});
    if (facts.action == EventAction::monitor) CHECK((facts.exit_code == 7 && facts.interval > 0s));
  }
  CHECK(typed == Story{"monitor failed", "stop ok", "start ok", "outage ok", "membership lost", "fence requested",
                       "power-status ok", "power-off ok", "power-status ok", "fence ok", "down ok", "power-on ok",
                       "start ok", "start ok", "move ok"});
}

TEST_CASE("story: the event of a failed reboot has its cause", "[node][jobs]") {
  Serving pair;
  const std::uint64_t known = pair.node(n1).core->events(0).back().number;
  PlannedJob job{PlannedJob::Kind::reboot, "reboot of server4", "1", "root@server4", PlannedJob::State::failed};
  job.error = Error{Errc::refused, "server4 is not rebooted", "the health is not OK"};
  pair.step(n1, JobList{{job}});
  CHECK_THAT(story(pair, n1, known).at(0), Catch::Contains("server4 is not rebooted: the health is not OK"));
}

TEST_CASE("story: a planned job shows while it is reported, and its outcome is one event", "[node][jobs]") {
  Serving pair;
  const NodeCore& core = *pair.node(n1).core;
  const std::uint64_t known = core.events(0).back().number;
  PlannedJob job{PlannedJob::Kind::rollout, "roll-out of a.cfg", "1", "root@server4"};
  pair.step(n1, JobList{{job}});
  CHECK(core.view(pair.now, {}).job.value().title == job.title);
  CHECK_FALSE(core.view(pair.now + PlannedJob::lease, {}).job);
  job.state = PlannedJob::State::failed;
  job.error = Error{Errc::refused, "its test fails", "a line of the file"};
  for (int report = 0; report < 2; ++report) pair.step(n1, JobList{{job}});
  CHECK_FALSE(core.view(pair.now, {}).job);
  CHECK(story(pair, n1, known) ==
        std::vector<std::string>{"roll-out of a.cfg failed: its test fails (begun by root@server4)"});
}
