// SPDX-License-Identifier: Apache-2.0
// Phases of a run, and the experiments of the liveness phase.
#include "tests/sim/scenario.hpp"

#include <algorithm>
#include <array>

#include "core/base/format.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/policy/leaving.hpp"
#include "core/policy/plan.hpp"
#include "tests/sim/account.hpp"
#include "tests/sim/requests.hpp"

namespace duet::sim {

namespace {
constexpr Duration converged_within = 30s;  // L3, and the longest operations
constexpr Duration healing_max = 300s;      // the time-outs of agents that hang
constexpr int choices_max = 5;              // between two branches: the one who is asked may be busy
Duration time_of_power_devices(const World& world) {
  return world.fence.action_time() * (world.plan.option("topology") >= 3 ? 2 : 1) + 200ms;
}

/// Returns how long the node's shutdown may take: its resources' stop timeouts plus 5 s (invariant L11).
Duration shutdown_bound(SimNode& node) {
  const ClusterView view = node.duetd()->core().view(node.clock(), {});
  return stopping_time(view.effective, view.state, node.id()) + 5s;
}

}  // namespace

Scenario::Scenario(World& world)
    : world_{world}, rng_{world.plan.seed, "scenario"}, further_{world.plan.seed, "experiments"} {
  const Plan& plan = world.plan;
  const Duration agent = plan.ms("agent_ms") * 2;
  bounds_.detect =
      plan.ms("token_ms") + plan.ms("consensus_ms") + plan.ms("detect_skew_ms") + plan.ms("vote_ms") + 100ms;
  bounds_.fence = time_of_power_devices(world);
  bounds_.start = agent * 12 + 500ms;  // up to six stops and six starts, strictly one after the other
  if (plan.option("clones") != 0) bounds_.start += agent * 4 + 2s;  // a demote, a promote, and their notifications
  if (plan.option("migration") != 0) bounds_.start += agent * 4;    // one more operation for each move
  if (plan.option("stateless") != 0) bounds_.start += agent * 6;    // three more resources
  bounds_.own = 1s;
}

bool Scenario::over() const {
  return world_.scheduler.stopped() || world_.scheduler.now() >= std::chrono::seconds{world_.plan.option("virtual_s")};
}

void Scenario::run() {
  set_up();
  world_.schedule_faults();
  run_for(60s + std::chrono::seconds{world_.plan.option("safety_s")} - world_.scheduler.now());
  if (const auto survivor = static_cast<std::uint32_t>(world_.plan.option("survivor")); survivor != 0)
    expect_resources("L1", {NodeId{survivor}});
  heal_and_converge();
  if (world_.plan.option("liveness") != 0) liveness();
}

void Scenario::run_until(Duration end) {
  set_up();
  world_.schedule_faults();
  run_for(end - world_.scheduler.now());
}

// ---- phases ---------------------------------------------------------------------------------------------------------

void Scenario::set_up() {
  announce("set-up");
  world_.node(0).power_on(rng_.between(1s, 5s));
  world_.node(1).power_on(rng_.between(1s, 5s));
  run_for(20s);
  if (world_.scheduler.stopped()) return;
  expect("L3", "joined", {{"nodes", "1,2"}});
  configure();
  run_for(60s - bounds_.start - world_.scheduler.now() + bounds_.start - 1s);
  expect_converged("L3");
}

void Scenario::configure() {
  const auto reply =
      world_.admin.ask(static_cast<int>(rng_.below(2)), initial_configuration(world_.plan), "edit", "", 10s);
  if (world_.scheduler.stopped()) return;
  expect("L8", reply && !reply->error ? "true" : "false", {{"why", "the first configuration is accepted"}});
}

/// Everything is repaired and cleaned up; then the cluster must be as good as new within L3.
void Scenario::heal_and_converge() {
  if (world_.scheduler.stopped()) return;
  announce("heal");
  heal_for_good();
  converge(true);
}

void Scenario::heal_for_good() {
  Duration latest = world_.scheduler.now() + healing_max;
  std::set<int> seen_stopping;
  do {  // an agent that began before may still do its work, or a node go down for a last time
    world_.heal();
    for (int i = 0; i < 2; ++i) {
      if (world_.node(i).stopping() && seen_stopping.insert(i).second)
        latest = std::max(latest, world_.scheduler.now() + shutdown_bound(world_.node(i)));
    }
    run_for(500ms);
    // Who was called off and was not goes down when he hears of it (S6), and that takes both.
    if (world_.fence.has_lied() && calm()) run_for(10s);
  } while (!calm() && !world_.scheduler.stopped() && world_.scheduler.now() < latest);
}

bool Scenario::calm() {
  // What somebody asked for before may still change the configuration, on trial even, behind the back of who tidies up.
  if (world_.fence.busy() || world_.sbd.busy() || world_.admin.is_waiting()) return false;
  for (int i = 0; i < 2; ++i) {
    SimNode& node = world_.node(i);
    if (!node.booted() || node.duetd() == nullptr || node.stopping() || !world_.corosync.running(i)) return false;
    if (!node.exec()->running() || !node.exec()->idle() || !node.exec()->fence_runs().empty()) return false;
  }
  // Each was called off and was not: that shows when corosync should long have given the other one up.
  const auto alone = [this](int i) { return world_.node(i).duetd()->core().state().solo; };
  if (world_.fence.has_lied() && alone(0) && alone(1)) return false;
  // Who has joined may still be fenced, by a try that waits since the device failed; when it comes is L5's affair.
  return !is_fencing();
}

bool Scenario::is_fencing() {
  for (int i = 0; i < 2; ++i) {
    SimNode& node = world_.node(i);
    if (node.duetd() == nullptr) continue;
    const ClusterView view = node.duetd()->core().view(node.clock(), WallTime{});
    // Right after a join the fencing for a failed stop has not begun yet.
    if (!view.fencing.empty() || !fence_demands({view.effective, view.state, view.quorate, {}}).empty()) return true;
  }
  return false;
}

bool Scenario::both_joined() {
  for (int i = 0; i < 2; ++i) {
    Driver* duetd = world_.node(i).duetd();
    if (duetd == nullptr || duetd->core().state().joined().size() != 2) return false;
  }
  return true;
}

/// Returns the moment from which L3 counts: not the time in which people have to choose.
Duration Scenario::await_join() {
  Duration since = world_.scheduler.now();
  int choices = 0;
  while (!both_joined() && !world_.scheduler.stopped() && world_.scheduler.now() < since + converged_within) {
    if (choices < choices_max && end_fork()) {
      ++choices;
      since = world_.scheduler.now();
    }
    run_for(100ms);
  }
  return since;
}

void Scenario::converge(bool clean) {
  Duration since = await_join();
  if (is_fencing()) {  // for a stop that failed while the other node was away
    heal_for_good();
    since = await_join();
  }
  if (world_.scheduler.stopped()) return;
  expect("L3", "joined", {{"nodes", "1,2"}});
  const auto fenced_before = world_.fence.switched_off();
  bool maintenance_ended = false;
  if (clean) {
    maintenance_ended = manage_again();
    ask_anybody(action_request(CleanupResource{std::nullopt, std::nullopt, true, false}, "resource refresh"),
                "cleanup");
    since = world_.scheduler.now();
  }
  run_for(since + converged_within + bounds_.start - world_.scheduler.now());
  if (maintenance_ended &&
      world_.fence.switched_off() != fenced_before) {  // for a stop that failed before a maintenance
    heal_for_good();
    return converge(true);  // S23
  }
  expect_converged("L3");
  const Duration delay = checked_delay();
  bounds_.delay = delay + 1s;  // W after asking for the power state, which may take 1 s
  // Told 3 s after the last tick, a node must fear that the other one's delay is ending: it comes last (S5).
  if (world_.plan.ms("detect_skew_ms") + 1s + 100ms > 3s) bounds_.delay += 3 * delay;
  // Earlier than L13 wants it, but within two turns of duet-admind's timer.
  expect("L13", "one_key");
  expect("L13", world_.keys.at_rest() ? "true" : "false", {{"why", "no change of files is left half done"}});
}

/// Only people can choose (L14). True: somebody was asked to.
bool Scenario::end_fork() {
  const auto& faults = world_.plan.faults;
  const bool word =
      std::any_of(faults.begin(), faults.end(), [](const Fault& fault) { return fault.words.starts_with("confirm"); });
  // Where nobody was wrong there is no fork: it is not tidied up, so that L3 finds it.
  if (world_.plan.option("forks") == 0 && !word && !world_.fence.has_lied()) return false;
  for (int i = 0; i < 2; ++i) {
    Driver* duetd = world_.node(i).duetd();
    if (duetd == nullptr || !duetd->core().state().fork) continue;
    expect_shown(i, "the fork", [](const ClusterView& view) {
      return view.state.fork && std::ranges::count(view.warnings, *view.state.fork, &Finding::text) > 0;
    });
    world_.admin.adopt(i, further_);
    run_for(1s);
    return true;
  }
  return false;
}

/// L14: whatever blocks is told by the status of this node, within a second.
void Scenario::expect_shown(int node, const std::string& what, const std::function<bool(const ClusterView&)>& shown) {
  const auto is_shown = [&] {
    SimNode& one = world_.node(node);
    return one.duetd() == nullptr || shown(one.duetd()->core().view(one.clock(), WallTime{}));
  };
  if (!is_shown()) run_for(1s);
  expect("L14", is_shown() ? "true" : "false", {{"why", what + " is shown"}});
}

/// True: something was left alone up to now.
bool Scenario::manage_again() {
  // What was said in an emergency becomes a commit right after the join, and is to be taken back, too.
  const auto has_overrides = [this](int i) {
    SimNode& node = world_.node(i);
    return node.duetd() != nullptr && !node.duetd()->core().view(node.clock(), WallTime{}).overrides.empty();
  };
  for (int i = 0; i < 100 && (has_overrides(0) || has_overrides(1)); ++i) run_for(100ms);
  const ClusterConfig* present = config();
  if (present == nullptr) return false;
  if (newest()->unconfirmed) ask_anybody(verdict_request(Verdict::keep), "edit");
  present = config();
  if (present == nullptr) return false;
  const ClusterConfig before = *present;
  for (const AdminRequest& request : managed_again(before)) ask_anybody(request, "edit");
  return leaves_something_alone(before);
}

/// Some operation of it is configured with this on-fail.
bool Scenario::has_rule(const std::string& action, std::initializer_list<OnFail> rules) {
  const ClusterConfig* present = config();
  if (present == nullptr) return false;
  for (const Primitive& primitive : present->primitives) {
    for (const Operation& operation : primitive.operations) {
      const bool one = operation.on_fail && std::find(rules.begin(), rules.end(), *operation.on_fail) != rules.end();
      if (one && operation.action == action) return true;
    }
  }
  return false;
}

void Scenario::liveness() {
  using Experiment = void (Scenario::*)();
  static constexpr std::array<Experiment, 11> experiments{
      &Scenario::node_dies,      &Scenario::link_is_cut,   &Scenario::stop_fails,    &Scenario::device_returns_late,
      &Scenario::duetd_dies,     &Scenario::execd_dies,    &Scenario::handle_breaks, &Scenario::both_lose_power,
      &Scenario::leaves_cleanly, &Scenario::resource_dies, &Scenario::short_freeze};
  if (world_.fence.slow_off() > Duration{0}) device_is_measured();
  while (!over()) {
    Experiment experiment = nullptr;
    if (further_.chance(1, 6)) {
      further_.chance(1, 2) ? change_on_trial() : disk_is_full();
    } else {
      experiment = experiments[rng_.below(experiments.size())];
      (this->*experiment)();
    }
    if (world_.scheduler.stopped()) return;
    heal_for_good();
    // What a rule has put aside (block, stop, standby) stays so until somebody cleans up, and so does the ban of a
    // resource that had a node fenced (S23).
    converge(world_.plan.option("on_fail") != 0 || experiment == &Scenario::stop_fails);
  }
  if (Rng rng{world_.plan.seed, "unwritable"}; rng.chance(1, 2)) survivor_cannot_store(rng);
  if (further_.chance(1, 3)) plug_is_stale();  // last, because the distrust of the device outlasts a repair
}

// ---- expectations ---------------------------------------------------------------------------------------------------

/// A first level that has called a running node off is tried last.
bool Scenario::fences_through_sbd() {
  if (world_.plan.option("sbd") == 0) return false;
  return std::ranges::any_of(std::array{0, 1}, [&](int index) {
    SimNode& node = world_.node(index);
    const auto refutes = [](const Finding& one) { return one.code == Code::fence_device_refuted; };
    return node.duetd() != nullptr &&
           std::ranges::any_of(node.duetd()->core().view(node.clock(), {}).warnings, refutes);
  });
}

Duration Scenario::checked_delay() {
  Duration delay = 5s;
  if (!both_joined()) return delay;
  const Duration of_first = world_.node(0).duetd()->core().fencing_delay();
  const Duration of_second = world_.node(1).duetd()->core().fencing_delay();
  // The agent's time includes its own start and end.
  const Duration reason = std::chrono::ceil<std::chrono::seconds>(2 * world_.fence.slowest_level()) + 1s;
  const Duration longest = std::clamp<Duration>(reason, delay, 30s);
  const bool is_right = of_first == of_second && of_first >= delay && of_first <= longest;
  expect("S5", is_right ? "true" : "false",
         {{"why", formatted("the fencing delays of {} and {} s are equal, and from 5 to {} s", of_first / 1s,
                            of_second / 1s, longest / 1s)}});
  return of_first;
}

void Scenario::announce(const std::string& experiment) {
  if (world_.scheduler.stopped()) return;
  const bool through_sbd = fences_through_sbd();
  bounds_.fence = through_sbd ? SimSbd::fencing_time + 200ms : time_of_power_devices(world_);
  bounds_.repeat = through_sbd ? bounds_.fence : 0s;
  world_.record(TraceEvent{TraceKind::fault, 0, {}, 0, {{"fault", "phase"}, {"target", experiment}}});
}

void Scenario::expect(const std::string& rule, const std::string& what, TraceText more) {
  if (world_.scheduler.stopped()) return;
  more["rule"] = rule;
  more["what"] = what;
  world_.record(TraceEvent{TraceKind::expect, 0, {}, 0, std::move(more)});
}

void Scenario::expect_resources(const std::string& rule, const std::set<NodeId>& up) {
  const ClusterConfig* present = config();
  if (present == nullptr || world_.scheduler.stopped()) return;
  if (world_.recorder.tells_story()) tell_plan();
  // After a slow fencing a stateless service asks for its address, which a node without a carrier cannot do.
  const bool is_unplugged = up == std::set{world_.node(0).id()} && world_.node(0).lacks_carrier();
  const std::set<ObjectId> stateless = is_unplugged ? stateless_primitives(*present) : std::set<ObjectId>{};
  const std::set<ObjectId> waiting = related_primitives(*present, {stateless.begin(), stateless.end()});
  for (const Expected& each : expectations(*present, up)) {
    if (waiting.contains(each.resource)) continue;
    std::string nodes;
    for (const NodeId node : each.nodes) nodes += formatted("{}{}", nodes.empty() ? "" : ",", node.get());
    if (each.kind == Expected::Kind::running) {
      expect(rule, "running",
             {{"resource", each.resource}, {"nodes", nodes}, {"instances", formatted("{}", each.instances)}});
    }
    if (each.kind == Expected::Kind::stopped) expect(rule, "stopped", {{"resource", each.resource}});
  }
}

void Scenario::tell_plan() {
  for (int i = 0; i < 2; ++i) {
    Driver* duetd = world_.node(i).duetd();
    if (duetd == nullptr) continue;
    const ::duet::Plan plan = make_plan({duetd->core().committed().config, duetd->core().state(), true, {}});
    const auto tell = [&](const std::string& line) {
      world_.recorder.log(world_.scheduler.now(), world_.node(i).id().get(), line);
    };
    for (const auto& [id, placed] : plan.placement) {
      tell(formatted("plan: {} on {}: {}", id, placed.node ? formatted("n{}", placed.node->get()) : "no node",
                     placed.why.text));
      for (const auto& [node, verdict] : placed.verdicts) {
        for (const Why& why : verdict.why) tell(formatted("plan:   {} not on n{}: {}", id, node.get(), why.text));
      }
    }
    for (const PlannedOp& op : plan.operations) {
      tell(formatted("plan: {} {} on n{}{}", to_string(op.action), op.resource, op.node.get(),
                     op.ready ? "" : " waits"));
      for (const Why& why : op.waits_for) tell("plan:   " + why.text);
    }
  }
}

void Scenario::expect_converged(const std::string& rule) {
  expect(rule, "joined", {{"nodes", "1,2"}});
  expect(rule, "same_config", {{"nodes", "1,2"}});
  expect(rule, "idle");
  for (int i = 0; i < 2 && !world_.scheduler.stopped(); ++i) {
    if (Driver* duetd = world_.node(i).duetd(); duetd != nullptr) duetd->trace_use(true);
  }
  expect_resources(rule, {NodeId{1}, NodeId{2}});
  trace_accounts(world_);
}

void Scenario::expect_quiet(const std::string& rule, Duration since) {
  expect(rule, "quiet", {{"since_ns", formatted("{}", since.count())}});
}

int Scenario::busy_node() {
  for (int i = 0; i < 2; ++i) {
    const SimExec* exec = world_.node(i).exec();
    for (int r = 1; exec != nullptr && r <= 6; ++r) {
      if (exec->is_up(formatted("r{}", r))) return i;
    }
  }
  return 0;
}

const ConfigEntry* Scenario::newest() {
  const ConfigEntry* newest = nullptr;
  for (int i = 0; i < 2; ++i) {
    Driver* duetd = world_.node(i).duetd();
    if (duetd == nullptr) continue;
    const ConfigEntry& entry = duetd->core().committed();
    if (newest == nullptr || newest->position < entry.position) newest = &entry;
  }
  return newest;
}

const ClusterConfig* Scenario::config() {
  const ConfigEntry* entry = newest();
  return entry == nullptr ? nullptr : &entry->config;
}

void Scenario::ask_anybody(const AdminRequest& request, const std::string& what) {
  for (int i = 0; i < 2 && !world_.scheduler.stopped(); ++i) {
    const int node = i;
    if (world_.node(node).duetd() == nullptr) continue;
    const auto reply = world_.admin.ask(node, request, what, "", 30s);
    if (reply && (!reply->error || reply->error->code == Errc::unchanged)) return;
  }
}

}  // namespace duet::sim
