// SPDX-License-Identifier: Apache-2.0
// See node_attributes.hpp.
#include "core/model/state/node_attributes.hpp"

namespace duet {

const std::string* attribute_in_force(const ClusterState& state, const AttributeKey& key) {
  const auto found = state.attributes.find(key);
  return found == state.attributes.end() || !found->second.in_force ? nullptr : &*found->second.in_force;
}

std::optional<std::string> node_attribute(const ClusterConfig& config, const ClusterState& state, const Node& node,
                                          std::string_view name) {
  if (name == "#uname") return node.name;
  if (name == "#id") return std::to_string(node.id.get());
  if (name == "#kind") return "cluster";
  if (name == "#is_dc") return state.coordinator() == node.id ? "true" : "false";
  if (name == "#cluster-name") return config.name;
  if (name == "#site-name") return node_attribute(config, state, node, "site-name").value_or(config.name);
  for (const AttributeKind kind : {AttributeKind::transient, AttributeKind::permanent}) {
    if (const std::string* value = attribute_in_force(state, {kind, node.id, std::string{name}})) return *value;
  }
  const auto configured = node.attributes.find(std::string{name});
  return configured == node.attributes.end() ? std::nullopt : std::optional{configured->second};
}

Attributes node_attributes(const ClusterState& state, const Node& node) {
  Attributes all = node.attributes;
  // The table is sorted by kind, so transient values replace permanent ones.
  for (const auto& [key, attribute] : state.attributes) {
    if (key.node == node.id && key.kind != AttributeKind::hidden && attribute.in_force) {
      all[key.name] = *attribute.in_force;
    }
  }
  return all;
}

bool merge_attribute(ClusterState& state, const AttributeWrite& write) {
  if (ends_with_boot(write.key.kind)) {
    const auto node = state.nodes.find(write.key.node);
    if (node == state.nodes.end() || node->second.incarnation.boot != write.boot) return false;
  }
  const auto [item, is_first] = state.attributes.try_emplace(write.key);
  AttributeState& attribute = item->second;
  if (!is_first && write.stamp <= attribute.newest.stamp) return false;
  attribute.newest = write;
  // A first value is not dampened: after a restart of duetd, a rule on it would stop resources meanwhile.
  if (is_first || write.delay == Duration{0}) attribute.in_force = write.value;
  return true;
}

void settle_attribute(ClusterState& state, std::string_view name) {
  for (auto& [key, attribute] : state.attributes) {
    if (key.name == name) attribute.in_force = attribute.newest.value;
  }
}

}  // namespace duet
