// SPDX-License-Identifier: Apache-2.0
// Compares the plans of both planners, with all texts, on random configurations and states. policy_oracle [CASES]
#include <fmt/core.h>

#include <set>
#include <string>

#include "core/policy/plan.hpp"
#include "tests/unit/core/policy/oracle/plan.hpp"
#include "tests/unit/core/policy/random.hpp"

namespace {

using namespace duet;
using test::Random;
using Words = std::vector<std::string>;

std::set<Reason> reasons_seen;

std::string words(const std::vector<Why>& all) {
  std::string text;
  for (const Why& why : all) {
    reasons_seen.insert(why.reason);
    text += fmt::format(" ({}) {};", to_string(why.reason), why.text);
  }
  return text;
}

std::string whole_text(const Plan& plan) {
  std::string text;
  for (const auto& [id, place] : plan.placement) {
    text += fmt::format("{} on {}{}\n", id, place.node.value_or(NodeId{}).get(), words({place.why}));
    for (const auto& [node, verdict] : place.verdicts) {
      text += fmt::format("  {} {} {}{}", node.get(), verdict.allowed, verdict.score.text(), words(verdict.why));
      for (const std::string& fix : verdict.fix) text += " [" + fix + "]";
      text += "\n";
    }
  }
  for (const PlannedOp& op : plan.operations) {
    text += fmt::format("{} {} {} {}{} waits{}\n", to_string(op.action), op.resource, op.node.get(), op.ready,
                        words({op.why}), words(op.waits_for));
  }
  for (const FenceDemand& fence : plan.fences) {
    text += fmt::format("fence {} {} {} {}\n", fence.target.get(), to_string(fence.cause), fence.resource, fence.why);
  }
  for (const auto& [id, why] : plan.blocked) text += "blocked " + id + words({why}) + "\n";
  return text;
}

/// One in `rare` of the options and flags is unusual.
struct Generator {
  Random random;
  std::size_t rare = random.pick(std::vector<std::size_t>{4, 8, 16, 40});
  ClusterConfig config = {};
  ClusterState state = {};

  NodeId node() { return NodeId{1 + static_cast<std::uint32_t>(random.below(2))}; }
  bool odd(std::size_t factor = 1) { return random.chance(rare * factor); }
  void maybe(Attributes& to, const char* name, const Words& values, std::size_t factor = 1) {
    if (odd(factor)) to[name] = random.pick(values);
  }
  Score score() { return *Score::parse(random.pick(Words{"INFINITY", "-INFINITY", "INFINITY", "-150", "0", "50"})); }

  void add_primitive(const std::string& id) {
    Primitive& primitive = config.primitives.emplace_back(Primitive{id, {"ocf", "a", "b"}, {}, {}, {}});
    maybe(primitive.meta, "is-managed", {"false"});
    maybe(primitive.meta, "target-role", {"Stopped"}, 2);
    maybe(primitive.meta, "critical", {"false"});
    maybe(primitive.meta, "priority", {"1", "5"});
    maybe(primitive.meta, "resource-stickiness", {"100", "INFINITY"});
    maybe(primitive.meta, "migration-threshold", {"1", "3"});
    maybe(primitive.meta, "multiple-active", {"block", "block", "stop_only", "stop_unexpected"});
    const auto on_fail = odd() ? std::optional{static_cast<OnFail>(random.below(7))} : std::nullopt;
    primitive.operations.push_back({"monitor", 10s, {}, on_fail, true, {}, {}});
    ResourceState& resource = state.resources[id];
    const NodeId home = node();
    for (const Node& one : config.nodes) fill(resource.on[one.id], one.id == home);
    if (random.chance(2)) resource.last_node = home;
    if (odd(2)) resource.preferred = node();
    resource.fatal = odd(6);
    resource.unproven = odd(2);
  }

  void fill(ResourceOnNode& on, bool home) {
    on.activity = home && !random.chance(3) ? Activity::running : Activity::stopped;
    if (odd()) on.activity = static_cast<Activity>(random.below(4));
    on.probed = on.activity != Activity::unknown && !odd(2);
    if (on.activity != Activity::stopped || odd()) on.may_run = MayRun{};
    if (odd(2)) on.pending = PendingOp{{}, static_cast<Action>(random.below(3)), ""};
    on.needs_stop = odd(2);
    on.stop_failed = odd(6);
    on.hard_ban = odd(6);
    on.caused_fencing = odd(8);
    on.quick_failures = odd(4) ? 5 : 0;
    if (odd(8)) on.unavailable = OpOutcome{};
    if (!odd(2)) return;
    const auto action = static_cast<Action>(1 + random.below(3));
    const OpStatus status = random.chance(4) ? OpStatus::not_installed : OpStatus::done;
    on.failures.push_back(
        {action, action == Action::monitor ? 10s : 0s, random.chance(2) ? 1 : Score::infinite, {status, 1, "", 0, 0}});
  }

