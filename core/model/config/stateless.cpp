// SPDX-License-Identifier: Apache-2.0
// See stateless.hpp. The agents that are accepted are on a list, because a second copy of any other may destroy data.
#include "core/model/config/stateless.hpp"

#include <algorithm>
#include <set>

#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/maintenance.hpp"
#include "core/model/text.hpp"
#include "core/model/validation/validate_parts.hpp"

namespace duet {

namespace {

constexpr const char* requires_name = "requires";

/// The object whose `requires` applies to a primitive.
struct RequiresOwner {
  ObjectId id;
  const Attributes* meta = nullptr;
};

RequiresOwner requires_owner(const ClusterConfig& config, const Primitive& primitive) {
  if (primitive.meta.contains(requires_name)) return {primitive.id, &primitive.meta};
  const Group* group = config.group_of(primitive.id);
  if (group != nullptr && group->meta.contains(requires_name)) return {group->id, &group->meta};
  const Clone* clone = config.clone_around(primitive.id);
  return clone != nullptr ? RequiresOwner{clone->id, &clone->meta} : RequiresOwner{primitive.id, &primitive.meta};
}

bool is_known_stateless(const AgentRef& agent) {
  return is_address_or_route(agent_kind(agent)) || agent_kind(agent) == AgentKind::web_server;
}

/// Why a stateless service must not contain the primitive, or be tied to it; empty if it may.
std::string state_kept_by(const ClusterConfig& config, const Primitive& primitive) {
  const AgentKind kind = agent_kind(primitive.agent);
  if (is_promotable(config, primitive.id)) return "has a promoted role";
  if (kind == AgentKind::dlm || kind == AgentKind::lvm_locks) return "is a lock manager";
  if (handles_storage(primitive.agent)) return "handles storage";
  if (is_known_stateless(primitive.agent) || primitive.agent.may_be_unit()) return {};
  return formatted("has the agent {}, which is not known to be stateless", primitive.agent.text());
}

struct StatelessCandidate {
  StatelessService service;
  RequiresOwner owner;
  std::set<ObjectId> bound;       ///< the primitives that mandatory constraints tie to it, its own included
  std::vector<ObjectId> waiting;  ///< those that share its node and lack the mark
};

std::vector<StatelessCandidate> stateless_candidates(const ClusterConfig& config) {
  std::vector<StatelessCandidate> found;
  if (!has_stateless_marks(config)) return found;
  std::set<ObjectId> met;
  for (const Primitive& first : config.primitives) {
    const RequiresOwner owner = requires_owner(config, first);
    if (met.contains(first.id) || !is_marked_stateless(*owner.meta)) continue;
    StatelessCandidate& one = found.emplace_back(StatelessCandidate{{}, owner, bound_primitives(config, first.id), {}});
    for (const ObjectId& id : moving_together(config, first.id)) {
      const Primitive& primitive = *config.primitive(id);
      met.insert(id);
      if (!is_marked_stateless(*requires_owner(config, primitive).meta)) {
        one.waiting.push_back(id);
        continue;
      }
      one.service.members.push_back(id);
      if (primitive.agent.address_parameter() != nullptr) one.service.addresses.push_back(id);
    }
  }
  return found;
}

struct StatelessFault {
  std::string what;
  std::string fix = {};  ///< empty: remove the attribute
};

std::optional<StatelessFault> stateless_fault(const ClusterConfig& config, const StatelessCandidate& one) {
  for (const ObjectId& id : one.bound) {
    if (const std::string state = state_kept_by(config, *config.primitive(id)); !state.empty())
      return StatelessFault{formatted("{} {}", id, state),
                            id == one.owner.id
                                ? "leave requires unset"
                                : formatted("keep {0} out of {1} and its mandatory constraints, or let {1} wait for "
                                            "the fencing: duet resource meta {1} requires=",
                                            id, one.owner.id)};
  }
  for (const ObjectId& id : one.service.members) {
    if (config.clone_around(id) != nullptr)
      return StatelessFault{formatted("{} is cloned", id), "set requires on the address that follows the clone"};
    const Group* group = config.group_of(id);
    if (group == nullptr) continue;
    const auto other = std::ranges::find_first_of(group->members, one.waiting);
    if (other == group->members.end()) continue;
    return StatelessFault{formatted("{} of the same group requires fencing", *other),
                          formatted("set requires on the group {}, and on none of its members", group->id)};
  }
  if (one.service.addresses.empty()) return StatelessFault{"it has no floating address with that setting"};
  for (const ObjectId& id : one.service.addresses) {
    const Primitive& address = *config.primitive(id);
    const auto space = address.parameters.find("network_namespace");
    if (floating_address_of(address).empty()) return StatelessFault{formatted("{} names no address", id)};
    if (space != address.parameters.end() && !space->second.empty())
      return StatelessFault{formatted("Duet cannot ask for {} in another network namespace", id)};
  }
  return std::nullopt;
}

template <class Object>
void mark_declared(const std::vector<Object>& now, std::vector<Object>& declared) {
  for (Object& object : declared) {
    if (!requires_no_fencing(object.meta)) continue;
    const auto old = std::ranges::find(now, object.id, &Object::id);
    const bool is_stored = old != now.end() && requires_no_fencing(old->meta) && !is_marked_stateless(old->meta);
    if (!is_stored) object.meta.emplace(stateless_mark_name, "true");
  }
}

}  // namespace

bool requires_no_fencing(const Attributes& meta) {
  const auto found = meta.find(requires_name);
  return found != meta.end() && enum_from_text<Requires>(found->second).value_or(Requires::fencing) < Requires::fencing;
}

bool is_marked_stateless(const Attributes& meta) {
  const auto mark = meta.find(stateless_mark_name);
  return mark != meta.end() && parse_bool(mark->second).value_or(false) && requires_no_fencing(meta);
}

bool has_stateless_marks(const ClusterConfig& config) {
  const auto any = [](const auto& objects) {
    return std::ranges::any_of(objects, [](const auto& object) { return is_marked_stateless(object.meta); });
  };
  return any(config.primitives) || any(config.groups) || any(config.clones);
}

std::vector<StatelessService> stateless_services(const ClusterConfig& config) {
  std::vector<StatelessService> services;
  for (StatelessCandidate& one : stateless_candidates(config)) {
    if (!stateless_fault(config, one)) services.push_back(std::move(one.service));
  }
  return services;
}

std::vector<ObjectId> unknown_stateless_units(const ClusterConfig& config) {
  std::set<ObjectId> units;
  for (const StatelessCandidate& one : stateless_candidates(config)) {
    for (const ObjectId& id : one.bound) {
      const AgentRef& agent = config.primitive(id)->agent;
      if (agent.may_be_unit() && !is_known_stateless(agent)) units.insert(id);
    }
  }
  return {units.begin(), units.end()};
}

bool is_partly_left_alone(const ClusterConfig& config, const ClusterOptions& options, const StatelessService& service) {
  return std::ranges::any_of(service.members, [&](const ObjectId& id) {
    return std::ranges::any_of(config.nodes,
                               [&](const Node& node) { return is_left_alone(config, options, id, node.id); });
  });
}

Attributes with_stateless_mark(const ClusterConfig& config, Attributes typed) {
  if (!typed.contains(requires_name)) return typed;
  // Without fencing the value means what it always has: the default, for any resource.
  const bool counts = requires_no_fencing(typed) && cluster_options(config).stonith_enabled;
  if (counts || has_stateless_marks(config)) typed.emplace(stateless_mark_name, counts ? "true" : "");
  return typed;
}

void add_stateless_marks(const ClusterConfig& now, ClusterConfig& declared) {
  if (!cluster_options(declared).stonith_enabled) return;
  mark_declared(now.primitives, declared.primitives);
  mark_declared(now.groups, declared.groups);
  mark_declared(now.clones, declared.clones);
}

std::string floating_address_of(const Primitive& primitive) {
  const char* const name = primitive.agent.address_parameter();
  const auto found = name == nullptr ? primitive.parameters.end() : primitive.parameters.find(name);
  return found == primitive.parameters.end() ? "" : found->second;
}

void validation::check_stateless(const ClusterConfig& config, Findings& out) {
  for (const StatelessCandidate& one : stateless_candidates(config)) {
    const ObjectId& owner = one.owner.id;
    const std::string setting = "requires=" + one.owner.meta->at(requires_name);
    if (const auto fault = stateless_fault(config, one)) {
      error(out, owner, formatted("{}: {} is only for a stateless service, but {}", owner, setting, fault->what),
            !fault->fix.empty() ? fault->fix
                                : formatted("let it wait for the fencing: duet resource meta {} requires=", owner));
    } else if (!one.waiting.empty()) {
      const ObjectId other = outermost(config, one.waiting.front());
      warning(out, owner, formatted("{}: {} must be on the same node, and still waits for the fencing", owner, other),
              formatted("duet resource meta {} {}", other, setting));
    }
  }
}

}  // namespace duet
