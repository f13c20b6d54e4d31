// SPDX-License-Identifier: Apache-2.0
// See older_peer.hpp.
#include "core/node/services/older_peer.hpp"

#include "core/base/format.hpp"
#include "core/base/mutant.hpp"

namespace duet::node {

std::optional<Error> too_new_to_commit(std::span<const FeatureInfo> features, const ClusterState& state,
                                       const ClusterConfig& edited) {
  const FeatureInfo* feature = unknown_feature(features, edited, state.level);
  if (feature == nullptr || mutant::active("VM1")) return std::nullopt;
  return Error{Errc::refused, formatted("the other node cannot handle {}", feature->name),
               "it runs an older version of duet", "upgrade the other node first"};
}

std::optional<VersionRefusal> too_old_to_join(std::span<const FeatureInfo> features, const ClusterState& state,
                                              const ConfigEntry& committed, std::string_view peer,
                                              std::uint16_t minor) {
  const std::string_view release = release_of_minor(minor);
  if (minor < oldest_minor && !mutant::active("VM3")) {
    return VersionRefusal{
        formatted("{0} runs an older version of duet ({1}) and cannot join; on {0}, upgrade to {2} first", peer,
                  release, oldest_release),
        formatted("its version, {} (upgrade to {} first)", release, oldest_release)};
  }
  const auto unknown_in = [&](const ConfigEntry& entry) {
    const FeatureInfo* found = unknown_feature(features, entry.config, minor);
    return found == nullptr && entry.unconfirmed ? unknown_feature(features, entry.unconfirmed->before, minor) : found;
  };
  const FeatureInfo* feature = unknown_in(committed);
  if (feature == nullptr && state.prepared) feature = unknown_in(state.prepared->entry);
  if (feature == nullptr) return std::nullopt;
  return VersionRefusal{
      formatted("{0} cannot join: the configuration has {1}, and {0} runs an older version of duet; upgrade it", peer,
                feature->name),
      formatted("its version, which has no {}", feature->name)};
}

}  // namespace duet::node
