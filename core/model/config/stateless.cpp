// SPDX-License-Identifier: Apache-2.0
// See stateless.hpp. The agents that are accepted are on a list, because a second copy of any other may destroy data.
#include "core/model/config/stateless.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/fence_cover.hpp"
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

std::string parameter_of(const Primitive& primitive, const char* name) {
  const auto found = name == nullptr ? primitive.parameters.end() : primitive.parameters.find(name);
  return found == primitive.parameters.end() ? "" : found->second;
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
  std::vector<ObjectId> marked;
  for (const Primitive& primitive : config.primitives) {
    if (is_marked_stateless(*requires_owner(config, primitive).meta)) marked.push_back(primitive.id);
  }
  const std::set<ObjectId> has_mark{std::from_range, marked};
  std::vector<ObjectId> firsts;
  for (const std::set<ObjectId>& together : sets_moving_together(config, marked)) {
    firsts.push_back(*std::ranges::find_if(marked, [&](const ObjectId& id) { return together.contains(id); }));
    StatelessCandidate& one = found.emplace_back();
    one.owner = requires_owner(config, *config.primitive(firsts.back()));
    for (const ObjectId& id : together) {
      (has_mark.contains(id) ? one.service.members : one.waiting).push_back(id);
      if (has_mark.contains(id) && config.primitive(id)->agent.address_parameter() != nullptr)
        one.service.addresses.push_back(id);
    }
  }
  for (auto&& [one, bound] : std::views::zip(found, bound_primitives(config, firsts))) one.bound = std::move(bound);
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
    if (floating_address_of(address).empty()) return StatelessFault{formatted("{} names no address", id)};
    if (!parameter_of(address, "network_namespace").empty())
      return StatelessFault{formatted("Duet cannot ask for {} in another network namespace", id)};
  }
  return std::nullopt;
}

/// The addresses that a start must ask for. One that will not start may belong to another machine by now.
std::set<ObjectId> asked_addresses(const ClusterConfig& config) {
  const ClusterOptions options = cluster_options(config);
  std::map<std::string_view, const Group*> group_of;
  for (const Group& group : config.groups) {
    for (const ObjectId& member : group.members) group_of.emplace(member, &group);
  }
  std::set<ObjectId> asked;
  std::set<ObjectId> disabled;
  for (const Primitive& one : config.primitives) {
    if (resource_options(config, options, one, group_of[one.id]).stopped) {
      disabled.insert(one.id);
    } else if (!floating_address_of(one).empty() && parameter_of(one, "network_namespace").empty() &&
               parse_bool(parameter_of(one, "duplicate_check")).value_or(true)) {
      asked.insert(one.id);
    }
  }
  for (const Group& group : config.groups) {
    if (!is_ordered(group)) continue;
    const auto first = std::ranges::find_if(group.members, [&](const ObjectId& id) { return disabled.contains(id); });
    std::for_each(first, group.members.end(), [&](const ObjectId& id) { asked.erase(id); });
  }
  return asked;
}

/// With fencing disabled, any address starts without evidence, and so does what shares its node.
void add_unmarked_services(const ClusterConfig& config, std::vector<UnfencedService>& services) {
  std::set<ObjectId> asked = asked_addresses(config);
  std::map<std::string_view, const Primitive*> single;
  for (const Primitive& one : config.primitives) single.emplace(one.id, &one);
  for (const UnfencedService& marked : services) {
    for (const ObjectId& id : marked.members) single.erase(id);
  }
  for (const Clone& clone : config.clones) {
    for (const ObjectId& id : primitives_of(config, clone.id)) single.erase(id);
  }
  std::erase_if(asked, [&](const ObjectId& id) { return !single.contains(id); });
  for (const std::set<ObjectId>& together : sets_moving_together(config, {asked.begin(), asked.end()})) {
    UnfencedService& service = services.emplace_back();
    service.is_harmless_twice = true;
    for (const ObjectId& id : together) {
      const auto member = single.find(id);
      if (member == single.end() || !is_known_stateless(member->second->agent)) service.is_harmless_twice = false;
      if (member != single.end()) service.members.push_back(id);
      if (asked.contains(id)) service.addresses.push_back(id);
    }
  }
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
  if (services.empty()) return services;
  const std::set<ObjectId> asked = asked_addresses(config);
  for (StatelessService& service : services)
    std::erase_if(service.addresses, [&](const ObjectId& id) { return !asked.contains(id); });
  return services;
}

std::vector<UnfencedService> unfenced_services(const ClusterConfig& config) {
  std::vector<UnfencedService> services;
  for (StatelessService& marked : stateless_services(config)) services.push_back({std::move(marked), true, true});
  if (!cluster_options(config).stonith_enabled) add_unmarked_services(config, services);
  if (services.empty()) return services;
  std::vector<ObjectId> providers;
  for (const Primitive& one : config.primitives) {
    if (agent_kind(one.agent) == AgentKind::other) providers.push_back(one.id);
  }
  const std::set<ObjectId> late = starting_after(config, std::move(providers));
  for (UnfencedService& service : services)
    std::ranges::set_intersection(service.addresses, late, std::back_inserter(service.late_addresses));
  return services;
}

std::vector<ObjectId> stateless_clones(const ClusterConfig& config) {
  std::vector<ObjectId> found;
  if (config.clones.empty() || stateless_services(config).empty()) return found;
  const std::vector<ObjectId> forced = unknown_stateless_units(config);
  const auto is_stateless = [&](const ObjectId& id) {
    return is_known_stateless(config.primitive(id)->agent) || std::ranges::contains(forced, id);
  };
  for (const Clone& clone : config.clones) {
    const CloneOptions options = clone_options(config, clone);
    const std::vector<ObjectId> ids = primitives_of(config, clone.id);
    if (options.max > 1 && !options.promotable && std::ranges::all_of(ids, is_stateless)) found.append_range(ids);
  }
  return found;
}

std::set<ObjectId> stateless_primitives(const ClusterConfig& config) {
  std::set<ObjectId> ids{std::from_range, stateless_clones(config)};
  for (const StatelessService& service : stateless_services(config)) ids.insert_range(service.members);
  return ids;
}

bool has_stateless_without_device(const ClusterConfig& config) {
  return std::ranges::none_of(config.devices, device_enabled) && has_stateless_marks(config) &&
         cluster_options(config).stonith_enabled;
}

bool is_stateless_pair(const ClusterConfig& config) {
  return has_stateless_without_device(config) && !config.primitives.empty() &&
         stateless_primitives(config).size() == config.primitives.size();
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

bool is_partly_left_alone(const ClusterConfig& config, const ClusterOptions& options,
                          const std::vector<ObjectId>& members) {
  return std::ranges::any_of(members, [&](const ObjectId& id) {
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
  return parameter_of(primitive, primitive.agent.address_parameter());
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
