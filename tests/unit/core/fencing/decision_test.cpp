// SPDX-License-Identifier: Apache-2.0
// Whether the peer is fenced, as tables. Each row changes a healthy pair, or one whose peer is lost.
#include "core/fencing/decision.hpp"

#include <functional>

#include "tests/catch.hpp"

namespace duet {

namespace {

struct Situation {
  ClusterOptions options = cluster_options(ClusterConfig{});
  NodeState node;
  FenceDemand demand{NodeId{2}, BootId{"b"}, CauseKind::stop_failed, "R", "its stop failed"};
  FenceInputs in{Instant{1000s}, options, {NodeId{2}, "n2", node}, {}, {.favoured = true, .delay = 5s}};

  Situation() {
    node.membership = Membership::joined;
    node.incarnation.boot = BootId{"b"};
    node.in_ledger = in.target.has_had_a_boot = in.target.in_group = in.target.in_ring = true;
    in.self.fresh = in.self.in_charge = true;
    in.target.heard = in.self.heard_itself = in.now;
    in.self.quorate_since = Instant{1s};
  }
  void lose_daemon(Duration ago) {
    node.membership = Membership::absent;
    in.target.in_group = false;
    in.target.absent_since = in.now - ago;
  }
  void lose_machine(Duration ago = 0s) {
    lose_daemon(ago);
    node.unclean = in.target.loss_witnessed = true;
    in.target.in_ring = false;
  }
  void begin(CauseKind cause) { in.begun = FenceRequest{NodeId{2}, "n2", BootId{"b"}, cause, ""}; }
};

using Change = std::function<void(Situation&)>;

}  // namespace

TEST_CASE("fence decision: each cause, and what just falls short of it", "[fencing][S4]") {
  struct Row {
    const char* name;
    Change change;
    std::optional<CauseKind> cause;
  };
  using S = Situation;
  // clang-format off
  const auto row = GENERATE(values<Row>({
      {"healthy", [](S&) {}, {}},
      {"lost", [](S& s) { s.lose_machine(); }, CauseKind::lost},
      {"lost in maintenance", [](S& s) { s.lose_machine(); s.in.target.in_maintenance = true; }, CauseKind::lost},
      {"lost with evidence", [](S& s) { s.lose_machine(); s.node.evidence.emplace(); }, {}},
      {"lost and blocked", [](S& s) { s.lose_machine(); s.in.target.blocked = true; }, {}},
      {"machine back", [](S& s) { s.lose_machine(29s); s.in.target.in_ring = true; }, {}},
      {"machine back without duetd", [](S& s) { s.lose_machine(30s); s.in.target.in_ring = true; }, CauseKind::silent},
      {"duetd restarts", [](S& s) { s.lose_daemon(29s); }, {}},
      {"duetd stays away", [](S& s) { s.lose_daemon(30s); }, CauseKind::silent},
      {"duetd stopped in maintenance", [](S& s) { s.lose_daemon(1h); s.in.target.in_maintenance = true; }, {}},
      {"duetd could not have been heard", [](S& s) { s.lose_daemon(30s); s.in.self.heard_itself = s.in.now - 1s; }, {}},
      {"quiet member", [](S& s) { s.in.target.heard = s.in.now - 29s; }, {}},
      {"silent member", [](S& s) { s.in.target.heard = s.in.now - 30s; }, CauseKind::silent},
      {"silent after a stall", [](S& s) { s.in.target.heard = Instant{}; s.in.self.stalled_until = s.in.now; }, {}},
      {"no hello", [](S& s) { s.node.membership = {}; s.in.self.awaits_hellos = true; }, CauseKind::silent},
      {"never seen", [](S& s) { s.lose_machine(); s.in.target.loss_witnessed = false; }, CauseKind::startup},
      {"never seen, just quorate",
       [](S& s) { s.lose_machine(); s.in.target.loss_witnessed = false; s.in.self.quorate_since = s.in.now; }, {}},
      {"failed stop", [](S& s) { s.in.demand = &s.demand; }, CauseKind::stop_failed},
      {"failed stop, just met", [](S& s) { s.in.demand = &s.demand; s.in.self.group_changed_at = s.in.now; }, {}},
      {"reported off", [](S& s) { s.begin(CauseKind::notice); std::swap(s.in.begun, s.in.reported_off); },
       CauseKind::notice},
      {"ordered despite everything",
       [](S& s) { s.in.ordered = FenceAction::off; s.in.cancelled = true; s.in.self.in_charge = false; },
       CauseKind::administrator},
      {"an attempt outlasts its cause", [](S& s) { s.lose_daemon(0s); s.begin(CauseKind::stop_failed); },
       CauseKind::stop_failed},
      {"but not an order's", [](S& s) { s.lose_daemon(0s); s.begin(CauseKind::administrator); }, {}},
      {"nor the peer's return", [](S& s) { s.begin(CauseKind::lost); }, {}},
      {"nor its machine's", [](S& s) { s.lose_machine(1s); s.in.target.in_ring = true; s.begin(CauseKind::lost); },
       {}},
      {"a loss replaces a silence", [](S& s) { s.lose_machine(); s.begin(CauseKind::silent); }, CauseKind::lost},
  }));
  // clang-format on
  CAPTURE(row.name);
  Situation situation;
  row.change(situation);
  const FenceDecision decision = decide_fencing(situation.in);
  CHECK(decision.veto == FenceVeto::none);
  CHECK((decision.request ? std::optional{decision.request->cause} : std::nullopt) == row.cause);
}

TEST_CASE("fence decision: what forbids the fencing of a lost peer", "[fencing][S4][S5][S8][S12]") {
  struct Row {
    Change change;
    FenceVeto veto;
  };
  using S = Situation;
  // clang-format off
  const auto row = GENERATE(values<Row>({
      {[](S& s) { s.in.self.receives_snapshot = true; s.in.ordered = FenceAction::off; },
       FenceVeto::receiving_snapshot},
      {[](S& s) { s.in.self.records_evidence = true; }, FenceVeto::recording_evidence},
      {[](S& s) { s.in.target.new_boot_spoke = true; s.begin(CauseKind::lost); }, FenceVeto::peer_rebooted},
      {[](S& s) { s.in.cancelled = true; }, FenceVeto::cancelled},
      {[](S& s) { s.in.self.fresh = false; }, FenceVeto::not_fresh},
      {[](S& s) { s.in.self.fresh = false; s.begin(CauseKind::lost); }, FenceVeto::none},
      {[](S& s) { s.in.self.fresh = false; s.begin(CauseKind::lost); s.in.self.just_woke = true; },
       FenceVeto::not_fresh},
      {[](S& s) { s.in.self.starts_nothing = true; }, FenceVeto::starts_nothing},
      {[](S& s) { s.in.self.starts_nothing = true; s.begin(CauseKind::lost); }, FenceVeto::none},
      {[](S& s) { s.in.self.starts_nothing = true; s.begin(CauseKind::administrator); }, FenceVeto::starts_nothing},
      {[](S& s) { s.in.self.in_charge = false; }, FenceVeto::not_in_charge},
      {[](S& s) { s.in.self.stream_stalled = true; }, FenceVeto::none},
      {[](S& s) { s.in.self.stream_stalled = true; s.in.race.favoured = false; }, FenceVeto::stream_stalled},
      {[](S& s) { s.in.self.stream_stalled = true; s.lose_daemon(30s); s.node.unclean = false; },
       FenceVeto::stream_stalled},
  }));
  // clang-format on
  Situation situation;
  situation.lose_machine();
  row.change(situation);
  const FenceDecision decision = decide_fencing(situation.in);
  CHECK(decision.veto == row.veto);
  CHECK(decision.request.has_value() == (row.veto == FenceVeto::none));
}

}  // namespace duet
