// SPDX-License-Identifier: Apache-2.0
// The experiments of the liveness phase: one thing goes wrong in a cluster that is well, with the bound of its rule.

#include <algorithm>

#include "core/base/format.hpp"
#include "core/policy/plan.hpp"
#include "tests/sim/request_parts.hpp"
#include "tests/sim/requests.hpp"
#include "tests/sim/scenario.hpp"

namespace duet::sim {

namespace {
constexpr Duration start_of_daemons = 2s;  // after the kernel
}  // namespace

void Scenario::node_dies() {
  announce("L1: a node dies");
  const int victim = rng_.chance(3, 4) ? busy_node() : static_cast<int>(rng_.below(2));
  const Duration since = world_.scheduler.now();
  world_.keep_dead(victim);
  world_.node(victim).power_off("experiment");
  run_for(bounds_.take_over());
  expect_resources("L1", {world_.node(1 - victim).id()});
  run_for(60s);
  expect("L2", "fenced_at_most", {{"count", "1"}, {"since_ns", formatted("{}", since.count())}});
}

void Scenario::link_is_cut() {
  if (world_.plan.option("stonith") == 0) return;  // S18: both sides go on, and nothing is promised
  announce("L1: the link is cut");
  const Duration since = world_.scheduler.now();
  const bool one_way = rng_.chance(1, 3);
  world_.corosync.set_path(0, false);
  if (!one_way) world_.corosync.set_path(1, false);
  run_for(bounds_.take_over());
  std::set<NodeId> up;
  for (int i = 0; i < 2; ++i) {
    if (world_.node(i).duetd() != nullptr && world_.node(i).duetd()->core().state().solo)
      up.insert(world_.node(i).id());
  }
  expect("L1", up.size() == 1 ? "true" : "false", {{"why", "one side of the cut has fenced and goes on alone"}});
  expect_resources("L1", up);
  run_for(rng_.chance(1, 2) ? 200s : 20s);  // the loser boots, hears nobody, and must keep still (R3)
  for (int i = 0; i < 2; ++i) {
    Driver* duetd = world_.node(i).duetd();
    if (duetd == nullptr || up.contains(world_.node(i).id()) || up.size() != 1) continue;
    expect_shown(i, "that there is no quorum before the other node was seen", [](const ClusterView& view) {
      return !view.quorate && (view.waiting_for_all || !view.corosync_connected);
    });
  }
  expect("L2", "fenced_at_most", {{"count", "1"}, {"since_ns", formatted("{}", since.count())}});
}

/// From here on a split must leave one node. A pair that cannot learn of its slow device gets a quick one.
void Scenario::device_is_measured() {
  if (world_.scheduler.stopped()) return;
  if (world_.plan.option("stonith") == 0 || world_.plan.option("inexact_off") == 2 || fences_through_sbd()) {
    return world_.fence.make_quick();
  }
  announce("S5: a fencing shows how slow the device is");
  const int asked = static_cast<int>(further_.below(2));
  const auto request = command_request(asked == 0 ? "fence n2" : "fence n1");
  static_cast<void>(world_.admin.ask(asked, request->request, request->what, request->target, 120s));
  heal_for_good();
  converge(true);
  if (world_.scheduler.stopped()) return;
  const Duration took = world_.fence.slow_off() * (world_.plan.option("topology") == 4 ? 2 : 1);
  expect("S5", checked_delay() >= 2 * took ? "true" : "false", {{"why", "the fencing delay covers the device"}});
}

void Scenario::plug_is_stale() {
  if (world_.plan.option("stonith") == 0 || world_.scheduler.stopped()) return;
  announce("S7: a plug is stale, and the link is cut");
  const int moved = static_cast<int>(further_.below(2));
  const Duration since = world_.scheduler.now();
  world_.fence.make_plug_stale(moved);
  run_for(65s);  // one monitor interval
  expect_quiet("L6", since);
  expect_shown(1 - moved, "the stale plug", [](const ClusterView& view) {
    return std::ranges::any_of(view.devices, [](const DeviceHealth& one) { return one.known && !one.healthy; });
  });
  for (const int node : {0, 1}) world_.corosync.set_path(node, false);
  run_for(bounds_.take_over());
  // Otherwise the other node may win through sbd, or be the only one with quorum.
  if (world_.plan.option("sbd") == 0 && world_.plan.option("vote_ms") == 0) {
    expect_resources("L1", {world_.node(moved).id()});
  }
  run_for(60s);
  expect("L1", world_.fence.has_switched_stale_plug() ? "false" : "true", {{"why", "a stale plug gets no order"}});
}

int Scenario::leave_with_failing_stops() {
  SimNode& node = world_.node(busy_node());
  AgentFault fault;
  fault.kind = AgentFault::Kind::fails;
  fault.action = Action::stop;
  fault.until = world_.scheduler.now() + 120s;
  node.agent_faults.push_back(fault);
  ask_anybody(edit_request({SetNodeAttributes{{node.id()}, {{"standby", "on"}}}}, "node standby"), "edit");
  return node.index();
}

void Scenario::end_standby(int node) {
  const NodeId id = world_.node(node).id();
  ask_anybody(edit_request({SetNodeAttributes{{id}, {{"standby", ""}}}}, "node unstandby"), "edit");
}

void Scenario::stop_fails() {
  if (world_.plan.option("stonith") == 0) return stop_fails_without_fencing();
  if (has_rule("stop", {OnFail::block})) return;  // whether somebody is fenced depends on whose stop comes first
  announce("L4: a stop fails");
  const Duration since = world_.scheduler.now();
  const int victim = leave_with_failing_stops();
  run_for(bounds_.delay + bounds_.fence + bounds_.repeat + bounds_.start + bounds_.own);
  world_.node(victim).agent_faults.clear();
  expect_resources("L4", {world_.node(1 - victim).id()});
  expect("L2", "fenced_at_most", {{"count", "1"}, {"since_ns", formatted("{}", since.count())}});
  run_for(10s);
  end_standby(victim);
}

void Scenario::stop_fails_without_fencing() {
  if (config() == nullptr || cluster_options(*config()).stonith_enabled) return;  // somebody has switched it on
  announce("L14: a stop fails, and nobody may fence");
  const Duration since = world_.scheduler.now();
  const int victim = leave_with_failing_stops();
  run_for(bounds_.start + bounds_.own);
  expect_shown(1 - victim, "that what could not be stopped is blocked", [&](const ClusterView& view) {
    const ::duet::Plan plan = make_plan({view.effective, view.state, view.quorate, {}});
    return std::ranges::all_of(view.effective.primitives, [&](const Primitive& one) {
      const ResourceOnNode* there = view.state.find(one.id, world_.node(victim).id());
      return there == nullptr || !there->stop_failed || plan.blocked.contains(one.id);
    });
  });
  expect("L2", "fenced_at_most", {{"count", "0"}, {"since_ns", formatted("{}", since.count())}});
  world_.node(victim).agent_faults.clear();
  ask_anybody(action_request(CleanupResource{}, "resource cleanup"), "cleanup");
  end_standby(victim);
}

void Scenario::device_returns_late() {
  announce("L5: the fence devices fail for a while");
  const int victim = busy_node();
  Duration retry = 60s;
  for (const char* device : {"d1", "d2"}) {
    const bool is_silent = !rng_.chance(1, 2);
    world_.fence.set_fault(device, is_silent ? DeviceFault::host_down : DeviceFault::fails);
    // One delay for the peer to rejoin, and a round of two slots.
    if (auto* survivor = world_.node(1 - victim).duetd(); is_silent && survivor != nullptr)
      retry = std::max(retry, 3 * survivor->core().fencing_delay());
  }
  const Duration since = world_.scheduler.now();
  world_.keep_dead(victim);
  world_.node(victim).power_off("experiment");
  // No fencing begins before corosync has reported the loss and a quorum device has voted.
  run_for(std::max<Duration>(rng_.between(10s, 200s), bounds_.detect));
  if (world_.plan.option("stonith") != 0) {
    expect_shown(1 - victim, "a fencing that does not succeed",
                 [](const ClusterView& view) { return !view.fencing.empty() || view.effective.primitives.empty(); });
  }
  expect("S1a", "fenced_at_most", {{"count", "0"}, {"since_ns", formatted("{}", since.count())}});
  world_.fence.repair();
  wait_for_fence_agents(1 - victim);
  if (world_.plan.option("sbd") != 0) run_for(SimSbd::fencing_time);  // F of the second level
  run_for(retry + bounds_.fence + bounds_.start + bounds_.own);
  expect_resources("L5", {world_.node(1 - victim).id()});
}

/// Those that run now got no answer from a device that has been repaired since: L5 counts from their end.
void Scenario::wait_for_fence_agents(int node) {
  if (world_.node(node).exec() == nullptr) return;
  const std::set<std::uint64_t> running = world_.node(node).exec()->fence_runs();
  const auto runs = [&](std::uint64_t run) { return world_.node(node).exec()->fence_runs().contains(run); };
  while (!world_.scheduler.stopped() && world_.node(node).exec() != nullptr &&
         std::any_of(running.begin(), running.end(), runs)) {
    run_for(100ms);
  }
}

void Scenario::duetd_dies() {
  announce("L6: duetd is killed");
  const Duration since = world_.scheduler.now();
  world_.node(static_cast<int>(rng_.below(2))).kill_duetd(rng_.between(200ms, 2s));
  run_for(10s);
  expect("L6", "joined", {{"nodes", "1,2"}});
  expect_quiet("L6", since);
}

void Scenario::execd_dies() {
  announce("L6: execd is killed");
  const Duration since = world_.scheduler.now();
  SimNode& node = world_.node(static_cast<int>(rng_.below(2)));
  node.exec()->set_running(false);
  run_for(rng_.between(100ms, 2s));
  node.exec()->set_running(true);
  run_for(since + 10s - world_.scheduler.now());
  expect("L6", "joined", {{"nodes", "1,2"}});
  expect_quiet("L6", since);
}

void Scenario::handle_breaks() {
  announce("L7: the corosync handle breaks");
  const Duration since = world_.scheduler.now();
  world_.corosync.break_handle(static_cast<int>(rng_.below(2)));
  run_for(30s);
  expect("L7", "joined", {{"nodes", "1,2"}});
  expect_quiet("L7", since);
}

void Scenario::both_lose_power() {
  announce("L3: both nodes lose power");
  for (int i = 0; i < 2; ++i) world_.node(i).power_off("experiment");
  run_for(rng_.between(1s, 10s));
  for (int i = 0; i < 2; ++i) world_.power_up(i, world_.plan.ms("boot_ms") + rng_.between(0ms, 5s));
  run_for(world_.plan.ms("boot_ms") + 5s + start_of_daemons);
  converge(false);
}

void Scenario::leaves_cleanly() {
  announce("L11: duetd is stopped cleanly");
  const int leaver = busy_node();
  const Duration since = world_.scheduler.now();
  world_.node(leaver).stop_duetd();
  run_for(bounds_.start + bounds_.own + 5s);
  expect("L11", world_.node(leaver).duetd() == nullptr ? "true" : "false", {{"why", "the daemon has ended"}});
  expect_resources("L11", {world_.node(1 - leaver).id()});
  expect("L2", "fenced_at_most", {{"count", "0"}, {"since_ns", formatted("{}", since.count())}});
  world_.node(leaver).start_duetd();
}

bool Scenario::restarts_failures() {
  // At its migration-threshold it may be allowed nowhere.
  const auto limited = [](const Primitive& one) { return one.meta.contains("migration-threshold"); };
  const ClusterConfig* present = config();
  const bool ruled = world_.plan.option("on_fail") != 0;  // what follows is the rule's affair
  return !ruled && present != nullptr && std::ranges::none_of(present->primitives, limited);
}

void Scenario::resource_dies() {
  announce("L12: a resource dies");
  const Duration since = world_.scheduler.now();
  const bool told = world_.plan.option("hints") != 0;
  if (!told) {
    run_for(2s);  // until every monitor has its first result
    describe_resources_anew();
  }
  world_.node(busy_node()).exec()->kill_resource();
  run_for((told ? 0s : longest_monitor()) + bounds_.start + bounds_.own + 1s);
  if (restarts_failures()) expect_resources("L12", {NodeId{1}, NodeId{2}});
  const bool fences = has_rule("monitor", {OnFail::fence}) || has_rule("start", {OnFail::fence});
  expect("L2", "fenced_at_most", {{"count", fences ? "1" : "0"}, {"since_ns", formatted("{}", since.count())}});
  ask_anybody(action_request(CleanupResource{}, "resource cleanup"), "cleanup");
}

/// No reason to restart anything, nor for a monitor to lose its time (M20).
void Scenario::describe_resources_anew() {
  if (config() == nullptr || config()->primitives.empty()) return;
  const std::string text = formatted("text {}", ++harmless_);
  std::vector<ConfigEdit> edits;
  for (const Primitive& one : config()->primitives) edits.emplace_back(meta_update(one.id, "description", text));
  ask_anybody(edit_request(std::move(edits), "resource meta"), "edit");
}

Duration Scenario::longest_monitor() {
  Duration longest{0};
  const ClusterConfig* present = config();
  if (present == nullptr) return longest;
  for (const Primitive& primitive : present->primitives) {
    for (const Operation& operation : primitive.operations) longest = std::max(longest, operation.interval);
  }
  return longest;
}

AdminRequest Scenario::harmless_change() {
  const std::string value = formatted("{}s", 100 + ++harmless_);
  return edit_request({SetAttributes{AttributeScope::properties, {{"stonith-timeout", value}}}}, "property set");
}

void Scenario::change_on_trial() {
  announce("S21: a change on trial is taken back");
  const ClusterConfig* present = config();
  if (present == nullptr) return;
  const Attributes before = present->properties;
  AdminRequest request = harmless_change();
  request.confirm_within = 10s;
  ask_anybody(request, "edit");
  run_for(15s);
  present = config();
  const bool same = present != nullptr && present->properties == before;
  expect("S21", same ? "true" : "false", {{"why", "nobody has confirmed the change, and it is taken back"}});
}

void Scenario::disk_is_full() {
  announce("L10: the disk of a node is full for a while");
  SimNode& node = world_.node(static_cast<int>(further_.below(2)));
  const Duration end = world_.scheduler.now() + 20s;
  node.disk_full_until = end;
  const auto refused = world_.admin.ask(node.index(), harmless_change(), "edit", "", 15s);
  expect("L10", refused && refused->error ? "true" : "false", {{"why", "a change that cannot be stored is refused"}});
  run_for(end - world_.scheduler.now());
  bool accepted = false;
  while (!accepted && !world_.scheduler.stopped() && world_.scheduler.now() < end + 10s) {
    const auto reply = world_.admin.ask(node.index(), harmless_change(), "edit", "", 5s);
    accepted = reply && !reply->error;
    run_for(200ms);
  }
  expect("L10", accepted ? "true" : "false", {{"why", "changes are accepted again when there is space"}});
}

/// The disk fails before the fencing or after it. In half of the runs the victim dies while it stores a change.
void Scenario::survivor_cannot_store(Rng& rng) {
  if (world_.plan.option("stonith") == 0 || world_.scheduler.stopped()) return;
  announce("L12: the survivor cannot store, and the other node returns");
  const int victim = static_cast<int>(rng.below(2));
  SimNode& survivor = world_.node(1 - victim);
  const auto break_disk = [&] { survivor.disk_broken_until = world_.scheduler.now() + 1h; };
  if (rng.chance(3, 4)) break_disk();
  if (rng.chance(1, 2)) {
    world_.admin.send(victim, harmless_change(), "edit", "");
    run_for(rng.between(0ms, world_.plan.ms("disk_ms") * 2));
  }
  world_.keep_dead(victim);
  world_.node(victim).power_off("experiment");
  run_for(bounds_.take_over());
  expect_resources("L1", {survivor.id()});
  break_disk();
  const Duration since = world_.scheduler.now();
  world_.power_up(victim, world_.plan.ms("boot_ms"));
  run_for(world_.plan.ms("boot_ms") + rng.between(5s, 60s));
  if (restarts_failures()) {
    survivor.exec()->kill_resource();
    run_for(longest_monitor() + bounds_.start + bounds_.own + 1s);
    expect_resources("L12", {survivor.id()});
  }
  expect("L2", "fenced_at_most", {{"count", "0"}, {"since_ns", formatted("{}", since.count())}});
  heal_for_good();
  converge(true);
}

void Scenario::short_freeze() {
  announce("L6: a node freezes for less than the token time");
  const Duration since = world_.scheduler.now();
  SimNode& node = world_.node(static_cast<int>(rng_.below(2)));
  node.pause();
  run_for(rng_.between(1ms, world_.plan.ms("token_ms") - 200ms));
  node.resume();
  run_for(10s);
  expect_quiet("L6", since);
}

}  // namespace duet::sim
