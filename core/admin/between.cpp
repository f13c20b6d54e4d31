// SPDX-License-Identifier: Apache-2.0
// The way from one configuration to another. Each edit is tried on a working copy, so that the next step sees what the
// last one took along (constraints of what was deleted, groups that became empty) and puts back what is still wanted.

#include <algorithm>
#include <set>

#include "core/admin/admin.hpp"
#include "core/admin/steps.hpp"

namespace duet {

namespace {

template <class Item>
const Item* find_id(const std::vector<Item>& list, const ObjectId& id) {
  const auto found = std::find_if(list.begin(), list.end(), [&](const Item& item) { return item.id == id; });
  return found == list.end() ? nullptr : &*found;
}

/// What merge() needs to make `now` into `wanted`: an empty value removes.
Attributes changes(const Attributes& now, const Attributes& wanted) {
  Attributes values;
  for (const auto& [name, value] : now) {
    if (!wanted.contains(name)) values[name] = "";
  }
  for (const auto& [name, value] : wanted) {
    const auto old = now.find(name);
    if (old == now.end() || old->second != value) values[name] = value;
  }
  return values;
}

bool same_node(const Node& a, const Node& b) {
  return a.id == b.id && a.name == b.name;
}

ClusterConfig sorted(ClusterConfig config) {
  const auto sort = [](auto& list) {
    std::sort(list.begin(), list.end(), [](const auto& a, const auto& b) { return a.id < b.id; });
  };
  sort(config.primitives);
  sort(config.groups);
  sort(config.devices);
  sort(config.locations);
  sort(config.colocations);
  sort(config.orders);
  sort(config.alerts);
  sort(config.clones);
  sort(config.rules);
  std::sort(config.levels.begin(), config.levels.end(), [](const FenceLevel& a, const FenceLevel& b) {
    return std::pair{a.target, a.level} < std::pair{b.target, b.level};
  });
  return config;
}

class Way {
 public:
  Way(const ClusterConfig& from, const ClusterConfig& to) : now_{from}, to_{to} {}

  Result<std::vector<ConfigEdit>> go() {
    if (now_.name != to_.name ||
        !std::equal(now_.nodes.begin(), now_.nodes.end(), to_.nodes.begin(), to_.nodes.end(), same_node)) {
      return fail(Errc::invalid_argument, "the configuration belongs to a different cluster",
                  "its name or its nodes differ");
    }
    attributes();
    drop_constraints();
    drop_clones();
    drop_objects();
    make_objects();
    make_groups();
    make_clones();
    for (const FenceLevel& level : to_.levels) add(AddLevel{level});
    for (const LocationConstraint& item : to_.locations) add(AddLocation{item});
    for (const LocationRule& item : to_.rules) add(AddLocationRule{item});
    for (const ColocationConstraint& item : to_.colocations) add(AddColocation{item});
    for (const OrderConstraint& item : to_.orders) add(AddOrder{item});
    alerts();
    if (error_) return std::unexpected{*error_};
    if (!same_objects(now_, to_)) {
      return fail(
          Errc::invalid_argument, "the configuration contradicts itself",
          "an id is used twice, an option has no value, or two location constraints name the same resource and node");
    }
    return std::move(edits_);
  }

 private:
  /// Keeps the edit if it changes something. After an error the working copy is worth nothing.
  void add(ConfigEdit edit) {
    if (error_) return;
    const admin::Outcome error = std::visit([&](const auto& request) { return admin::apply(now_, request); }, edit);
    if (!error) {
      edits_.push_back(std::move(edit));
    } else if (error->code != Errc::unchanged) {
      error_ = error;
    }
  }

  void attributes() {
    add(SetAttributes{AttributeScope::properties, changes(now_.properties, to_.properties)});
    add(SetAttributes{AttributeScope::resource_defaults, changes(now_.resource_defaults, to_.resource_defaults)});
    add(SetAttributes{AttributeScope::operation_defaults, changes(now_.operation_defaults, to_.operation_defaults)});
    for (const Node& node : to_.nodes) {
      add(SetNodeAttributes{{node.id}, changes(now_.node(node.id)->attributes, node.attributes)});
    }
  }

