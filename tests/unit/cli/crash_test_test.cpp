// SPDX-License-Identifier: Apache-2.0
// duet crash-test against a pair that is only played: what is asked of whom, when it is refused, and the verdict.
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "cli/commands/drills/drill.hpp"
#include "core/codec/ipc_codec.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/schema.hpp"

namespace duet::cli::test {

namespace {

using Catch::Contains;

/// server1 serves and is harmed, server4 watches, fences it and takes over.
struct Pair {
  Pair() {
    daemon.view = tutorial_view();
    daemon.view.self = server4;
    daemon.view.node_name = "server4";
    daemon.admind.answer = [this](const SetupRequestBody& request, const auto&) { return answer(request); };
    daemon.later = [this](ClusterView& view) {
      if (harmed && daemon.events.items.empty()) react(view);
    };
  }

  SetupResult answer(const SetupRequestBody& request) {
    SetupResult result;
    if (const auto* cause = std::get_if<CauseFaultOn>(&request)) {
      result.error = refusal;
      harmed = harmed || (!cause->request.only_check && !refusal);
      if (harmed && answer_lost) result.error = Error{Errc::unknown_result, "server1: time-out", "", ""};
    } else if (const auto* ask = std::get_if<AskDuetdOn>(&request)) {
      const auto question = decode_ipc_request(as_bytes(ask->request.question));
      IpcReplyBody body = daemon.view;
      if (harmed && daemon.events.items.empty()) react(daemon.view);
      if (const auto* news = std::get_if<GetEvents>(&question->body)) {
        body = events_after(ask->node == "server1" ? events_of_target : daemon.events, news->newer_than);
      }
      const Bytes reply = encode(IpcReply{question->number, std::move(body)});
      result.answer = {reply.begin(), reply.end()};
    }
    return result;
  }

  void tell(EventKind kind, NodeId node, const char* subject, const char* text, std::int64_t after_ms) {
    daemon.events.items.push_back({.number = daemon.events.items.size() + 1,
                                   .unix_ms = daemon.view.now_unix_ms + 200 + after_ms,
                                   .kind = kind,
                                   .node = node,
                                   .subject = subject,
                                   .text = text});
  }

  void react(ClusterView& view) {
    tell(EventKind::node, server1, "", "lost", 3000);
    tell(EventKind::fencing, server1, "vmfence", "fenced: verified off", 3100);
    FenceEvent fenced;
    fenced.id = "f1";
    fenced.target = server1;
    fenced.outcome = FenceOutcome::succeeded;
    if (fences) view.state.fencing = {fenced};
    for (const char* id : {"VIP", "haproxy"}) {
      stop_everywhere(view, id);
      run_on(view, id, server4);
    }
    tell(EventKind::resource, server4, "VIP", "started", 3150);
    tell(EventKind::resource, server4, "haproxy", "started", 3200);
    tell(EventKind::resource, server4, "hagroup", "moved", 3250);  // its check has passed
    const OutageRecord outage{.author = server4,
                              .service = "hagroup",
                              .from = "server1",
                              .down_ms = view.now_unix_ms + 200,
                              .lasted_ms = 3250,
                              .state = OutageRecord::State::served};
    daemon.events.items.back().facts = EventFacts{.action = EventAction::move, .outage = outage};
    tell(EventKind::node, server1, "", "joined", 9000);
  }

  /// What was asked of the node that is to be harmed.
  [[nodiscard]] std::vector<CauseFaultOn> orders() const {
    std::vector<CauseFaultOn> all;
    for (const SetupRequestBody& request : daemon.admind.requests) {
      if (const auto* order = std::get_if<CauseFaultOn>(&request)) all.push_back(*order);
    }
    return all;
  }

