// SPDX-License-Identifier: Apache-2.0
// duet events: the last incident as a whole, choice of events, following; `status ID` with its last events.
#include "cli/commands/diagnosis/moment.hpp"
#include "core/codec/ipc_codec.hpp"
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

OutageRecord takeover(const ObjectId& service, std::int64_t lasted_ms, OutageRecord::State state) {
  const NodeLoss loss{"server1", CauseKind::lost, "unreachable", NodeLoss::End::fenced, 3300, 3395};
  return {noon - 3300, {MoveCause::fencing, "server1 was lost"},
          loss,        server4,
          service,     "server1",
          "server4",   "",
          {},          noon - 3300,
          lasted_ms,   false,
          state};
}

void add_record(FakeDaemon& daemon, const OutageRecord& outage) {
  const EventFacts facts{.action = EventAction::outage, .outage = outage};
  daemon.events.items.push_back({.number = daemon.events.items.size() + 1,
                                 .unix_ms = daemon.view.now_unix_ms,
                                 .kind = EventKind::resource,
                                 .subject = outage.service,
                                 .text = event_text(facts),
                                 .facts = facts});
}

/// The survivor, with the record of the fail-over.
FakeDaemon restored() {
  FakeDaemon daemon = after_fail_over();
  daemon.view.self = server4;
  daemon.view.node_name = "server4";
  add_record(daemon, takeover("hagroup", 3500, OutageRecord::State::served));
  return daemon;
}

std::size_t line_count(const std::string& text) {
  return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
}

}  // namespace

TEST_CASE("events: without options the last fail-over, counted from its beginning", "[cli][events]") {
  FakeDaemon daemon = restored();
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
  FakeDaemon daemon = restored();
  const std::string sentence =
      "server1 was fenced after 3.395s (unreachable); hagroup started on server4 after 3.500s\n";
  CHECK_THAT(duet(daemon, "status").out, Contains("\nLast Failover:\n  * ") && Contains(sentence));
  add_record(daemon, takeover("office", 4000, OutageRecord::State::served));
  CHECK_THAT(duet(daemon, "status").out, Contains("after 3.500s; office started on server4 after 4.000s\n"));
  for (const char* service : {"a", "b", "c"}) add_record(daemon, takeover(service, 3600, OutageRecord::State::served));
  CHECK_THAT(duet(daemon, "status").out, Contains("each of a, b, c, hagroup, office started on server4 within 4.000s"));
  daemon.view.now_unix_ms = noon + 25 * 3600 * 1000LL;
  CHECK_THAT(duet(daemon, "status").out, !Contains("Last Failover"));
}

TEST_CASE("events: a fail-over is restored only when every service is", "[cli][events]") {
  FakeDaemon daemon = restored();
  add_record(daemon, takeover("office", 3600, OutageRecord::State::down));
  SECTION("one is still down") {
    daemon.view.outages = {takeover("office", 9000, OutageRecord::State::down)};
    CHECK_THAT(duet(daemon, "events").out,
               Contains("Not restored: office has been down for 9.000s") && !Contains("Service restored"));
    CHECK_THAT(duet(daemon, "events --output-format=json").out, Contains(R"("served": false)"));
  }
  SECTION("it starts late") {
    daemon.view.outages = {takeover("office", 8000, OutageRecord::State::down)};  // the view is older than the events
    add_record(daemon, takeover("office", 9000, OutageRecord::State::served));
    CHECK_THAT(duet(daemon, "events").out, Contains("Service restored after 9.000s\n"));
  }
  SECTION("nobody has seen its end") {
    CHECK_THAT(duet(daemon, "events").out, Contains("Ended: no duetd has seen when"));
  }
}

