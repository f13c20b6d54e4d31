// SPDX-License-Identifier: Apache-2.0
// Node health: agents report in attributes named #health..., and node-health-strategy turns those into a score.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/model/state/state.hpp"

namespace duet {

inline constexpr std::string_view health_prefix = "#health";

struct NodeHealth {
  Score score;             ///< added to each resource's score on the node
  std::string worst = {};  ///< the attribute with the lowest score: "#health-cpu is red"
};

[[nodiscard]] bool is_health_strategy(std::string_view word);
/// Whether node-health-strategy has a value other than "none".
[[nodiscard]] bool has_health_strategy(const ClusterConfig& config);
/// A score, or red, yellow or green as the strategy values them. Anything else counts as 0.
[[nodiscard]] Score attribute_score(const ClusterConfig& config, std::string_view value);
[[nodiscard]] NodeHealth node_health(const ClusterConfig& config, const ClusterState& state, const Node& node);

}  // namespace duet