  void add_nodes() {
    for (const std::uint32_t id : {1U, 2U}) {
      Node& one = config.nodes.emplace_back(Node{NodeId{id}, fmt::format("n{}", id), {}});
      maybe(one.attributes, "standby", {"on"});
      maybe(one.attributes, "maintenance", {"on"}, 2);
      NodeState& known = state.nodes[one.id];
      known.membership = odd() ? static_cast<Membership>(random.below(2)) : Membership::joined;
      known.reported = known.membership == Membership::joined || random.chance(2);
      known.unclean = known.membership == Membership::absent && random.chance(2);
      known.leaving = odd(3);
      if (known.membership != Membership::joined && random.chance(3))
        known.evidence.emplace().kind = EvidenceKind::fenced;
    }
  }

  void add_constraints(const Words& own, const Words& earlier) {
    const auto id = [this] { return fmt::format("c{}", random.next()); };
    if (random.chance(3)) config.locations.push_back({id(), random.pick(own), node(), score()});
    for (std::size_t k = 0; k < 2 && !earlier.empty(); ++k) {
      if (random.chance(3)) config.colocations.push_back({id(), random.pick(own), random.pick(earlier), score()});
      if (!random.chance(3)) continue;
      OrderConstraint& order =
          config.orders.emplace_back(OrderConstraint{id(), random.pick(earlier), random.pick(own)});
      if (random.chance(2)) order.kind = static_cast<OrderKind>(random.below(3));
      if (random.chance(4)) order.first_action = OrderAction::stop;
      if (random.chance(4)) order.then_action = OrderAction::stop;
      order.symmetrical = !random.chance(4);
    }
  }

  void run() {
    add_nodes();
    Words earlier;
    for (std::size_t unit = 1 + random.below(5); unit > 0; --unit) {
      Words own;
      for (std::size_t m = 1 + random.below(3); m > 0; --m)
        add_primitive(own.emplace_back(fmt::format("R{}{}", unit, m)));
      if (own.size() > 1) {
        config.groups.push_back({fmt::format("G{}", unit), own, {}});
        own.insert(own.end(), 3, config.groups.back().id);
      }
      add_constraints(own, earlier);
      earlier.insert(earlier.end(), own.begin(), own.end());
    }
    if (!odd(3)) config.devices.push_back({"f", "fence_x", {{"pcmk_host_list", "n1 n2"}}, {}, {}});
    state.devices["f"].verified = true;
    maybe(config.properties, "stonith-enabled", {"false"}, 2);
    maybe(config.properties, "no-quorum-policy", {"stop", "ignore", "freeze"});
    maybe(config.properties, "maintenance-mode", {"true"}, 8);
    maybe(config.properties, "stop-all-resources", {"true"}, 8);
    maybe(config.properties, "symmetric-cluster", {"false"}, 8);
    if (odd(8)) state.fork = "forked";
    if (!odd(2)) return;
    ClusterConfig& next = state.prepared.emplace().entry.config = config;
    next.primitives.pop_back();
    maybe(next.properties, "maintenance-mode", {"true"});
  }
};

}  // namespace

int main(int argc, char** argv) {
  const std::uint64_t cases = argc > 1 ? std::stoull(argv[1]) : 100'000;
  for (std::uint64_t seed = 1; seed <= cases; ++seed) {
    Generator one{Random{seed}};
    one.run();
    const PolicyInput input{one.config, one.state, !one.odd(2), one.odd(8) ? "unsafe" : ""};
    const std::string before = whole_text(oracle::make_plan(input));
    const std::string after = whole_text(make_plan(input));
    if (before == after && oracle::causes_of_fencing(input, NodeId{1}) == causes_of_fencing(input, NodeId{1})) continue;
    fmt::print("case {} differs\n--- old\n{}--- new\n{}", seed, before, after);
    return 1;
  }
  fmt::print("{} cases agree; {} reasons occurred\n", cases, reasons_seen.size());
  return 0;
}
