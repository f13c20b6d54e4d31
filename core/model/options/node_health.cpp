// SPDX-License-Identifier: Apache-2.0
// See node_health.hpp.
#include "core/model/options/node_health.hpp"

#include <algorithm>
#include <array>

#include "core/base/escape.hpp"
#include "core/base/text.hpp"
#include "core/model/state/node_attributes.hpp"

namespace duet {

namespace {

std::string health_property(const ClusterConfig& config, const std::string& name, const char* otherwise) {
  const auto found = config.properties.find("node-health-" + name);
  return found == config.properties.end() ? otherwise : found->second;
}

std::string health_strategy(const ClusterConfig& config) {
  return ascii_lower(health_property(config, "strategy", "none"));
}

}  // namespace

bool is_health_strategy(std::string_view word) {
  constexpr std::array<std::string_view, 5> all{"none", "migrate-on-red", "only-green", "progressive", "custom"};
  return std::ranges::contains(all, ascii_lower(word));
}

bool has_health_strategy(const ClusterConfig& config) {
  return health_strategy(config) != "none";
}

Score attribute_score(const ClusterConfig& config, std::string_view value) {
  const std::string colour = ascii_lower(value);
  if (colour != "red" && colour != "yellow" && colour != "green") return Score::parse(value).value_or(Score{});
  const std::string strategy = health_strategy(config);
  if (strategy == "none") return {};
  const bool bans = colour == "red" || (colour == "yellow" && strategy == "only-green");
  const Score usual = bans ? Score::minus_infinity() : Score{};
  if (strategy != "progressive" && strategy != "custom") return usual;
  return Score::parse(health_property(config, colour, "")).value_or(usual);
}

NodeHealth node_health(const ClusterConfig& config, const ClusterState& state, const Node& node) {
  const std::string strategy = health_strategy(config);
  NodeHealth health;
  if (strategy == "none" || strategy == "custom") return health;
  if (strategy == "progressive") health.score = Score::parse(health_property(config, "base", "")).value_or(Score{});
  Score lowest = health.score;
  health.worst = "node-health-base is " + lowest.text();
  for (const auto& [name, value] : node_attributes(state, node)) {
    if (!name.starts_with(health_prefix)) continue;
    const Score score = attribute_score(config, value);
    health.score = health.score + score;
    if (score < lowest) health.worst = escape_line(name, 80) + " is " + escape_line(value, 20);
    lowest = std::min(lowest, score);
  }
  return health;
}

}  // namespace duet
