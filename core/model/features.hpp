// SPDX-License-Identifier: Apache-2.0
// What each minor version of the stream has added. A pair uses only the features that both of its nodes know.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "core/model/config.hpp"

namespace duet {

/// The minor version of the stream in this build. A released minor version is frozen (proto/frozen.txt).
inline constexpr std::uint16_t stream_minor = 5;
/// The floor: a peer with a lower minor is refused. debian/refuse-older.sh names the same release.
inline constexpr std::uint16_t oldest_minor = 5;
inline constexpr std::string_view oldest_release = "0.5.0";

enum class Feature : std::uint8_t {
  // Messages, and rules that both nodes must apply alike (S16).
  device_tests,
  refined_results,  ///< `unavailable`, `unproven`, `quick_failures`, and monitors of stopped resources
  live_changes,     ///< migration and reload
  agent_attributes,
  wider_digest,
  empty_epoch_yields,  ///< in the choice of the donor
  unclone_refuses_starts,
  fitness,  ///< includes the provisional standby
  large_changes,
  lasting_moves,
  forgotten_deletions,
  successors,
  inconclusive_probes,
  service_reports,  ///< readiness, the verdicts of checks, and `unanswered_starts`
  move_records,
  healing,  ///< retries of failed starts, and placement beside an instance that answers
  address_reports,
  test_verdicts,   ///< `Readiness::tests`, and the quotes of its faults
  undone_changes,  ///< `outdated_parameters`
  join_history,
  // Parts of a configuration.
  alerts,
  clones,
  demote_on_failure,
  location_rules,
  tuning_properties,
  device_locations,
  group_repeats,
  escaped_unit_names,
  further_unit_types,
  power_state_check,
  service_checks,
  lone_start,
  webhook_formats,
  node_health,
  readiness_settings,
  tickled_clients,
  retry_settings,
  failback_delay,
  check_scripts,
  unordered_groups,
  dlm,
};

/// What a node that does not know a feature does with a configuration that uses it.
enum class OlderNode : std::uint8_t {
  keeps,  ///< the node preserves the feature in its own changes
  cannot_join,
};

struct FeatureInfo {
  Feature feature;
  std::string_view name;  ///< fits "cannot handle ..." and "the configuration has ..."
  std::uint16_t first_minor;
  bool (*used_by)(const ClusterConfig&) = nullptr;  ///< null: not a configuration feature
  OlderNode older = OlderNode::cannot_join;
};

/// All features, in the order of the enumeration.
[[nodiscard]] std::span<const FeatureInfo> feature_table();
[[nodiscard]] const FeatureInfo& feature_info(Feature feature);
[[nodiscard]] bool minor_knows(std::uint16_t minor, Feature feature);

/// The first feature for which a node of that minor must not be given `config`; null if there is none.
[[nodiscard]] const FeatureInfo* feature_barring_join(const ClusterConfig& config, std::uint16_t minor);
/// The oldest schema of an export whose readers can be given `config`. They ignore keys that they do not know.
[[nodiscard]] std::string_view export_schema(const ClusterConfig& config);

/// The earlier release that speaks that minor; empty if there is none.
[[nodiscard]] std::string_view release_of_minor(std::uint16_t minor);

}  // namespace duet
