// SPDX-License-Identifier: Apache-2.0
// An agent's description as JSON.
#include "cli/render/agent_json.hpp"

#include <nlohmann/json.hpp>

#include "status/json_text.hpp"

namespace duet::cli {

namespace {

using Json = nlohmann::ordered_json;

Json parameter_json(const AgentParameter& parameter) {
  return {{"name", parameter.name},
          {"type", parameter.type},
          {"required", parameter.required},
          {"default", parameter.default_value},
          {"options", parameter.options},
          {"deprecated", parameter.deprecated},
          {"replaced_by", parameter.replaced_by},
          {"short_description", parameter.short_description},
          {"long_description", parameter.long_description}};
}

Json operation_json(const AgentAction& action) {
  return {{"action", action.name},
          {"interval", action.interval},
          {"timeout", action.timeout},
          {"role", action.role},
          {"depth", action.depth}};
}

}  // namespace

std::string agent_json(std::string_view name, const AgentMetadata& metadata) {
  Json json{{"schema", "duet.agent/1"},
            {"name", name},
            {"short_description", metadata.short_description},
            {"long_description", metadata.long_description},
            {"parameters", Json::array()},
            {"operations", Json::array()}};
  for (const auto& parameter : metadata.parameters) json["parameters"].push_back(parameter_json(parameter));
  for (const auto& action : metadata.actions) json["operations"].push_back(operation_json(action));
  return json_text(json);
}

}  // namespace duet::cli
