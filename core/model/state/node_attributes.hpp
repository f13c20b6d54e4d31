// SPDX-License-Identifier: Apache-2.0
// The value of a node attribute, from whichever place has it: agents' writes, the configuration, or the built-in names.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/model/state/state.hpp"

namespace duet {

/// What rules see: a transient value, else a permanent one of an agent, else the configured one.
[[nodiscard]] std::optional<std::string> node_attribute(const ClusterConfig& config, const ClusterState& state,
                                                        const Node& node, std::string_view name);
/// All attributes of the node except the built-in ones.
[[nodiscard]] Attributes node_attributes(const ClusterState& state, const Node& node);
/// Null if the attribute is not set, or not in force yet.
[[nodiscard]] const std::string* attribute_in_force(const ClusterState& state, const AttributeKey& key);

/// The node attribute in which an agent says how suitable its instance is for promotion.
[[nodiscard]] inline std::string promotion_score_name(std::string_view primitive) {
  return "master-" + std::string{primitive};
}

/// The cluster attribute that names the only node on which the primitive may be promoted. DRBD's fence-peer handler
/// sets it while the other copy of the data is outdated.
[[nodiscard]] inline std::string promotion_lock_name(std::string_view primitive) {
  return "promote-only-" + std::string{primitive};
}

/// Merges a write into the shared state, unless the state has a newer write or this one belongs to another boot.
/// Returns true if the state has changed.
bool merge_attribute(ClusterState& state, const AttributeWrite& write);
/// Ends the dampening of that name on all nodes together.
void settle_attribute(ClusterState& state, std::string_view name);

}  // namespace duet