  FakeDaemon daemon;
  EventsReply events_of_target;
  std::optional<Error> refusal;
  bool answer_lost = false;  ///< that of the order; what is only asked is answered
  bool harmed = false;
  bool fences = true;
};

}  // namespace

TEST_CASE("crash-test: it is a planned job, and harms nothing beside another", "[cli][drill][jobs]") {
  Pair pair;
  FakeAdmind& admind = pair.daemon.admind;
  admind.other_job = Error{Errc::busy, "the reboot of server4 is in progress"};
  CHECK(duet(pair.daemon, "crash-test server1 --method=sysrq --yes").code == 75);
  CHECK_FALSE(pair.harmed);
  admind.other_job.reset();
  CHECK(duet(pair.daemon, "crash-test server1 --method=sysrq --yes").code == 0);
  CHECK(admind.jobs.back().verb == ControlJob::Verb::end);
  CHECK(admind.jobs.back().job.title == "crash test of server1 (sysrq)");
  CHECK_FALSE(admind.jobs.back().job.error);
}

TEST_CASE("crash-test: a certificate that expires neither refuses nor fails it", "[cli][drill]") {
  Pair pair;
  pair.daemon.view.warnings = {{.code = Code::certificate_expiring, .text = "a certificate expires"}};
  CHECK(duet(pair.daemon, "crash-test server1 --method=sysrq --yes").code == 0);
  CHECK(pair.harmed);
}

TEST_CASE("crash-test: asks the node, harms it, tells each step and the verdict", "[cli][drill]") {
  Pair pair;
  const auto done = duet(pair.daemon, "crash-test server1 --method=sysrq --sync --yes");
  INFO(done.err);
  CHECK(done.code == 0);
  const std::vector<CauseFaultOn> orders = pair.orders();
  REQUIRE(orders.size() == 2);
  for (const CauseFaultOn& order : orders) {
    CHECK(order.node == "server1");
    CHECK(order.request.fault == DrillFault::panic);
    CHECK(order.request.sync);
    CHECK(order.request.boot == tutorial_view().state.nodes[server1].incarnation.boot);
  }
  CHECK(orders[0].request.only_check);
  CHECK_FALSE(orders[1].request.only_check);
  CHECK_THAT(done.err, Contains("server1 runs VIP, haproxy.") && Contains("server4 should fence it and take over"));
  CHECK_THAT(done.out, Contains("    3.150 s  server4: VIP started\n    3.200 s  server4: haproxy started\n"));
  CHECK_THAT(done.out, Contains("PASS  service back after 3.250 s; fenced: server1; never active on both nodes (") &&
                           Contains(" samples); both nodes online after "));
}

TEST_CASE("crash-test: the safe delay allows for the slowest recorded power-off", "[cli][drill]") {
  const auto power_off = [](NodeId target, std::uint64_t number, std::int64_t took_ms) {
    return ClusterEvent{.number = number,
                        .took_ms = took_ms,
                        .kind = EventKind::fencing,
                        .node = target,
                        .subject = "vmfence",
                        .text = "powered off",
                        .facts = EventFacts{EventAction::power_off, EventResult::ok}};
  };
  Pair pair;
  std::vector<ClusterEvent>& events = pair.daemon.events.items;
  pair.daemon.later = [&](ClusterView& view) {
    if (!pair.harmed || !view.state.fencing.empty()) return;
    pair.react(view);
    events.push_back(power_off(server1, events.size() + 1, 900));
  };
  const std::string command = "crash-test server1 --method=freeze --yes";
  SECTION("in this test") {
    CHECK_THAT(duet(pair.daemon, command).out,
               Contains("up to 0.9 s to power server1 off; shortest safe priority-fencing-delay: 2s\n"));
  }
  SECTION("earlier, by the observer") {
    events = {power_off(server1, 1, 3200)};
    pair.daemon.view.effective.properties["priority-fencing-delay"] = "5s";
    CHECK_THAT(duet(pair.daemon, command).out,
               Contains("up to 3.2 s to power server1 off (this test's power-off took 0.9 s)") &&
                   Contains("priority-fencing-delay: 7s, which is more"));
  }
  SECTION("earlier, by the target") {
    pair.events_of_target.items = {power_off(server4, 1, 3200)};
    CHECK_THAT(duet(pair.daemon, command + " --output-format=json").out,
               Contains(R"("power_off_ms": 900)") && Contains(R"("shortest_safe_delay_ms": 7000)"));
  }
}

TEST_CASE("crash-test: nothing is harmed unless everything speaks for it", "[cli][drill]") {
  Pair pair;
  const auto refused = [&](const std::string& line, const std::string& why) {
    const auto done = duet(pair.daemon, "crash-test " + line);
    CHECK(done.code == 107);
    CHECK_THAT(done.err, Contains(why));
    CHECK_FALSE(pair.harmed);
  };
  refused("server1 --method=poweroff", "add --yes");
  refused("server4 --method=poweroff --yes", "server4 is this node");
  pair.refusal = Error{Errc::refused, "this machine is a container", "", ""};
  refused("server1 --method=sysrq --yes", "this machine is a container");
  pair.refusal.reset();
  pair.daemon.view.state.nodes[server1].membership = Membership::absent;
  refused("server1 --method=poweroff --yes", "cannot run a crash test while the cluster is unhealthy");
}

TEST_CASE("crash-test: the node that stays must be able to take over", "[cli][drill]") {
  Pair pair;
  ClusterView& view = pair.daemon.view;
  const auto refused = [&](const std::string& why) {
    const auto done = duet(pair.daemon, "crash-test server1 --method=poweroff --yes");
    CHECK(done.code == 107);
    CHECK_THAT(done.err, Contains(why));
    CHECK(pair.orders().empty());
  };
  const ClusterView well = view;
  view.devices[1].known = false;  // that server1 can fence is no help
  refused("fence device vmfence: checked 12s ago: server1; not yet: server4");
  view.devices.erase(view.devices.begin() + 1);  // without any report, the health has no objection
  refused("server4 has not yet verified that it can fence server1");
  view = well;
  view.effective.primitives[1].meta["is-managed"] = "false";
  refused("haproxy is unmanaged: it is neither restarted nor moved");
}

TEST_CASE("crash-test: what goes wrong while somebody thinks about it counts, too", "[cli][drill]") {
  Pair pair;
  pair.daemon.later = [](ClusterView& view) { view.state.nodes[server1].membership = Membership::absent; };
  const auto done = duet(pair.daemon, "crash-test server1 --method=poweroff --yes");
  CHECK(done.code == 107);
  CHECK_FALSE(pair.harmed);
}

TEST_CASE("crash-test: doctor is asked before anything is harmed", "[cli][drill]") {
  Pair pair;
  pair.daemon.admind.answer = [&](const SetupRequestBody& request, const auto& progress) {
    SetupResult result = pair.answer(request);
    if (std::holds_alternative<DescribeNodes>(request)) result.error = Error{Errc::timeout, "server1", "is silent", ""};
    static_cast<void>(progress);
    return result;
  };
  const auto done = duet(pair.daemon, "crash-test server1 --method=poweroff --yes");
  CHECK(done.code == 107);
  CHECK_THAT(done.err, Contains("cannot run a crash test while 'duet doctor' reports errors\n") &&
                           Contains("server1 firewall ERROR"));
  CHECK_FALSE(pair.harmed);
}

TEST_CASE("crash-test: an answer that is lost with the node is no refusal", "[cli][drill]") {
  Pair pair;
  pair.answer_lost = true;
  const auto done = duet(pair.daemon, "crash-test server1 --method=sysrq --yes");
  CHECK(done.code == 0);
  CHECK_THAT(done.err, Contains("server1 did not answer"));
  CHECK_THAT(done.out, Contains("PASS  service back after 3.250 s"));
}

TEST_CASE("crash-test: a picture shows what was away, and for how long", "[cli][drill]") {
  const auto event = [](std::int64_t ms, EventKind kind, const char* subject, const char* text) {
    return ClusterEvent{.unix_ms = 1000 + ms, .kind = kind, .subject = subject, .text = text};
  };
  DrillReport report;
  report.target = "server1";
  report.began_ms = 1000;
  report.stopped = {"VIP"};
  report.whole_ms = 20'000;
  report.events = {event(4000, EventKind::resource, "VIP", "started"), event(15'000, EventKind::node, "", "joined"),
                   event(16'000, EventKind::resource, "web", "stopped"),
                   event(16'010, EventKind::resource, "web", "started")};
  CHECK(drill_picture(report) ==
        "  server1  ...............................#########  down 15.000 s\n"
        "  VIP      .........###############################  down 4.000 s\n"
        "  web      ################################.#######  down 0.010 s\n");
}

TEST_CASE("crash-test: --dry-run only asks, what is missing or does not fit is a mistake", "[cli][drill]") {
  Pair pair;
  CHECK(duet(pair.daemon, "crash-test server1 --method=freeze --dry-run").code == 107);
  const auto shown = duet(pair.daemon, "crash-test server1 --method=freeze --dry-run --yes");
  CHECK(shown.code == 0);
  CHECK_THAT(shown.out, Contains("Nothing was changed"));
  for (const char* line : {"server1", "--method=sysrq", "server1 --method=axe", "server1 --method=resource",
                           "server1 --method=sysrq --resource=VIP", "server1 --method=network --sync",
                           "server1 --method=sysrq --repeat=0"}) {
    CHECK(duet(pair.daemon, std::string{"crash-test --yes "} + line).code == 64);
  }
  CHECK_FALSE(pair.harmed);
}

TEST_CASE("crash-test: a machine that is in no cluster watches through the node that is not harmed", "[cli][drill]") {
  Pair pair;
  pair.daemon.down = true;
  const auto done = duet(pair.daemon, "crash-test server1 --method=network --yes");
  INFO(done.err);
  CHECK(done.code == 0);
  CHECK(setup_of<AskDuetdOn>(pair.daemon, 0).node == "server1");
  CHECK(setup_of<AskDuetdOn>(pair.daemon, 1).node == "server4");
  CHECK_THAT(done.out, Contains("PASS"));
}

TEST_CASE("crash-test: the report is kept, and listed", "[cli][drill]") {
  std::string folder = std::filesystem::temp_directory_path() / "duet-drills-XXXXXX";
  REQUIRE(::mkdtemp(folder.data()) != nullptr);
  Pair pair;
  const Call call{.state_directory = folder};
  const auto done = duet(pair.daemon, "crash-test server1 --method=poweroff --yes --output-format=json", call);
  CHECK(against_schema(done.out).empty());
  const auto text = duet(pair.daemon, "crash-test --list", call).out;
  CHECK_THAT(text, Contains("server1 poweroff  PASS  service back after 3.250 s"));
  CHECK(duet(pair.daemon, "crash-test --list --output-format=json", call).out == done.out);
  const auto odd = {"{",
                    "[]",
                    "7",
                    R"({"schema":1})",
                    R"({"schema":"duet.drills/1","drills":3})",
                    R"({"schema":"duet.drills/1","drills":[7,{"began":1,"served":true}]})"};
  int number = 0;
  for (const char* const content : odd) {
    std::ofstream{folder + "/drills/" + std::to_string(number++) + ".json"} << content;
  }
  CHECK_THAT(duet(pair.daemon, "crash-test --list", call).out, Contains("server1 poweroff  PASS"));
  std::filesystem::remove_all(folder);
}

TEST_CASE("crash-test: who may not read the earlier drills is told so, and sees the methods", "[cli][drill]") {
  std::string folder = std::filesystem::temp_directory_path() / "duet-drills-XXXXXX";
  REQUIRE(::mkdtemp(folder.data()) != nullptr);
  Pair pair;
  const Call call{.state_directory = folder};
  CHECK(duet(pair.daemon, "crash-test --list", call).code == 0);  // there are none
  std::filesystem::create_directory(folder + "/drills");
  const bool is_root = ::geteuid() == 0;
  if (is_root) REQUIRE(::seteuid(65534) == 0);  // as /var/lib/duet is for everybody but duet and root
  if (!is_root) std::filesystem::permissions(folder, std::filesystem::perms::none);
  const auto text = duet(pair.daemon, "crash-test --list", call);
  const auto json = duet(pair.daemon, "crash-test --list --output-format=json", call);
  if (is_root) REQUIRE(::seteuid(0) == 0);
  if (!is_root) std::filesystem::permissions(folder, std::filesystem::perms::owner_all);
  std::filesystem::remove_all(folder);
  CHECK(text.code == 77);
  CHECK_THAT(text.out, Contains("sysrq"));
  for (const auto& said : {text, json}) {
    CHECK_THAT(said.err, Contains("only root can read the reports of earlier crash tests"));
    CHECK_THAT(said.err, Contains("Permission denied"));
    CHECK_THAT(said.err, Contains("sudo duet crash-test --list"));
  }
  CHECK(json.code == 77);
  CHECK(against_schema(json.out).empty());
}

TEST_CASE("crash-test: a fault that is not answered as it should be is a FAIL", "[cli][drill]") {
  Pair pair;
  pair.fences = false;
  const auto done = duet(pair.daemon, "crash-test server1 --method=sysrq --yes");
  CHECK(done.code == 1);
  CHECK_THAT(done.out, Contains("FAIL  server1 was not fenced\n"));
}

TEST_CASE("crash-test: a node that reboots before its fencing is confirmed fails with advice", "[cli][drill]") {
  const bool cancelled = GENERATE(false, true);
  const bool rebooted = GENERATE(false, true);
  std::vector<ClusterEvent> events;
  const auto tell = [&](EventAction action, EventResult result) {
    ClusterEvent& event = events.emplace_back();
    event.node = server1;
    event.facts = EventFacts{action, result};
  };
  if (cancelled) tell(EventAction::fence, EventResult::cancelled);
  if (rebooted) tell(EventAction::boot, EventResult::ok);
  const ClusterView view = tutorial_view();
  DrillWatch watch{*find_drill_method("freeze"), view, server1, ""};
  watch.see(view, events);
  const std::vector<std::string> complaints = watch.end({}, {}).complaints;
  REQUIRE(complaints.size() > 1);
  CHECK(complaints[0] == "server1 was not fenced");
  CHECK(complaints[1].starts_with("server1 rebooted before the fence device had confirmed") == (cancelled && rebooted));
}

TEST_CASE("drill: what only duetd is to notice may interrupt nothing and fence nobody", "[cli][drill]") {
  ClusterView view = tutorial_view();
  const auto complaints = [&](const std::vector<ClusterEvent>& events, const ProbeFinding& probe) {
    DrillWatch watch{*find_drill_method("duetd"), view, server1, ""};
    watch.begins(view.now_unix_ms);
    watch.see(view, events);
    return watch.end("http://vip/", probe).complaints;
  };
  const ClusterEvent joined{.kind = EventKind::node, .node = server1, .text = "joined"};
  const ClusterEvent stopped{.kind = EventKind::resource, .node = server1, .subject = "VIP", .text = "stopped"};
  const ClusterEvent started{.kind = EventKind::resource, .node = server1, .subject = "VIP", .text = "started"};
  CHECK(complaints({joined}, {100, 40, 10}).empty());
  CHECK(complaints({}, {100, 40, 10}).size() == 1);                          // nothing happened at all
  CHECK(complaints({joined, stopped, started}, {100, 40, 10}).size() == 1);  // an interruption
  CHECK(complaints({joined, stopped}, {100, 40, 10}).size() == 3);           // that lasts
  CHECK(complaints({joined}, {100, 4000, 10}).size() == 1);                  // seen by clients only
  CHECK(complaints({joined}, {100, 4000, 4000}).size() == 1);
}

TEST_CASE("crash-test: only the stop of a running copy interrupts, and only a move needs stickiness", "[cli][drill]") {
  Pair pair;
  DrillWatch watch{*find_drill_method("sysrq"), pair.daemon.view, server1, {}};
  pair.react(pair.daemon.view);
  pair.tell(EventKind::resource, server1, "haproxy", "stopped", 9100);
  const NodeId restarted_on = GENERATE(NodeId{}, NodeId{server1}, NodeId{server4});
  if (restarted_on != NodeId{}) {
    pair.tell(EventKind::resource, server4, "haproxy", "stopped", 9200);
    pair.tell(EventKind::resource, restarted_on, "haproxy", "started", 9300);
  }
  watch.see(pair.daemon.view, pair.daemon.events.items);
  const std::vector<std::string> complaints = watch.end({}, {}).complaints;
  REQUIRE(complaints.size() == (restarted_on == NodeId{} ? 0U : 1U));
  for (const std::string& text : complaints) CHECK(text.ends_with("stickiness") == (restarted_on == server1));
}

}  // namespace duet::cli::test
