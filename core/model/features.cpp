// SPDX-License-Identifier: Apache-2.0
// See features.hpp.
#include "core/model/features.hpp"

#include <algorithm>
#include <array>

#include "core/model/config/scripts.hpp"
#include "core/model/config/stateless.hpp"

namespace duet {

std::span<const FeatureInfo> feature_table() {
  // A row goes when the floor reaches its minor.
  static constexpr auto rows = std::to_array<FeatureInfo>({
      {"trackers or notify scripts", scripts_minor, uses_scripts},
      {"stateless services without a fence device", stateless_pair_minor, has_stateless_without_device},
  });
  return rows;
}

const FeatureInfo* unknown_feature(std::span<const FeatureInfo> features, const ClusterConfig& config,
                                   std::uint16_t minor) {
  const auto found = std::ranges::find_if(
      features, [&](const FeatureInfo& info) { return info.first_minor > minor && info.used_by(config); });
  return found == features.end() ? nullptr : &*found;
}

std::string_view release_of_minor(std::uint16_t minor) {
  constexpr auto releases = std::to_array<std::string_view>({"", "0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0"});
  return minor < releases.size() ? releases.at(minor) : "";
}

}  // namespace duet
