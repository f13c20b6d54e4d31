// SPDX-License-Identifier: Apache-2.0
// See newcomer.hpp.
#include "cli/commands/cluster/newcomer.hpp"

#include <algorithm>
#include <set>

#include "cli/commands/cluster/administer.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/doctor/doctor.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/options/maintenance.hpp"
#include "core/setup/replacement.hpp"

namespace duet::cli {

namespace {

struct ResourceUnits {
  std::set<std::string> all;
  std::set<std::string> managed;
};

ResourceUnits units_of_resources(const ClusterConfig& config, NodeId node) {
  const ClusterOptions options = cluster_options(config);
  ResourceUnits found;
  for (const Primitive& primitive : config.primitives) {
    std::vector<std::string> units = packaged_units(primitive.agent, primitive.parameters);
    if (std::string own = doctor::unit_of(primitive); !own.empty()) units.push_back(std::move(own));
    found.all.insert(units.begin(), units.end());
    if (!is_left_alone(config, options, primitive.id, node)) found.managed.insert(units.begin(), units.end());
  }
  return found;
}

/// Asks the new machine for its facts, including the state of `units`, pacemaker.service and duetd.service.
Outcome<NodeFacts> examine_newcomer(Shell& shell, const std::string& name, std::set<std::string> units) {
  constexpr std::size_t units_at_once = 256;  // the most that a request may name
  units.insert({"pacemaker.service", "duetd.service"});
  std::vector<UnitFact> known;
  while (true) {
    ExamineMachine wanted;
    while (!units.empty() && wanted.units.size() < units_at_once)
      wanted.units.push_back(units.extract(units.begin()).value());
    auto result = DUET_TRY(order(shell, DescribeNodes{{name}, wanted}));
    if (result.nodes.empty() || !result.nodes[0].facts || !result.nodes[0].facts->examined) {
      return failure({.what = name + " has not described itself", .fix = "install the same version of Duet on it"});
    }
    NodeFacts& facts = *result.nodes[0].facts;
    known.append_range(facts.examined->units);
    facts.examined->units = known;
    if (units.empty()) return std::move(facts);
  }
}

/// A socket or timer comes before its service, which it could start again.
std::vector<std::string> units_to_release(const NodeFacts& facts, const ResourceUnits& units) {
  std::vector<std::string> names;
  for (const UnitFact& unit : facts.examined->units) {
    if (!units.managed.contains(unit.name)) continue;
    names.append_range(unit.activators);
    if (unit.active || unit.enabled) names.push_back(unit.name);
  }
  return names;
}

Outcome<void> check_released(Shell& shell, const std::string& name, const NodeFacts& facts,
                             const ResourceUnits& units) {
  for (const UnitFact& unit : facts.examined->units) {
    if (!units.all.contains(unit.name) || (!unit.active && !unit.enabled)) continue;
    const std::string fix = formatted("on {}: systemctl disable --now {}", name, shell_word(unit.name));
    if (!units.managed.contains(unit.name)) {
      shell.warn(formatted("{} is left {} on {}: its resource is unmanaged or in maintenance", unit.name,
                           unit.active ? "running" : "enabled", name),
                 fix);
    } else if (unit.active) {
      return failure({.what = formatted("{} still runs on {}", unit.name, name),
                      .why = "the cluster would find a second copy, and restart the service",
                      .fix = fix + "; then run this command again"});
    } else {
      shell.warn(formatted("{} still starts at boot on {}", unit.name, name), "duet doctor services");
    }
  }
  return {};
}

}  // namespace

Outcome<void> prepare_newcomer(Shell& shell, const setup::CorosyncNode& node, const std::string& cluster) {
  const auto view = DUET_TRY(shell.view());
  const ResourceUnits units = units_of_resources(view->effective, NodeId{node.id});
  auto facts = examine_newcomer(shell, node.name, units.all);
  if (!facts) return std::unexpected(facts.error());
  if (auto fit = setup::check_newcomer(*facts, node, cluster); !fit) return failure(to_failure(fit.error()));
  const std::vector<std::string> released = units_to_release(*facts, units);
  if (facts->cluster_runs || !released.empty()) {
    if (facts->cluster_runs) shell.note(node.name + ": Stopping the one-node ring of corosync's package...\n");
    if (!released.empty()) shell.note(formatted("{}: Disabling and stopping {}...\n", node.name, join(released, ", ")));
    // order() is bypassed, because its line "Successfully destroyed cluster" would mislead here.
    const auto cleared = DUET_TRY(shell.setup(ControlNodes{ClusterVerb::destroy, {node.name}, false, released}));
    if (auto wrong = failure_of(cleared)) return failure(std::move(*wrong));
    facts = examine_newcomer(shell, node.name, units.all);
    if (!facts) return std::unexpected(facts.error());
  }
  return check_released(shell, node.name, *facts, units);
}

}  // namespace duet::cli
