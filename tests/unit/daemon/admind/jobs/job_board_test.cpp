// SPDX-License-Identifier: Apache-2.0
// Planned jobs on two machines: all pairs of them, restarts, expiry, the floor, and the base of corosync.conf.
#include "daemon/admind/jobs/job_board.hpp"

#include <future>

#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "tests/catch.hpp"
#include "tests/unit/daemon/admind/pair_of_nodes.hpp"

namespace duet::test::jobs {

using Kind = PlannedJob::Kind;
using State = PlannedJob::State;

const std::string conf =
    "totem {\nversion: 2\ncluster_name: pair\n}\nnodelist {\n"
    "node {\nring0_addr: 192.0.2.1\nname: server1\nnodeid: 1\n}\n"
    "node {\nring0_addr: 192.0.2.4\nname: server4\nnodeid: 2\n}\n}\n";
const ChangeCorosync edit{conf + "# edited\n", to_hex(sha256(as_bytes(conf)))};
const ControlJob drill{ControlJob::Verb::begin, {Kind::crash_test, "crash test"}, 1min};

struct Cluster : PairOfNodes {
  Cluster() {
    for (TestNode* node : {&server1, &server4})
      node->machine.files = {{FileKind::corosync_conf, conf}, {FileKind::corosync_key, "key"}};
  }

  /// Returns the error, or "begun". A reboot and a crash test go on afterwards.
  std::string begin(TestNode& node, Kind kind) {
    const std::array<SetupRequestBody, 4> commands{ControlRebootOn{node.name, {RebootVerb::begin}},
                                                   RollOutFile{"a.cfg", "new", "server1", "server4"}, edit,
                                                   ControlJobOn{"", drill}};
    const SetupResult result = run_on(node, commands.at(static_cast<std::size_t>(kind)));
    return result.error ? result.error->what : "begun";
  }

