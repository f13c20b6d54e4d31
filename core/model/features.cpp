// SPDX-License-Identifier: Apache-2.0
// See features.hpp.
#include "core/model/features.hpp"

#include <algorithm>
#include <array>

#include "core/model/dlm.hpp"
#include "core/model/group_order.hpp"
#include "core/model/lone_start.hpp"
#include "core/model/meta_options.hpp"
#include "core/model/node_health.hpp"
#include "core/model/service_check.hpp"
#include "core/model/tickle.hpp"
#include "core/model/without_effect.hpp"

namespace duet {

namespace {

bool has_demote_on_failure(const ClusterConfig& config) {
  return std::ranges::any_of(config.primitives, [](const Primitive& primitive) {
    return std::ranges::count(primitive.operations, OnFail::demote, &Operation::on_fail) > 0;
  });
}

bool has_escaped_unit_names(const ClusterConfig& config) {
  return std::ranges::any_of(config.primitives, [](const Primitive& primitive) {
    return primitive.agent.type.find_first_of("\\:") != std::string::npos;
  });
}

/// Version 0.1.0 appends ".service" to such unit names, and so would probe and stop another unit.
bool has_further_unit_types(const ClusterConfig& config) {
  return std::ranges::any_of(config.primitives, [](const Primitive& primitive) {
    const AgentRef& agent = primitive.agent;
    return agent.may_be_unit() &&
           (agent.type.ends_with(".target") || agent.type.ends_with(".swap") || agent.type.ends_with(".automount"));
  });
}

bool has_webhook_formats(const ClusterConfig& config) {
  const auto has_format = [](const auto& object) { return object.options.contains("format"); };
  return std::ranges::any_of(config.alerts, [&](const Alert& alert) {
    return alert.path.empty() && (has_format(alert) || std::ranges::any_of(alert.recipients, has_format));
  });
}

constexpr auto all_features = std::to_array<FeatureInfo>({
    {Feature::device_tests, "tests of fence devices", 1},
    {Feature::refined_results, "the newer rules for results of agents", 2},
    {Feature::live_changes, "live migration and reload", 2},
    {Feature::agent_attributes, "attributes that agents write", 2},
    {Feature::wider_digest, "the wider digest of the shared state", 2},
    {Feature::empty_epoch_yields, "the newer choice of the donor", 2},
    {Feature::unclone_refuses_starts, "the refusal of starts while a clone is removed", 3},
    {Feature::fitness, "the fitness of nodes", 3},
    {Feature::large_changes, "a change of more than 64 KiB or 1,000 edits", 3},
    {Feature::lasting_moves, "the newer rules for the end of a move", 3},
    {Feature::forgotten_deletions, "the removal of deleted attributes", 3},
    {Feature::successors, "the successor of a lost promoted instance", 3},
    {Feature::inconclusive_probes, "the newer rules for a failed probe", 4},
    {Feature::service_reports, "the readiness of nodes", 4},
    {Feature::move_records, "the records of moves", 4},
    {Feature::healing, "retries of failed starts", 5},
    {Feature::address_reports, "the reports on floating addresses", 5},
    {Feature::test_verdicts, "the verdicts of configuration tests", 5},
    {Feature::undone_changes, "the rule for a parameter that is changed back", 5},
    {Feature::join_history, "the times of joins and earlier fencings", 5},
    {Feature::alerts, "alerts", 2, [](const ClusterConfig& config) { return !config.alerts.empty(); },
     OlderNode::keeps},
    // Validation allows roles only in constraints on clones.
    {Feature::clones, "clones", 2, [](const ClusterConfig& config) { return !config.clones.empty(); }},
    {Feature::demote_on_failure, "on-fail=demote", 2, has_demote_on_failure},
    {Feature::location_rules, "location rules", 2, [](const ClusterConfig& config) { return !config.rules.empty(); }},
    {Feature::tuning_properties, "tuning properties of Pacemaker", 2, has_tuning_properties},
    {Feature::device_locations, "location constraints on fence devices", 2, has_device_locations},
    {Feature::group_repeats, "constraints that repeat a group", 2, has_group_repeats},
    {Feature::escaped_unit_names, "unit names with a backslash or colon", 2, has_escaped_unit_names},
    {Feature::further_unit_types, "target, swap or automount units", 2, has_further_unit_types},
    {Feature::power_state_check, "the property power-state-check", 2,
     [](const ClusterConfig& config) { return config.properties.contains("power-state-check"); }, OlderNode::keeps},
    {Feature::service_checks, "service checks", 3, has_service_checks, OlderNode::keeps},
    {Feature::lone_start, "the property lone-start", 3,
     [](const ClusterConfig& config) { return config.properties.contains(lone_start_property); }, OlderNode::keeps},
    {Feature::webhook_formats, "the formats of webhooks", 3, has_webhook_formats, OlderNode::keeps},
    {Feature::node_health, "a node-health-strategy", 3, has_health_strategy, OlderNode::keeps},
    {Feature::readiness_settings, "ready-test and ready-files", 4, has_meta_of<Feature::readiness_settings>,
     OlderNode::keeps},
    {Feature::tickled_clients, tickle_name, 4, has_meta_of<Feature::tickled_clients>, OlderNode::keeps},
    {Feature::retry_settings, retry_name, 5,
     [](const ClusterConfig& config) {
       return config.properties.contains(retry_name) || has_meta_of<Feature::retry_settings>(config);
     },
     OlderNode::keeps},
    {Feature::failback_delay, failback_delay_name, 5, has_meta_of<Feature::failback_delay>, OlderNode::keeps},
    {Feature::check_scripts, "check-script", 5, has_meta_of<Feature::check_scripts>, OlderNode::keeps},
    {Feature::unordered_groups, "groups with ordered=false", 5, has_unordered_groups, OlderNode::keeps},
    {Feature::dlm, "DLM", 4, [](const ClusterConfig& config) { return dlm_resource(config) != nullptr; },
     OlderNode::keeps},
});

}  // namespace

std::span<const FeatureInfo> feature_table() {
  return all_features;
}

const FeatureInfo& feature_info(Feature feature) {
  return all_features.at(static_cast<std::size_t>(feature));
}

bool minor_knows(std::uint16_t minor, Feature feature) {
  return minor >= feature_info(feature).first_minor;
}

const FeatureInfo* feature_barring_join(const ClusterConfig& config, std::uint16_t minor) {
  const auto* const found = std::ranges::find_if(all_features, [&](const FeatureInfo& info) {
    return info.first_minor > minor && info.older == OlderNode::cannot_join && info.used_by != nullptr &&
           info.used_by(config);
  });
  return found == all_features.end() ? nullptr : found;
}

std::string_view export_schema(const ClusterConfig& config) {
  return feature_barring_join(config, 1) == nullptr ? "duet.config/1" : "duet.config/2";
}

std::string_view release_of_minor(std::uint16_t minor) {
  constexpr std::array<std::string_view, stream_minor> releases{"", "0.1.0", "0.2.0", "0.3.0", "0.4.0"};
  return minor < releases.size() ? releases.at(minor) : "";
}

}  // namespace duet
