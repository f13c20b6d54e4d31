// SPDX-License-Identifier: Apache-2.0
// S14 where the policy comes to rest, over small random cases that are dense with what seeds seldom bring together:
// groups in constraints, and members that people have taken out of its hands.

#include <algorithm>

#include "core/base/format.hpp"
#include "core/model/config/members.hpp"
#include "core/policy/forecast.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/policy/helpers.hpp"
#include "tests/unit/core/policy/random.hpp"

using namespace duet;
using namespace duet::test;

namespace {

using Words = std::vector<std::string>;

const Words servers{"server1", "server4"};

std::string random_resource(Random& random, const std::string& id) {
  const bool unmanaged = random.chance(5);
  std::string text = "primitive " + id + (unmanaged ? " is-managed=false" : "");
  if (random.chance(12)) text += " target-role=Stopped";
  if (random.chance(8)) text += " critical=false";
  text += " op monitor interval=10s on-fail=block\n";
  const std::string place = formatted("on {} {} ", id, random.pick(servers));
  if (!unmanaged && random.chance(10)) return text + place + "stopped fail=monitor:10s:1:7\n";
  if (random.chance(12)) return text + formatted("on {0} server1 running\non {0} server4 running\n", id);
  return random.chance(3) ? text : text + place + "running\n";
}

/// Constraints point from later units to earlier ones, so that they make no cycle.
std::string random_case(Random& random) {
  std::string text = random.chance(3) ? "defaults resource-stickiness=100\n" : "";
  std::vector<Words> units(2 + random.below(3));  // each with the names by which a constraint may mean it
  for (std::size_t u = 0; u < units.size(); ++u) {
    std::string members;
    for (std::size_t m = 1 + random.below(3); m > 0; --m) {
      units[u].push_back(formatted("R{}{}", u, units[u].size()));
      text += random_resource(random, units[u].back());
      members += " " + units[u].back();
    }
    if (units[u].size() > 1) {
      text += formatted("group G{}{}\n", u, members);
      units[u].insert(units[u].end(), 3, formatted("G{}", u));
    }
    if (random.chance(6)) text += formatted("location l{} {} server1 -INFINITY\n", u, random.pick(units[u]));
    if (random.chance(2)) {
      const std::string wish = random.pick(servers) + " " + random.pick(Words{"-150", "-50", "50"});
      text += formatted("location w{} {} {}\n", u, random.pick(units[u]), wish);
    }
    if (u == 0) continue;
    const std::string own = random.pick(units[u]);
    const std::string score = random.pick(Words{"INFINITY", "-INFINITY"});
    text += formatted("colocation c{} {} with {} {}\n", u, own, random.pick(units[random.below(u)]), score);
    if (random.chance(2)) text += formatted("order o{} {} then {}\n", u, random.pick(units[random.below(u)]), own);
    if (random.chance(2)) {
      text += formatted("order p{} {} then {} kind=Optional\n", u, random.pick(units[random.below(u)]), own);
    }
  }
  return random.chance(3) ? text + "node server4 " + random.pick(Words{"standby", "maintenance"}) + "=on\n" : text;
}

class Rest {
 public:
  explicit Rest(const PolicyCase& input) : config_{input.config} {
    Forecast result = forecast({config_, input.state, true, {}});
    REQUIRE(result.settled);
    state_ = std::move(result.end);
    plan_ = make_plan({config_, state_, true, {}});
  }

  /// The mandatory rules that are broken by two resources in the policy's hands.
  [[nodiscard]] Words broken() const {
    Words found;
    const auto note = [&](const ObjectId& rule, const ObjectId& follower, const ObjectId& leader, bool is_broken) {
      if (is_broken && is_ours(follower) && is_ours(leader)) found.push_back(rule + ": " + follower + ", " + leader);
    };
    for (const ColocationConstraint& rule : config_.colocations) {
      const bool together = rule.score.is_infinity();
      for (const ObjectId& follower : primitives_of(config_, rule.resource)) {
        for (const ObjectId& leader : primitives_of(config_, rule.with)) {
          note(rule.id, follower, leader, runs_where(follower, leader, !together));
        }
      }
    }
    for (const OrderConstraint& rule : config_.orders) {
      if (rule.kind != OrderKind::mandatory) continue;
      const ObjectId then = primitives_of(config_, rule.then).front();
      const ObjectId first = primitives_of(config_, rule.first).back();
      note(rule.id, then, first, runs(then) && !runs(first));
    }
    for (const Group& group : config_.groups) {
      for (std::size_t k = 1; k < group.members.size(); ++k) {
        note(group.id, group.members[k], group.members[k - 1],
             runs_where(group.members[k], group.members[k - 1], false));
      }
    }
    return found;
  }

  /// Resources with a step that nothing but an optional order keeps back: at rest that is for ever.
  [[nodiscard]] Words kept_back_by_optional_orders() const {
    ClusterConfig without = config_;
    std::erase_if(without.orders, [](const OrderConstraint& rule) { return rule.kind == OrderKind::optional; });
    Words found;
    for (const PlannedOp& op : make_plan({without, state_, true, {}}).operations) {
      if (op.ready) found.push_back(op.resource);
    }
    return found;
  }

 private:
  [[nodiscard]] bool runs_where(const ObjectId& id, const ObjectId& other, bool other_runs) const {
    return std::ranges::any_of(
        config_.nodes, [&](const Node& node) { return runs(id, node.id) && runs(other, node.id) == other_runs; });
  }
  [[nodiscard]] bool runs(const ObjectId& id) const {
    return std::ranges::any_of(config_.nodes, [&](const Node& node) { return runs(id, node.id); });
  }
  [[nodiscard]] bool runs(const ObjectId& id, NodeId node) const {
    return state_.find(id, node)->activity == Activity::running;
  }
  /// At rest an operation is planned only if it waits for people.
  [[nodiscard]] bool is_ours(const ObjectId& id) const {
    const auto left_alone = [&](const Node& node) { return node_options(node).maintenance && runs(id, node.id); };
    return resource_options(config_, *config_.primitive(id)).managed &&
           std::ranges::none_of(config_.nodes, left_alone) && !plan_.blocked.contains(id) &&
           std::ranges::find(plan_.operations, id, &PlannedOp::resource) == plan_.operations.end();
  }

  const ClusterConfig& config_;
  ClusterState state_;
  Plan plan_;
};

}  // namespace

TEST_CASE("rest: it comes, and no mandatory rule is broken by what is in the policy's hands", "[policy][S14]") {
  for (std::uint64_t seed = 1; seed <= 1000; ++seed) {
    Random random{seed};
    const std::string text = random_case(random);
    INFO("seed " << seed << "\n" << text);
    const PolicyCase input = Scene::parse(text);
    CHECK(plan_faults(input) == Words{});
    const Rest rest{input};
    CHECK(rest.broken() == Words{});
    CHECK(rest.kept_back_by_optional_orders() == Words{});
  }
}