  /// Calls `meanwhile` once, in the middle of a job of server1.
  void during(Kind kind, std::function<void()> meanwhile) {
    cut = [&](const std::string&, const NodeRequestBody& request) {
      if (meanwhile && node_traits(request).step_of) std::exchange(meanwhile, nullptr)();
      return std::nullopt;
    };
    CHECK(begin(server1, kind) == "begun");
    cut = nullptr;
    if (meanwhile) meanwhile();
  }
};

Kind any_kind() {
  return GENERATE(Kind::reboot, Kind::rollout, Kind::corosync_change, Kind::crash_test);
}

TEST_CASE("planned jobs: of any two, on either node, the second is refused by the name of the first", "[jobs]") {
  const std::array<std::string, 4> titles{"reboot of server4", "roll-out of a.cfg", "change of corosync.conf",
                                          "crash test"};
  const Kind first = any_kind();
  Cluster pair;
  pair.during(first, [&] {
    for (TestNode* node : {&pair.server1, &pair.server4}) {
      for (const Kind second : {Kind::reboot, Kind::rollout, Kind::corosync_change, Kind::crash_test}) {
        CAPTURE(node->name, second);
        CHECK(pair.begin(*node, second) == "the " + titles.at(static_cast<std::size_t>(first)) + " is in progress");
      }
    }
  });
}

TEST_CASE("planned jobs: none holds up a stop, a start, or the end of an interrupted roll-out", "[jobs]") {
  Cluster pair;
  pair.during(any_kind(), [&] {
    for (const ClusterVerb verb : {ClusterVerb::stop, ClusterVerb::start})
      CHECK_FALSE(pair.run_on(pair.server4, ControlNodes{verb, {"server1"}}).error);
    for (const FileStep step : {FileStep::drop, FileStep::keep, FileStep::restore})
      CHECK(pair.nodes_of(pair.server4)->ask("server1", ChangeFile{step, "1", "a.cfg"}, 1s));
  });
}

TEST_CASE("planned jobs: of two that begin at the same moment, one runs", "[jobs]") {
  Cluster pair;
  std::atomic<int> asking = 0;
  pair.cut = [&](const std::string&, const NodeRequestBody&) {
    for (++asking; asking < 2;) std::this_thread::yield();  // until each node has noted its own job
    return std::nullopt;
  };
  const auto begins = [&](TestNode& node) {
    return node.local->jobs().control(*pair.nodes_of(node), drill).has_value();
  };
  auto other = std::async(std::launch::async, begins, std::ref(pair.server4));
  const bool own = begins(pair.server1);
  CHECK(own != other.get());
}

TEST_CASE("planned jobs: a restart ends a job, and both nodes remember that", "[jobs]") {
  Cluster pair;
  REQUIRE(pair.begin(pair.server1, Kind::reboot) == "begun");
  pair.server4.restart();
  CHECK(pair.begin(pair.server4, Kind::corosync_change) == "the reboot of server4 is in progress");
  pair.server1.restart();
  CHECK(pair.begin(pair.server4, Kind::corosync_change) == "begun");
  for (TestNode* node : {&pair.server1, &pair.server4}) {
    node->restart();
    const RebootJob told = pair.run(ControlRebootOn{node->name, {RebootVerb::query}}).reboot.value();
    CHECK(told.error.value().what == "the reboot of server4 was interrupted");
    CHECK(node->local->jobs().newest(Kind::corosync_change).value().job.state == State::succeeded);
  }
}

TEST_CASE("planned jobs: a record expires, and duetd gets each outcome once it can", "[jobs]") {
  Cluster pair;
  const auto nodes = pair.nodes_of(pair.server1);
  Instant now;
  bool has_duetd = false;
  std::vector<State> told;
  const auto tell = [&](const JobList& list) -> Result<void> {
    if (!has_duetd) return fail(Errc::not_running, "duetd");
    for (const PlannedJob& job : list.jobs) told.push_back(job.state);
    return {};
  };
  admind::JobBoard board{*pair.server1.memory, {[&] { return now; }, tell}};
  const bool is_own = GENERATE(true, false);
  PlannedJob theirs{Kind::reboot, "reboot of server1", std::string(32, 'a')};
  CHECK((is_own ? board.control(*nodes, drill).has_value() : board.exchange({{theirs}}).jobs.empty()));
  now = now + (is_own ? drill.limit : PlannedJob::lease) - 1s;
  CHECK_FALSE(board.control(*nodes, {ControlJob::Verb::check}));
  now = now + 1s;
  CHECK(board.control(*nodes, {ControlJob::Verb::check}));
  board.keep_up(*nodes);
  CHECK(board.has_work());
  has_duetd = true;
  board.keep_up(*nodes);
  board.keep_up(*nodes);
  CHECK(told == std::vector{is_own ? State::interrupted : State::unheard});
  CHECK_FALSE(board.has_work());
  theirs.state = State::succeeded;
  static_cast<void>(board.exchange({{theirs}}));
  CHECK(told.back() == State::succeeded);
}

TEST_CASE("planned jobs: many of one kind do not displace the last of another", "[jobs]") {
  Cluster pair;
  REQUIRE(pair.begin(pair.server1, Kind::corosync_change) == "begun");
  for (int i = 0; i < 6; ++i) REQUIRE(pair.begin(pair.server1, Kind::rollout) == "begun");
  CHECK(pair.server1.memory->state().jobs.size() == 4);
  CHECK(pair.server4.memory->state().jobs.size() == 5);
}

TEST_CASE("planned jobs: only a roll-out begins while the other node cannot be reached", "[jobs]") {
  Cluster pair;
  pair.server4.reachable = false;
  const Kind kind = any_kind();
  const ControlJob request{ControlJob::Verb::begin, {kind, "job"}, 1min};
  CHECK(pair.server1.local->jobs().control(*pair.nodes_of(pair.server1), request).has_value() ==
        (kind == Kind::rollout));
}

TEST_CASE("planned jobs: none begins beside a node below the floor", "[jobs]") {
  Cluster pair;
  pair.server4.facts.emplace().version = "0.5.0";
  pair.cut = [](const std::string&, const NodeRequestBody& request) {
    return std::holds_alternative<JobList>(request) ? std::optional{Error{Errc::malformed, "unread"}} : std::nullopt;
  };
  CHECK(pair.begin(pair.server1, any_kind()) == "server4 runs duet 0.5.0");
  CHECK(pair.run(edit).error.value().fix == "on server4: upgrade to 0.6.0 first");
  CHECK(pair.server4.machine.files[FileKind::corosync_conf] == conf);
  pair.server4.facts->version = "0.6.0";
  CHECK(pair.begin(pair.server1, Kind::corosync_change) == "server4: unread");
  pair.cut = nullptr;
  CHECK(pair.begin(pair.server1, Kind::corosync_change) == "begun");
}

TEST_CASE("planned jobs: the steps of a job without a record are refused during a job", "[jobs]") {
  Cluster pair;
  REQUIRE(pair.begin(pair.server1, Kind::reboot) == "begun");
  for (const NodeRequestBody& step : std::vector<NodeRequestBody>{
           RebootMachine{RebootStep::leave, {}}, CauseFault{}, ChangeFile{FileStep::install_first, "1", "a.cfg"},
           StageChange{"1", {"server4"}, {{FileKind::corosync_conf, conf}}, {}}}) {
    const auto answer = pair.nodes_of(pair.server4)->ask("server1", step, 1s);
    CHECK((!answer && answer.error().code == Errc::busy));
  }
}

TEST_CASE("planned jobs: only a sync overwrites another corosync.conf on the other node", "[jobs]") {
  Cluster pair;
  std::string& theirs = pair.server4.machine.files[FileKind::corosync_conf] += "# theirs\n";
  CHECK_THAT(pair.begin(pair.server1, Kind::corosync_change), Catch::Contains("on server4 is not the file"));
  CHECK(theirs.ends_with("# theirs\n"));
  CHECK(pair.server1.machine.files[FileKind::corosync_conf] == conf);
  CHECK_FALSE(pair.server4.machine.has_staged());
  CHECK_FALSE(pair.run(ChangeCorosync{"", edit.based_on}).error);
  CHECK(pair.begin(pair.server1, Kind::corosync_change) == "begun");
  CHECK(theirs == edit.conf);
}

}  // namespace duet::test::jobs
