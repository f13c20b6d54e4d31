// SPDX-License-Identifier: Apache-2.0
// See operating_state.hpp.
#include "core/model/config/operating_state.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/temporary_stop.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/options/options.hpp"

namespace duet {

namespace {

enum class StateHolder : std::uint8_t { cluster, node, defaults, resource, device };

struct StateAttribute {
  StateHolder holder;
  std::string_view name;
  bool (*is_set)(std::string_view value);
  std::string_view end;  ///< the command, with {} for the holder; empty: the cluster ends it
};

bool state_is_on(std::string_view value) {
  return parse_bool(value).value_or(false);
}
bool state_is_off(std::string_view value) {
  return !parse_bool(value).value_or(true);
}
bool role_holds_back(std::string_view value) {
  return ascii_lower(value) == "stopped" || parse_role(value) == ResourceRole::unpromoted;
}

constexpr std::array<StateAttribute, 12> state_attributes{{
    {StateHolder::cluster, "maintenance-mode", state_is_on, "duet property set maintenance-mode="},
    {StateHolder::cluster, "stop-all-resources", state_is_on, "duet property set stop-all-resources="},
    {StateHolder::node, standby_name, state_is_on, "duet node unstandby {}"},
    {StateHolder::node, "maintenance", state_is_on, "duet node unmaintenance {}"},
    {StateHolder::defaults, target_role_name, role_holds_back, "duet resource defaults update target-role="},
    {StateHolder::defaults, "is-managed", state_is_off, "duet resource defaults update is-managed="},
    {StateHolder::defaults, "maintenance", state_is_on, "duet resource defaults update maintenance="},
    {StateHolder::resource, target_role_name, role_holds_back, "duet resource enable {}"},
    {StateHolder::resource, "is-managed", state_is_off, "duet resource manage {}"},
    {StateHolder::resource, "maintenance", state_is_on, "duet resource meta {} maintenance="},
    {StateHolder::resource, temporary_stop_name, [](std::string_view /*record*/) { return true; }, ""},
    {StateHolder::device, target_role_name, role_holds_back, "duet stonith enable {}"},
}};

/// Calls visit(holder, id, attributes) for each place that can hold a state.
template <class Config, class Visit>
void each_state_holder(Config& config, Visit visit) {
  visit(StateHolder::cluster, std::string{}, config.properties);
  for (auto& item : config.nodes) visit(StateHolder::node, item.name, item.attributes);
  visit(StateHolder::defaults, std::string{}, config.resource_defaults);
  for (auto& item : config.primitives) visit(StateHolder::resource, item.id, item.meta);
  for (auto& item : config.groups) visit(StateHolder::resource, item.id, item.meta);
  for (auto& item : config.clones) visit(StateHolder::resource, item.id, item.meta);
  for (auto& item : config.devices) visit(StateHolder::device, item.id, item.meta);
}

/// Null if the attribute is no operating state, or not with this value.
const StateAttribute* as_state(StateHolder holder, const Attributes::value_type& attribute) {
  const auto* found = std::ranges::find_if(state_attributes, [&](const StateAttribute& state) {
    return state.holder == holder && state.name == attribute.first && state.is_set(attribute.second);
  });
  return found == state_attributes.end() ? nullptr : found;
}

/// Whether it is an attribute of the operating state, with the value that holds without it.
bool means_normal_operation(StateHolder holder, const Attributes::value_type& attribute) {
  const std::string& value = attribute.second;
  return std::ranges::any_of(state_attributes, [&](const StateAttribute& state) {
    if (state.holder != holder || state.name != attribute.first || state.is_set(value)) return false;
    return state.is_set == role_holds_back ? ascii_lower(value) == "started" : parse_bool(value).has_value();
  });
}

/// Whether the attribute would make no difference on this holder of `config`.
bool is_leftover(const ClusterConfig& config, StateHolder holder, const std::string& id,
                 const Attributes::value_type& attribute) {
  if (!means_normal_operation(holder, attribute)) return false;
  if (holder != StateHolder::resource && holder != StateHolder::device) return true;
  const auto differs = [&](const Attributes& outer) {
    const auto found = outer.find(attribute.first);
    return found != outer.end() && !means_normal_operation(holder, *found);
  };
  const Group* group = config.group_of(id);
  const Clone* clone = config.clone_around(id);
  return !differs(config.resource_defaults) && (group == nullptr || !differs(group->meta)) &&
         (clone == nullptr || !differs(clone->meta));
}

using StatePlaces = std::map<std::pair<StateHolder, std::string>, Attributes*>;

StatePlaces state_places(ClusterConfig& config) {
  StatePlaces places;
  each_state_holder(config, [&](StateHolder holder, const std::string& id, Attributes& values) {
    places[{holder, id}] = &values;
  });
  return places;
}

std::string holder_text(StateHolder holder, const std::string& id) {
  if (holder == StateHolder::cluster) return "the cluster";
  if (holder == StateHolder::defaults) return "the resource defaults";
  return holder == StateHolder::node ? "node " + id : id;
}

/// `unmanage --monitor` disables the monitors too, so they belong to that state.
bool is_paused_monitor(const ClusterConfig& config, const Primitive& primitive, const Operation& operation) {
  return operation.action == "monitor" && !operation.enabled && !resource_options(config, primitive).managed;
}

class StateKeeper {
 public:
  StateKeeper(const ClusterConfig& now, ClusterConfig& asked)
      : now_{now}, asked_{asked}, places_{state_places(asked)} {}

