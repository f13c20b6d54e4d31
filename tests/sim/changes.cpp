// SPDX-License-Identifier: Apache-2.0
// F52, the rest of what an administrator types: groups, constraints, bans, fence devices and levels, operations,
// properties, histories. Drawn from a stream of its own, so that plans and draws of the first kinds stay as they were.

#include <algorithm>

#include "core/base/format.hpp"
#include "core/model/config/members.hpp"
#include "tests/sim/request_parts.hpp"

namespace duet::sim {

namespace {

/// Primitives outside groups, groups and clones: what a constraint may name.
std::vector<ObjectId> units(const ClusterConfig& config) {
  std::vector<ObjectId> all;
  for (const Group& group : config.groups) all.push_back(group.id);
  for (const Primitive& each : config.primitives) {
    if (config.group_of(each.id) == nullptr) all.push_back(outermost(config, each.id));
  }
  return all;
}

std::optional<NamedRequest> group_change(const ClusterConfig& config, Rng& rng) {
  const Primitive* chosen = pick(config.primitives, rng);
  if (chosen == nullptr) return std::nullopt;
  const Group* group = config.group_of(chosen->id);
  if (group != nullptr) {
    GroupRemove remove{group->id, {chosen->id}};
    if (rng.chance(1, 6)) remove.members.clear();
    return edit(remove, formatted("resource group remove {} {}", group->id, chosen->id));
  }
  GroupAdd add;
  const Group* present = pick(config.groups, rng);
  add.place.group = present != nullptr && rng.chance(3, 4) ? present->id : "h";
  if (present != nullptr && add.place.group == present->id && rng.chance(1, 3)) {
    add.place.before = present->members.front();
  }
  add.members = {chosen->id};
  return edit(add, formatted("resource group add {} {}", add.place.group, chosen->id));
}

OrderConstraint order(const std::string& id, const ObjectId& first, const ObjectId& then, Rng& rng) {
  OrderConstraint made;
  made.id = id;
  made.first = first;
  made.then = then;
  static constexpr OrderKind kinds[] = {OrderKind::mandatory, OrderKind::mandatory, OrderKind::optional,
                                        OrderKind::serialize};
  made.kind = kinds[rng.below(4)];
  if (rng.chance(1, 4)) made.symmetrical = false;
  return made;
}

std::optional<NamedRequest> constraint_change(const ClusterConfig& config, Rng& rng) {
  const std::vector<ObjectId> all = units(config);
  if (all.empty()) return std::nullopt;
  const ObjectId& one = all[rng.below(all.size())];
  const ObjectId& other = all[rng.below(all.size())];
  const std::uint64_t number = rng.below(4);
  switch (rng.below(5)) {
    case 0: {
      static constexpr std::int32_t scores[] = {-Score::infinite, Score::infinite, -50, 0, 50};
      const Score score{scores[rng.below(5)]};
      const LocationConstraint location{formatted("l{}", number), one, any_node(rng), score};
      return edit(AddLocation{location}, formatted("constraint location l{} {}", number, one));
    }
    case 1: {
      static constexpr std::int32_t scores[] = {-Score::infinite, Score::infinite, Score::infinite, 30, -30};
      const ColocationConstraint colocation{formatted("k{}", number), one, other, Score{scores[rng.below(5)]}};
      return edit(AddColocation{colocation}, formatted("constraint colocation k{} {} with {}", number, one, other));
    }
    case 2:
      return edit(AddOrder{order(formatted("o{}", number), one, other, rng)},
                  formatted("constraint order o{} {} then {}", number, one, other));
    default: {
      std::vector<ObjectId> ids;
      for (const auto& each : config.locations) ids.push_back(each.id);
      for (const auto& each : config.colocations) ids.push_back(each.id);
      for (const auto& each : config.orders) ids.push_back(each.id);
      const ObjectId* chosen = pick(ids, rng);
      if (chosen == nullptr) return std::nullopt;
      return edit(DeleteConstraints{{*chosen}}, "constraint delete " + *chosen);
    }
  }
}

std::optional<NamedRequest> ban_change(const ClusterConfig& config, Rng& rng) {
  const std::vector<ObjectId> all = units(config);
  if (all.empty()) return std::nullopt;
  const ObjectId& id = all[rng.below(all.size())];
  const NodeId node = any_node(rng);
  if (rng.chance(1, 2)) return edit(ClearResource{id, std::nullopt}, "resource clear " + id);
  const std::string name = formatted("cli-ban-{}-on-n{}", id, node.get());
  return edit(AddLocation{LocationConstraint{name, id, node, Score::minus_infinity()}}, "resource ban " + id);
}

/// An additional device and an additional level; those of the beginning stay, and a level has every supply of a node.
std::optional<NamedRequest> fencing_change(const Plan& plan, const ClusterConfig& config, Rng& rng) {
  const bool two_supplies = plan.option("topology") == 4;
  const NodeId node = any_node(rng);
  switch (rng.below(5)) {
    case 0: {
      const char* map = rng.chance(1, 3) && !two_supplies ? "" : "n1:vm1;n2:vm2";
      return edit(CreateDevice{device("fence-x", rng.chance(1, 2) ? "d1" : "d2", map)}, "stonith create fence-x");
    }
    case 1:
      return edit(DeleteObjects{{"fence-x"}, false}, "stonith delete fence-x");
    case 2: {
      const FenceDevice* chosen = pick(config.devices, rng);
      if (chosen == nullptr) return std::nullopt;
      UpdateResource update;
      update.id = chosen->id;
      update.parameters["pcmk_off_timeout"] = rng.chance(1, 2) ? "40s" : "";
      return edit(update, "stonith update " + chosen->id);
    }
    case 3: {
      const std::vector<ObjectId> devices =
          two_supplies ? std::vector<ObjectId>{"fence-a", "fence-b"} : std::vector<ObjectId>{"fence-x"};
      return edit(AddLevel{FenceLevel{node, 3, devices}}, formatted("stonith level add 3 n{}", node.get()));
    }
    default:
      return edit(DeleteLevels{node, 3, {}}, formatted("stonith level delete 3 n{}", node.get()));
  }
}

std::optional<NamedRequest> operation_change(const ClusterConfig& config, Rng& rng) {
  const Primitive* chosen = pick(config.primitives, rng);
  if (chosen == nullptr) return std::nullopt;
  if (rng.chance(1, 3)) {
    return edit(RemoveOperation{chosen->id, "monitor", std::nullopt}, "resource op remove " + chosen->id);
  }
  UpdateResource update;
  update.id = chosen->id;
  const Duration interval = std::chrono::seconds{rng.range(5, 60)};
  update.operations = {rng.chance(1, 3) ? operation("stop", 0s, 15s) : operation("monitor", interval, 20s)};
  return edit(update, "resource update op " + chosen->id);
}

std::optional<NamedRequest> property_change(const Plan& plan, Rng& rng) {
  static const std::vector<std::pair<std::string, std::vector<std::string>>> choices{
      {"no-quorum-policy", {"stop", "ignore", "freeze", ""}},
      {"start-failure-is-fatal", {"false", ""}},
      {"symmetric-cluster", {"false", "", ""}},
      {"stop-all-resources", {"true", "", ""}},
      {"stonith-action", {"off", ""}},
      {"stonith-timeout", {"30s", "90s", ""}}};
  auto [name, values] = choices[rng.below(choices.size())];
  // Once fencing was off S1a is not promised any more: only where the run is without it anyway.
  if (plan.option("stonith") == 0 && rng.chance(1, 3)) {
    name = "stonith-enabled";
    values = {"true", "false"};
  }
  const std::string& value = values[rng.below(values.size())];
  return edit(SetAttributes{AttributeScope::properties, {{name, value}}}, formatted("property set {}={}", name, value));
}

std::optional<NamedRequest> option_change(const ClusterConfig& config, Rng& rng) {
  const Primitive* chosen = pick(config.primitives, rng);
  if (chosen == nullptr) return std::nullopt;
  static const std::vector<std::pair<std::string, std::vector<std::string>>> choices{
      {"multiple-active", {"stop_only", "block", "stop_start", ""}},
      {"migration-threshold", {"1", "2", ""}},
      {"failure-timeout", {"30s", ""}},
      {"priority", {"5", ""}},
      {"resource-stickiness", {"0", "INFINITY", ""}}};
  const auto& [name, values] = choices[rng.below(choices.size())];
  const std::string& value = values[rng.below(values.size())];
  return edit(meta_update(chosen->id, name, value), formatted("resource meta {} {}={}", chosen->id, name, value));
}

}  // namespace

std::optional<NamedRequest> further_request(const Plan& plan, const ClusterConfig& config, Rng& rng) {
  switch (rng.below(12)) {
    case 0:
    case 1:
      return group_change(config, rng);
    case 2:
    case 3:
    case 4:
      return constraint_change(config, rng);
    case 5:
    case 6:
      return ban_change(config, rng);
    case 7:
      return fencing_change(plan, config, rng);
    case 8:
      return operation_change(config, rng);
    case 9:
      return property_change(plan, rng);
    case 10:
      return option_change(config, rng);
    default:
      return NamedRequest{action_request(ClearFenceHistory{any_node(rng)}, "stonith history cleanup"), "history", ""};
  }
}

}  // namespace duet::sim
