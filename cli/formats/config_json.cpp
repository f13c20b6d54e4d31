// SPDX-License-Identifier: Apache-2.0
// The configuration as JSON, schema duet.config/2.
#include <nlohmann/json.hpp>

#include "cli/formats/alert_text.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/formats/constraint_json.hpp"
#include "cli/formats/field_json.hpp"
#include "core/message/secret_use.hpp"
#include "core/model/config/clone.hpp"
#include "status/json_text.hpp"

namespace duet::cli {

namespace {

using Json = nlohmann::ordered_json;

Json whole(const ClusterConfig& config, Secrets secrets) {
  const FieldWriter writer{config, secrets};
  Json json{{"schema", "duet.config/2"}, {"name", config.name}};
  json["nodes"] = writer.list(config.nodes);
  json["properties"] = writer.pairs(config.properties);
  json["resource_defaults"] = writer.pairs(config.resource_defaults);
  json["operation_defaults"] = writer.pairs(config.operation_defaults);
  json["resources"] = writer.list(config.primitives);
  json["groups"] = writer.list(config.groups);
  if (!config.clones.empty()) json["clones"] = writer.list(config.clones);
  json["devices"] = writer.list(config.devices);
  json["levels"] = writer.list(config.levels);
  json["constraints"] = constraints_by_type(config);
  if (!config.alerts.empty()) json["alerts"] = alerts_json(config.alerts, secrets);
  return json;
}

}  // namespace

std::string config_json(const ClusterConfig& config, Secrets secrets) {
  return json_text(whole(config, secrets));
}

std::string backup_json(const ClusterConfig& config) {
  Json json = whole(config, Secrets::hidden);
  for (const auto& [place, reference] : references_by_place(config)) json["secret_references"][place] = reference;
  return json_text(json);
}

std::string config_part_json(std::string_view schema, const ClusterConfig& config,
                             std::initializer_list<std::string_view> parts) {
  const Json all = whole(config, Secrets::hidden);
  Json json{{"schema", schema}};
  for (const auto part : parts) {
    if (all.contains(part)) json[std::string{part}] = all.at(std::string{part});
  }
  return json_text(json);
}

}  // namespace duet::cli
