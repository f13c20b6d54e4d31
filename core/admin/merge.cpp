// SPDX-License-Identifier: Apache-2.0
// See merge.hpp.
#include "core/admin/merge.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include "core/base/format.hpp"

namespace duet {

namespace {

class ConfigMerger {
 public:
  std::vector<std::string> conflicts;

  void attributes(const std::string& owner, const Attributes& base, const Attributes& mine, Attributes& theirs) {
    Attributes names = base;
    names.insert(mine.begin(), mine.end());
    for (const auto& [name, unused] : names) {
      const auto in = [key = name](const Attributes& values) {
        return values.contains(key) ? std::optional{values.at(key)} : std::nullopt;
      };
      auto merged = in(theirs);
      value(formatted("{}: {}", owner, name), in(base), in(mine), merged);
      if (merged) {
        theirs[name] = *merged;
      } else {
        theirs.erase(name);
      }
    }
  }

  /// `key` names an item. What `mine` adds comes last, in its order.
  template <class Item, class Key>
  void objects(std::string_view kind, const std::vector<Item>& base, const std::vector<Item>& mine,
               std::vector<Item>& theirs, Key key) {
    const auto merge = [&](const std::string& name) {
      const std::string what = formatted("{} {}", kind, name);
      const auto old = std::ranges::find(base, name, key);
      const auto own = std::ranges::find(mine, name, key);
      const auto other = std::ranges::find(theirs, name, key);
      if (old != base.end() && own != mine.end() && other != theirs.end()) return object(what, *old, *own, *other);
      const auto at = [](auto found, const auto& list) {
        return found == list.end() ? std::nullopt : std::optional<Item>{*found};
      };
      auto merged = at(other, theirs);
      value(what, at(old, base), at(own, mine), merged);
      if (other == theirs.end()) {
        if (merged) theirs.push_back(std::move(*merged));
      } else if (merged) {
        *other = std::move(*merged);
      } else {
        theirs.erase(other);
      }
    };
    std::set<std::string> done;
    for (const Item& item : mine) {
      // An id that is used twice stays so, for the validation to refuse.
      done.insert(key(item)).second ? merge(key(item)) : theirs.push_back(item);
    }
    for (const Item& item : base) {
      if (!done.contains(key(item))) merge(key(item));
    }
  }

 private:
  template <class Value>
  void value(const std::string& what, const Value& base, const Value& mine, Value& theirs) {
    if (mine == base || mine == theirs) return;
    if (theirs != base) conflicts.push_back(what);
    theirs = mine;
  }

  template <class Item>
  void object(const std::string& what, const Item& base, const Item& mine, Item& theirs) {
    if constexpr (requires { base.agent; }) {
      // Parameters mean nothing to another agent.
      if (mine.agent != base.agent || theirs.agent != base.agent) return value(what, base, mine, theirs);
      attributes(what, base.parameters, mine.parameters, theirs.parameters);
      value(what + ": operations", base.operations, mine.operations, theirs.operations);
      attributes(what, base.meta, mine.meta, theirs.meta);
    } else if constexpr (requires { base.members; }) {
      // A member that leaves would escape what the others have set on the group, such as a maintenance.
      const auto stays = [&](const ObjectId& id) { return std::ranges::contains(mine.members, id); };
      if (!std::ranges::all_of(base.members, stays) && theirs.meta != base.meta) return value(what, base, mine, theirs);
      value(what + ": members", base.members, mine.members, theirs.members);
      attributes(what, base.meta, mine.meta, theirs.meta);
    } else if constexpr (requires { base.child; }) {
      if (mine.child != base.child) return value(what, base, mine, theirs);
      attributes(what, base.meta, mine.meta, theirs.meta);
    } else {
      value(what, base, mine, theirs);
    }
  }
};

}  // namespace

MergedConfig merge_configs(const ClusterConfig& base, const ClusterConfig& mine, ClusterConfig theirs) {
  ConfigMerger merger;
  merger.attributes("properties", base.properties, mine.properties, theirs.properties);
  merger.attributes("resource defaults", base.resource_defaults, mine.resource_defaults, theirs.resource_defaults);
  merger.attributes("operation defaults", base.operation_defaults, mine.operation_defaults, theirs.operation_defaults);
  for (Node& node : theirs.nodes) {
    const Node* old = base.node(node.id);
    const Node* own = mine.node(node.id);
    if (old != nullptr && own != nullptr)
      merger.attributes("node " + node.name, old->attributes, own->attributes, node.attributes);
  }
  const auto id = [](const auto& item) -> const std::string& { return item.id; };
  merger.objects("resource", base.primitives, mine.primitives, theirs.primitives, id);
  merger.objects("group", base.groups, mine.groups, theirs.groups, id);
  merger.objects("clone", base.clones, mine.clones, theirs.clones, id);
  merger.objects("fence device", base.devices, mine.devices, theirs.devices, id);
  merger.objects("fencing level", base.levels, mine.levels, theirs.levels, [&](const FenceLevel& item) {
    return formatted("{} of {}", item.level, theirs.node_name(item.target));
  });
  merger.objects("constraint", base.locations, mine.locations, theirs.locations, id);
  merger.objects("constraint", base.rules, mine.rules, theirs.rules, id);
  merger.objects("constraint", base.colocations, mine.colocations, theirs.colocations, id);
  merger.objects("constraint", base.orders, mine.orders, theirs.orders, id);
  merger.objects("alert", base.alerts, mine.alerts, theirs.alerts, id);
  return {std::move(theirs), std::move(merger.conflicts)};
}

}  // namespace duet