TEST_CASE("events: a split that has healed is one incident, which names the node of its services", "[cli][events]") {
  FakeDaemon daemon = after_fail_over();
  daemon.view.self = GENERATE(server1, server4);
  OutageRecord served = takeover("hagroup", 18'000, OutageRecord::State::served);
  served.loss->end = NodeLoss::End::returned;
  served.to = served.from;
  OutageRecord mirror = served;
  mirror.service = {};
  mirror.author = server1;
  mirror.loss->node = "server4";
  mirror.cause.text = "server4 was lost";
  mirror.began_ms = mirror.down_ms = served.began_ms + 5;
  add_record(daemon, served);
  add_record(daemon, mirror);
  for (const char* line : {"events", "events --incidents", "status"}) {
    CHECK_THAT(duet(daemon, line).out, Contains("server1 was lost, and returned") &&
                                           Contains("out of contact for 18") && !Contains("server4 was lost"));
  }
}

TEST_CASE("events: a fail-over tells the whole outage of a service that was already down", "[cli][events]") {
  FakeDaemon daemon = after_fail_over();
  OutageRecord outage = takeover("hagroup", 7500, OutageRecord::State::served);
  outage.down_ms -= 4000;
  add_record(daemon, outage);
  CHECK_THAT(duet(daemon, "events").out, Contains("after 3.500s, and was away for 7.500s in all"));
}

TEST_CASE("events: a length is a lower bound if nobody has seen the beginning", "[cli][events]") {
  FakeDaemon daemon = after_fail_over();
  OutageRecord outage = takeover("hagroup", 550, OutageRecord::State::served);
  outage.began_unseen = true;
  add_record(daemon, outage);
  CHECK_THAT(duet(daemon, "events").out,
             Contains("server4 after at least 0.550s") && Contains("Service restored after at least 0.550s\n"));
}

TEST_CASE("events: a loss without a service, and no incident at all", "[cli][events]") {
  FakeDaemon daemon = after_fail_over();
  CHECK(line_count(duet(daemon, "events").out) == 8);
  CHECK_THAT(duet(daemon, "events --incidents").err, Contains("No such incident"));
  daemon.view.outages = {takeover("", 3395, OutageRecord::State::down)};
  CHECK_THAT(duet(daemon, "events").out, Contains("No resource had to be started.\n"));
  daemon.view.outages[0].loss->end = NodeLoss::End::pending;
  CHECK_THAT(duet(daemon, "events").out, Contains("This fencing has not succeeded"));
}

TEST_CASE("events: the newest incident comes first, and earlier ones can be listed", "[cli][events]") {
  FakeDaemon daemon = restored();
  const std::int64_t later = noon + 100'000;
  add_record(daemon, {later,
                      {MoveCause::failure, "it crashed"},
                      {},
                      server4,
                      "hagroup",
                      "server4",
                      "server4",
                      "",
                      {},
                      later,
                      250,
                      false,
                      OutageRecord::State::served});
  const std::string sentence = "hagroup served again on server4, away for 0.250s: it crashed";
  CHECK_THAT(duet(daemon, "events").out,
             Catch::StartsWith("Last incident") && Contains(sentence) && Contains("\nLast failover at "));
  CHECK_THAT(duet(daemon, "status").out, Contains(sentence + "\n\nLast Failover:"));
  const std::string list = duet(daemon, "events --incidents").out;
  CHECK(list.find("away for 0.250s") < list.find("hagroup moved from server1 to server4, away for 3.500s"));
  CHECK(line_count(list) == 6);
  for (const char* option : {"-n 1", "--since 60s", "--until 60s", "--node server1"})
    CHECK(line_count(duet(daemon, std::string{"events --incidents "} + option).out) == 3);
  CHECK(duet(daemon, "events --incidents -f").code == 64);
}

TEST_CASE("events: --incident prints one whole, with the steps of both nodes", "[cli][events]") {
  FakeDaemon daemon = after_fail_over();
  OutageRecord outage = takeover("hagroup", 3500, OutageRecord::State::served);
  outage.loss->failed_fencings = 6;
  outage.failed_starts = 1;
  outage.waited_ms = 2000;
  outage.unseen_ms = 3395;
  outage.services = 130;
  add_record(daemon, outage);
  std::optional<Error> refusal;
  daemon.admind.answer = [&](const SetupRequestBody&, const auto&) {
    std::vector<ClusterEvent> of_peer = fail_over();
    of_peer[5].text = "as the peer has it";
    const Bytes reply = encode(IpcReply{1, EventsReply{of_peer}});
    SetupResult result;
    result.error = refusal;
    result.answer = {reply.begin(), reply.end()};
    return result;
  };
  const std::string text = duet(daemon, GENERATE("events --incident=1", "events --incident=@1789999996")).out;
  for (const char* words : {"Cause:   fencing: server1 was lost\n", "and 129 more",
                            "Delayed by 6 failed fencings, 1 failed start, a wait of 2.000s for an administrator",
                            "For 3.395s of that time",
                            "as seen by server1, the node that was lost:", "as seen by server4:", "as the peer has it"})
    CHECK_THAT(text, Contains(words));
  CHECK_THAT(duet(daemon, "events --incident=1 --output-format=json").out, Contains("as the peer has it"));
  refusal = Error{Errc::timeout, "it does not answer", "", ""};
  CHECK_THAT(duet(daemon, "events --incident=1").out, Contains("No steps of server4: it does not answer"));
  for (const char* which : {"0", "2", "10s"})
    CHECK(duet(daemon, std::string{"events --incident="} + which).code == 105);
  for (const char* wrong : {"soon", "1 -n 3", "1 --incidents"})
    CHECK(duet(daemon, std::string{"events --incident="} + wrong).code == 64);
}

TEST_CASE("events: a takeover that was taken back is no move, and a withdrawn outage no incident", "[cli][events]") {
  FakeDaemon daemon = restored();
  OutageRecord last = takeover("hagroup", 9000, OutageRecord::State::served);
  last.sequence = 2;
  last.to = last.from;
  last.loss->end = NodeLoss::End::returned;
  add_record(daemon, last);
  CHECK_THAT(duet(daemon, "events --incidents").out, Contains("Contact restored after 9") && !Contains("away for"));
  CHECK_THAT(duet(daemon, "events --output-format=json").out, Contains(R"("moves": [])"));
  last.sequence = 3;
  last.is_withdrawn = true;
  add_record(daemon, last);
  CHECK(duet(daemon, "events --incidents").out.empty());
}

TEST_CASE("events: the moves that earlier releases have stored are incidents", "[cli][events]") {
  FakeDaemon daemon = after_fail_over();
  for (const auto& [service, away_ms] : {std::pair{"hagroup", 3500}, std::pair{"office", 3501}}) {
    const MoveRecord move{
        1, service, server4, "server1", "server4", {MoveCause::fencing, "server1 was fenced"}, noon + 200, away_ms};
    daemon.events.items.push_back({.number = daemon.events.items.size() + 1, .facts = EventFacts{.move = move}});
  }
  CHECK_THAT(duet(daemon, "events").out,
             Contains("server1 was fenced; hagroup started on server4 after 3.500s; office started on"));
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

TEST_CASE("events: the node that was fenced has the same account, at its time, without its own steps",
          "[cli][events]") {
  FakeDaemon daemon = restored();
  daemon.view.self = server1;
  daemon.view.node_name = "server1";
  CHECK_THAT(
      duet(daemon, "events").out,
      Contains("both nodes: duet events --incident=1\nService restored after 3.500s") && !Contains("switched off"));
  const std::string list = duet(daemon, "events -n 9").out;
  CHECK(list.find("moved from") < list.find("commit 8"));
}

}  // namespace duet::cli::test
