// SPDX-License-Identifier: Apache-2.0
// See older_peer.hpp.
#include "core/node/services/older_peer.hpp"

#include <fmt/core.h>

#include "core/base/mutant.hpp"

namespace duet::node {

namespace {

std::optional<Feature> feature_of(const ConfigEdit& edit) {
  if (std::holds_alternative<SetAlert>(edit) || std::holds_alternative<DeleteAlerts>(edit)) return Feature::alerts;
  if (std::holds_alternative<CreateClone>(edit) || std::holds_alternative<RemoveClone>(edit)) return Feature::clones;
  if (std::holds_alternative<AddLocationRule>(edit)) return Feature::location_rules;
  if (std::holds_alternative<InitCluster>(edit)) return Feature::service_reports;
  return std::nullopt;
}

const FeatureInfo* feature_barring_entry(const ConfigEntry& entry, std::uint16_t minor) {
  const FeatureInfo* feature = feature_barring_join(entry.config, minor);
  return feature == nullptr && entry.unconfirmed ? feature_barring_join(entry.unconfirmed->before, minor) : feature;
}

}  // namespace

Error older_peer_error(std::string_view what) {
  return {Errc::refused, fmt::format("the other node cannot handle {}", what), "it runs an older version of duet",
          "upgrade the other node first"};
}

std::optional<Error> too_new_to_commit(const ClusterState& state, const ClusterConfig& before,
                                       const std::vector<ConfigEdit>& edits, const Result<ClusterConfig>& edited) {
  if (mutant::active("VM1")) return std::nullopt;
  for (const ConfigEdit& edit : edits) {
    const auto feature = feature_of(edit);
    if (feature && !state.allows(*feature)) return older_peer_error(feature_info(*feature).name);
  }
  for (const FeatureInfo& info : feature_table()) {
    if (!edited || state.allows(info.feature) || info.used_by == nullptr || !info.used_by(*edited)) continue;
    // An older node tolerates what is already there, but refuses the change that adds it.
    if (info.older != OlderNode::keeps || !info.used_by(before)) return older_peer_error(info.name);
    // An older node knows this property, so its finding quotes the value, and another value counts as a new finding.
    const char* strategy = "node-health-strategy";
    if (info.feature == Feature::node_health && before.properties.at(strategy) != edited->properties.at(strategy))
      return older_peer_error(info.name);
  }
  return std::nullopt;
}

std::optional<VersionRefusal> too_old_to_join(const ClusterState& state, const ConfigEntry& committed,
                                              std::string_view peer, std::uint16_t minor) {
  const std::string_view release = release_of_minor(minor);
  if (minor < oldest_minor && !mutant::active("VM3")) {
    return VersionRefusal{
        fmt::format("{0} runs an older version of duet ({1}) and cannot join; on {0}, upgrade to {2} first", peer,
                    release, oldest_release),
        fmt::format("its version, {} (upgrade to {} first)", release, oldest_release)};
  }
  const FeatureInfo* feature = feature_barring_entry(committed, minor);
  if (feature == nullptr && state.prepared) feature = feature_barring_entry(state.prepared->entry, minor);
  if (feature == nullptr) return std::nullopt;
  return VersionRefusal{
      fmt::format("{0} cannot join: the configuration has {1}, and {0} runs an older version of duet; upgrade it", peer,
                  feature->name),
      fmt::format("its version, which has no {}", feature->name)};
}

}  // namespace duet::node
