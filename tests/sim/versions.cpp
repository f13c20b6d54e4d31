// SPDX-License-Identifier: Apache-2.0
// See versions.hpp.
#include "tests/sim/versions.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/invariant.hpp"
#include "tests/sim/world.hpp"

namespace duet::sim {

namespace {

bool has_made_up_setting(const ClusterConfig& config) {
  return config.properties.contains(made_up_setting);
}

std::uint16_t minor_of_peer(SimNode& node) {
  return node.world().node(1 - node.index()).minor;
}

}  // namespace

std::span<const FeatureInfo> simulated_features() {
  static const std::vector<FeatureInfo> all = [] {
    std::vector<FeatureInfo> rows{{made_up_setting, made_up_minor, has_made_up_setting}};
    for (const FeatureInfo& row : feature_table()) rows.push_back(row);
    return rows;
  }();
  return all;
}

void install(SimNode& node, std::uint16_t minor) {
  if (std::exchange(node.minor, minor) != minor) node.kill_duetd(200ms);
}

void upgrade(SimNode& node) {
  install(node, std::max({stream_minor, node.minor, minor_of_peer(node)}));
}

bool may_be_refused(SimNode& node) {
  return node.minor < oldest_minor || (node.minor < made_up_minor && minor_of_peer(node) == made_up_minor);
}

void check_known_to(std::uint16_t minor, const NodeCore& core) {
  DUET_INVARIANT(core.state().level <= minor);
  DUET_INVARIANT(minor == made_up_minor || !has_made_up_setting(core.committed().config));
}

}  // namespace duet::sim