  std::vector<KeptState> keep() {
    each_state_holder(now_, [this](StateHolder holder, const std::string& id, const Attributes& values) {
      for (const auto& attribute : values) {
        if (const StateAttribute* state = as_state(holder, attribute)) keep_attribute(*state, id, attribute);
      }
    });
    for (Primitive& primitive : asked_.primitives) keep_monitors(primitive);
    keep_bans(now_.locations, asked_.locations);
    keep_bans(now_.rules, asked_.rules);
    return std::move(kept_);
  }

 private:
  /// The primitives that were in the group or clone `id`, and that go on outside of it.
  [[nodiscard]] std::vector<ObjectId> leaving(const ObjectId& id) const {
    const std::vector<ObjectId> staying = primitives_of(asked_, id);
    std::vector<ObjectId> ids = primitives_of(now_, id);
    std::erase_if(ids, [&](const ObjectId& member) {
      return asked_.primitive(member) == nullptr || std::ranges::contains(staying, member);
    });
    return ids;
  }

  /// Whether the primitive, its group or its clone has a value.
  [[nodiscard]] bool inherits(const ObjectId& id, const std::string& name) const {
    const Group* group = asked_.group_of(id);
    return own_meta(asked_, outermost(asked_, id))->contains(name) || (group != nullptr && group->meta.contains(name));
  }

  void keep_attribute(const StateAttribute& state, const std::string& id, const Attributes::value_type& attribute) {
    const auto put = [&](const std::string& on) {
      const auto place = places_.find({state.holder, on});
      if (place == places_.end() || !place->second->insert(attribute).second || state.end.empty()) return;
      kept_.push_back({formatted("{}={} of {}", attribute.first, attribute.second, holder_text(state.holder, on)),
                       formatted_unchecked(state.end, on)});
    };
    put(id);
    if (state.holder != StateHolder::resource) return;
    for (const ObjectId& member : leaving(id)) {
      if (!inherits(member, attribute.first)) put(member);
    }
  }

  void keep_monitors(Primitive& primitive) {
    const Primitive* old = now_.primitive(primitive.id);
    if (old == nullptr) return;
    bool is_kept = false;
    for (const Operation& paused : old->operations) {
      if (!is_paused_monitor(now_, *old, paused) || resource_options(asked_, primitive).managed) continue;
      for (Operation& operation : primitive.operations) {
        if (operation.action != paused.action || operation.interval != paused.interval) continue;
        is_kept = std::exchange(operation.enabled, false) || is_kept;
      }
    }
    if (is_kept) {
      kept_.push_back({"the pause of the monitors of " + primitive.id,
                       formatted("duet resource manage {} --monitor", outermost(asked_, primitive.id))});
    }
  }

  template <class Location>
  void keep_bans(const std::vector<Location>& now, std::vector<Location>& asked) {
    const auto put = [&](Location item) {
      if (std::ranges::contains(asked, item.id, &Location::id)) return;
      if (item.role != ResourceRole::started && !is_promotable(asked_, item.resource)) return;
      kept_.push_back({"constraint " + item.id, "duet constraint delete " + item.id});
      asked.push_back(std::move(item));
    };
    for (const Location& item : now) {
      if (!is_ban_or_move(item.id)) continue;
      if (places_.contains({StateHolder::resource, item.resource}) ||
          places_.contains({StateHolder::device, item.resource})) {
        put(item);
        continue;
      }
      for (const ObjectId& member : leaving(item.resource)) {
        Location heir = item;
        heir.resource = outermost(asked_, member);
        const std::size_t name = heir.id.find(item.resource, heir.id.find('-', std::string_view{"cli-"}.size()));
        if (name != std::string::npos) heir.id.replace(name, item.resource.size(), heir.resource);
        put(std::move(heir));
      }
    }
  }

  const ClusterConfig& now_;
  ClusterConfig& asked_;
  StatePlaces places_;  ///< of `asked_`
  std::vector<KeptState> kept_;
};

}  // namespace

ClusterConfig without_operating_state(ClusterConfig config) {
  for (Primitive& primitive : config.primitives) {
    for (Operation& operation : primitive.operations) {
      if (is_paused_monitor(config, primitive, operation)) operation.enabled = true;
    }
  }
  each_state_holder(config, [](StateHolder holder, const std::string& /*id*/, Attributes& values) {
    std::erase_if(values, [&](const auto& attribute) { return as_state(holder, attribute) != nullptr; });
  });
  const auto is_state = [](const auto& location) { return is_ban_or_move(location.id); };
  std::erase_if(config.locations, is_state);
  std::erase_if(config.rules, is_state);
  return config;
}

std::vector<KeptState> keep_operating_state(const ClusterConfig& now, ClusterConfig& asked) {
  return StateKeeper{now, asked}.keep();
}

std::vector<KeptState> state_carried_to(const ClusterConfig& now, const ClusterConfig& config) {
  ClusterConfig silent = without_leftovers(without_operating_state(config));
  for (const auto& place : state_places(silent)) place.second->erase(target_role_name);  // Promoted ends a stop too
  return keep_operating_state(now, silent);
}

ClusterConfig without_leftovers(ClusterConfig config) {
  each_state_holder(config, [&](StateHolder holder, const std::string& id, Attributes& values) {
    std::erase_if(values, [&](const auto& attribute) { return is_leftover(config, holder, id, attribute); });
  });
  return config;
}

void keep_leftovers(const ClusterConfig& now, const ClusterConfig& written, ClusterConfig& asked) {
  const StatePlaces places = state_places(asked);
  each_state_holder(now, [&](StateHolder holder, const std::string& id, const Attributes& values) {
    const auto place = places.find({holder, id});
    if (place == places.end()) return;
    for (const auto& attribute : values) {
      if (is_leftover(written, holder, id, attribute)) place->second->insert(attribute);
    }
  });
}

}  // namespace duet