  /// Before anything that has their ids is made.
  void drop_constraints() {
    std::vector<ObjectId> ids;
    const auto collect = [&](const auto& now, const auto& wanted) {
      for (const auto& item : now) {
        const auto* same = find_id(wanted, item.id);
        if (same == nullptr || !(*same == item)) ids.push_back(item.id);
      }
    };
    collect(now_.locations, to_.locations);
    collect(now_.rules, to_.rules);
    collect(now_.colocations, to_.colocations);
    collect(now_.orders, to_.orders);
    if (!ids.empty()) add(DeleteConstraints{std::move(ids)});
  }

  void drop_clones() {
    const std::vector<Clone> clones = now_.clones;
    for (const Clone& clone : clones) {
      const Clone* same = to_.clone(clone.id);
      if (same != nullptr && same->child == clone.child) continue;
      add(RemoveClone{clone.id});
      drop_constraints();  // those that now name its child
    }
  }

  /// What is not wanted, and what has another agent: that is another thing with the same name. Then the levels and
  /// groups that are not, or no longer, as wanted. Groups are dissolved: their members may be wanted.
  void drop_objects() {
    std::vector<ObjectId> ids;
    for (const Primitive& item : now_.primitives) {
      const Primitive* same = to_.primitive(item.id);
      if (same == nullptr || same->agent != item.agent) ids.push_back(item.id);
    }
    for (const FenceDevice& item : now_.devices) {
      const FenceDevice* same = to_.device(item.id);
      if (same == nullptr || same->agent != item.agent) ids.push_back(item.id);
    }
    if (!ids.empty()) add(DeleteObjects{std::move(ids), false});
    const std::vector<FenceLevel> levels = now_.levels;
    for (const FenceLevel& level : levels) {
      const bool stays = std::ranges::contains(to_.levels, level);
      if (!stays) add(DeleteLevels{level.target, level.level, {}});
    }
    const std::vector<Group> groups = now_.groups;
    for (const Group& group : groups) {
      const Group* same = to_.group(group.id);
      if (same == nullptr || same->members != group.members) add(GroupRemove{group.id, {}});
    }
  }

  template <class Object>
  void update(Object now, const Object& wanted) {
    UpdateResource request{wanted.id, changes(now.parameters, wanted.parameters), changes(now.meta, wanted.meta), {}};
    if (now.operations != wanted.operations) {
      std::set<std::string> actions;
      for (const Operation& item : now.operations) actions.insert(item.action);
      for (const std::string& action : actions) add(RemoveOperation{wanted.id, action, std::nullopt});
      request.operations = wanted.operations;
    }
    add(std::move(request));
  }

  void make_objects() {
    for (const Primitive& item : to_.primitives) {
      const Primitive* now = now_.primitive(item.id);
      now == nullptr ? add(CreateResource{item, std::nullopt}) : update(*now, item);
    }
    for (const FenceDevice& item : to_.devices) {
      const FenceDevice* now = now_.device(item.id);
      now == nullptr ? add(CreateDevice{item}) : update(*now, item);
    }
  }

  void make_groups() {
    for (const Group& group : to_.groups) {
      if (now_.group(group.id) == nullptr) add(GroupAdd{{group.id, std::nullopt, std::nullopt}, group.members});
      const Group* now = now_.group(group.id);
      if (now != nullptr) add(UpdateResource{group.id, {}, changes(now->meta, group.meta), {}});
    }
  }

  void make_clones() {
    for (const Clone& clone : to_.clones) {
      const Clone* now = now_.clone(clone.id);
      now == nullptr ? add(CreateClone{clone}) : add(UpdateResource{clone.id, {}, changes(now->meta, clone.meta), {}});
    }
  }

  void alerts() {
    DeleteAlerts unwanted;
    for (const Alert& alert : now_.alerts) {
      if (to_.alert(alert.id) == nullptr) unwanted.ids.push_back(alert.id);
    }
    add(std::move(unwanted));
    for (const Alert& alert : to_.alerts) add(SetAlert{alert});
  }

  ClusterConfig now_;
  const ClusterConfig& to_;
  std::vector<ConfigEdit> edits_;
  std::optional<Error> error_;
};

}  // namespace

bool same_objects(const ClusterConfig& a, const ClusterConfig& b) {
  return a == b || sorted(a) == sorted(b);
}

Result<std::vector<ConfigEdit>> edits_between(const ClusterConfig& from, const ClusterConfig& to) {
  return Way{from, to}.go();
}

}  // namespace duet
