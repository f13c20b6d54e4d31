// SPDX-License-Identifier: Apache-2.0
// duet events: the last fail-over as a whole, choice of events, following; `status ID` with its last events.
#include "cli/commands/diagnosis/moment.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

using Catch::Contains;

constexpr std::int64_t noon = 1'790'000'000'000;

/// server1 dies 3.3 s before noon; server4 serves 200 ms after corosync has told it. Later somebody changes something.
std::vector<ClusterEvent> fail_over() {
  return {
      {.number = 1, .unix_ms = noon - 60'000, .kind = EventKind::configuration, .node = server1, .text = "commit 7: x"},
      {.number = 2, .unix_ms = noon, .took_ms = 3300, .kind = EventKind::node, .node = server1, .text = "lost"},
      {.number = 3,
       .cause = 2,
       .unix_ms = noon + 1,
       .kind = EventKind::fencing,
       .node = server1,
       .text = "to be fenced",
       .step = EventStep::to_be_fenced,
       .reason = "unreachable"},
      {.number = 4,
       .cause = 3,
       .unix_ms = noon + 90,
       .took_ms = 80,
       .kind = EventKind::fencing,
       .node = server1,
       .subject = "vmfence",
       .text = "switched off"},
      {.number = 5,
       .cause = 3,
       .unix_ms = noon + 95,
       .kind = EventKind::fencing,
       .node = server1,
       .text = "fenced: verified off"},
      {.number = 6,
       .cause = 5,
       .unix_ms = noon + 130,
       .took_ms = 30,
       .kind = EventKind::resource,
       .node = server4,
       .subject = "VIP",
       .text = "started"},
      {.number = 7,
       .cause = 5,
       .unix_ms = noon + 200,
       .took_ms = 60,
       .kind = EventKind::resource,
       .node = server4,
       .subject = "haproxy",
       .text = "started"},
      {.number = 8, .unix_ms = noon + 60'000, .kind = EventKind::configuration, .node = server4, .text = "commit 8: y"},
  };
}

FakeDaemon after_fail_over() {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.now_unix_ms = noon + 120'000;
  daemon.events.items = fail_over();
  return daemon;
}

std::size_t line_count(const std::string& text) {
  return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
}

}  // namespace

TEST_CASE("events: without options the last fail-over, counted from its beginning", "[cli][events]") {
  FakeDaemon daemon = after_fail_over();
  const auto done = duet(daemon, "events");
  CHECK(done.code == 0);
  CHECK(line_count(done.out) == 9);
  CHECK_THAT(done.out,
             Contains("\nserver1 was fenced after 3.395s (unreachable); hagroup started on server4 after 3.500s.\n"));
  CHECK_THAT(done.out, Contains("    2    +3.300s    3.300s  server1           lost\n"));
  CHECK_THAT(done.out, Contains("    4    +3.390s    0.080s  server1  vmfence  switched off  [3]\n"));
  CHECK_THAT(done.out,
             Contains("    7    +3.500s    0.060s  server4  haproxy  started  [5]\nService restored after 3.500s\n"));
  CHECK_THAT(done.out, !Contains("commit"));
}

TEST_CASE("status: a fail-over of the last day is told in one sentence", "[cli][events]") {
  FakeDaemon daemon = after_fail_over();
  const std::string sentence =
      "server1 was fenced after 3.395s (unreachable); hagroup started on server4 after 3.500s\n";
  CHECK_THAT(duet(daemon, "status").out, Contains("\nLast Failover:\n  * ") && Contains(sentence));
  daemon.events.items[6].text = "start failed: not configured";
  CHECK_THAT(duet(daemon, "status").out, Contains("server1 was fenced after 3.395s (unreachable)\n"));
  daemon.view.now_unix_ms = noon + 25 * 3600 * 1000LL;
  CHECK_THAT(duet(daemon, "status").out, !Contains("Last Failover"));
}

TEST_CASE("events: a fail-over that has not ended, and one that had nothing to start, are told so", "[cli][events]") {
  FakeDaemon daemon = after_fail_over();
  auto& items = daemon.events.items;
  SECTION("the last start failed") {
    items[6].text = "start failed: not configured";
    CHECK_THAT(duet(daemon, "events").out, Contains("Some resources have not started; see duet status\n"));
  }
  SECTION("nothing ran there") {
    items.erase(items.begin() + 5, items.begin() + 7);
    CHECK_THAT(duet(daemon, "events").out, Contains("No resource had to be started.\n"));
  }
  SECTION("the fencing is still due") {
    items.resize(3);
    CHECK_THAT(duet(daemon, "events").out, Contains("has not succeeded") && !Contains("No resource had"));
  }
  SECTION("none at all: the last events") {
    items.resize(1);
    const auto out = duet(daemon, "events").out;
    CHECK(line_count(out) == 1);
    CHECK_THAT(out, Contains("commit 7: x"));
  }
}

TEST_CASE("events: a start on the node that is fenced is not the end of the failover", "[cli][events]") {
  FakeDaemon daemon = after_fail_over();
  daemon.events.items[5].node = daemon.events.items[6].node = server1;
  CHECK_THAT(duet(daemon, "events").out,
             Contains("server1 was fenced after 3.395s (unreachable).\n") && !Contains("Service restored"));
}

TEST_CASE("events: options choose", "[cli][events]") {
  struct Row {
    const char* options;
    std::size_t count;
    const char* has;
  };
  const auto row = GENERATE(values<Row>({{"-n 2", 2, "commit 8"},
                                         {"--resource=hagroup", 2, "haproxy"},
                                         {"--resource vmfence", 1, "switched off"},
                                         {"--node=server4", 3, "commit 8"},
                                         {"--kind fencing", 3, "to be fenced"},
                                         {"--since 90s", 1, "commit 8"},
                                         {"--until 90s --kind configuration", 1, "commit 7"}}));
  CAPTURE(row.options);
  FakeDaemon daemon = after_fail_over();
  const auto done = duet(daemon, std::string{"events "} + row.options);
  CHECK(done.code == 0);
  CHECK(line_count(done.out) == row.count);
  CHECK_THAT(done.out, Contains(row.has));
}

TEST_CASE("events: JSON has the typed fields, which are empty if none were stored", "[cli][events]") {
  FakeDaemon daemon = after_fail_over();
  CHECK_THAT(duet(daemon, "events -n 1 --output-format=json").out, Contains(R"("action": "",)"));
  daemon.events.items = {
      {.number = 1,
       .kind = EventKind::resource,
       .node = server1,
       .subject = "VIP",
       .facts = EventFacts{EventAction::monitor, EventResult::failed, "gone", OpStatus::done, 7, 30s}}};
  const std::string json = duet(daemon, "events --output-format=json").out;
  for (const char* field : {R"("resource": "VIP")", R"("action": "monitor")", R"("result": "failed")",
                            R"("detail": "gone")", R"("exit_code": 7)", R"("interval_ms": 30000)"}) {
    CHECK_THAT(json, Contains(field));
  }
}

TEST_CASE("events: wrong options are refused with what is allowed", "[cli][events]") {
  FakeDaemon daemon = after_fail_over();
  CHECK(duet(daemon, "events --kind=nodes").code == 64);
  CHECK(duet(daemon, "events --since=soon").code == 64);
  CHECK(duet(daemon, "events -n 0").code == 64);
  CHECK(duet(daemon, "events --node=server9").code == 105);
  CHECK(duet(daemon, "events --resource=VIPP").code == 105);
}

TEST_CASE("events: -f tells each new one once, until the daemon goes", "[cli][events]") {
  FakeDaemon daemon = after_fail_over();
  const auto all = daemon.events.items;
  daemon.events.items.resize(7);
  int asked = 0;
  daemon.later = [&](ClusterView&) {
    ++asked;
    daemon.events.items = asked == 1 ? std::vector{all.back()} : std::vector<ClusterEvent>{};
    if (asked == 3) daemon.down = true;
  };
  const auto done = duet(daemon, "events -f -n 1");
  CHECK(done.code == 69);
  CHECK(line_count(done.out) == 2);
  CHECK_THAT(done.out, Contains("haproxy") && Contains("commit 8: y"));
}

TEST_CASE("moment: as people type it, and as events print it", "[cli][events]") {
  CHECK(to_moment("since", "90s", noon) == noon - 90'000);
  CHECK(to_moment("since", "2026-11-22T15:04:46.120+01:00", noon) == 1'795'356'286'120);
  CHECK(to_moment("since", "2026-11-22T14:04:46Z", noon) == 1'795'356'286'000);
  const auto day = to_moment("since", "2026-11-22", noon);
  REQUIRE(day);
  CHECK(to_moment("since", "2026-11-22 15:04", noon) == *day + (15 * 60 + 4) * 60'000);
  CHECK(to_moment("since", "00:01", *day + 5000) == *day + 60'000);
  for (const char* bad : {"", "yesterday", "25:00", "2026-13-01", "15:04:46 or so"}) {
    CAPTURE(bad);
    CHECK_FALSE(to_moment("since", bad, noon));
  }
}

TEST_CASE("status: one object is told with what happened to it last", "[cli][events]") {
  FakeDaemon daemon = after_fail_over();
  const auto vip = duet(daemon, "status VIP");
  CHECK_THAT(vip.out, Contains("Started server1") && Contains("Last events:\n") && Contains("started  [5]"));
  CHECK_THAT(vip.out, !Contains("haproxy"));
  const auto node = duet(daemon, "status server1");
  CHECK_THAT(node.out, Contains("Node server1: online") && Contains("switched off"));
  CHECK(duet(daemon, "status nothing").code == 105);
}

TEST_CASE("status: a node that was fenced since does not call an older failover the last", "[cli][events]") {
  FakeDaemon daemon = after_fail_over();
  FenceEvent& fencing = daemon.view.state.fencing.emplace_back();
  fencing.target = daemon.view.self;
  fencing.by = fencing.target == server1 ? server4 : server1;
  fencing.outcome = FenceOutcome::succeeded;
  fencing.unix_ms = noon - 60'000;
  CHECK_THAT(duet(daemon, "status").out, Contains("was fenced after"));
  fencing.unix_ms = noon + 60'000;
  CHECK_THAT(duet(daemon, "status").out, Contains("was fenced by") && !Contains("was fenced after"));
  CHECK_THAT(duet(daemon, "events").out, !Contains("Last failover"));
}

}  // namespace duet::cli::test
