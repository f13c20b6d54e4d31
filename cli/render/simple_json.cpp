// SPDX-License-Identifier: Apache-2.0
// Small JSON answers.
#include "cli/render/simple_json.hpp"

#include <nlohmann/json.hpp>

#include "cli/words/words.hpp"
#include "core/base/text.hpp"
#include "status/json_text.hpp"

namespace duet::cli {

namespace {

using Json = nlohmann::ordered_json;

}  // namespace

std::string names_json(std::string_view schema, std::string_view key, const Attributes& values) {
  Json json{{"schema", schema}};
  json[std::string{key}] = values;
  if (values.empty()) json[std::string{key}] = Json::object();
  return json_text(json);
}

std::string list_json(std::string_view schema, std::string_view key, const std::vector<std::string>& values) {
  Json json{{"schema", schema}};
  json[std::string{key}] = values;
  return json_text(json);
}

std::string lists_json(std::string_view schema, std::string_view key,
                       const std::map<std::string, std::vector<std::string>>& values) {
  Json json{{"schema", schema}};
  json[std::string{key}] = values;
  return json_text(json);
}

std::string tables_json(std::string_view schema, std::string_view key,
                        const std::map<std::string, Attributes>& values) {
  Json json{{"schema", schema}, {key, Json::object()}};
  for (const auto& [name, table] : values) json[std::string{key}][name] = table;
  return json_text(json);
}

std::string property_descriptions_json(const std::vector<const PropertyInfo*>& properties) {
  Json json{{"schema", "duet.property-descriptions/1"}, {"properties", Json::array()}};
  for (const auto* property : properties) {
    json["properties"].push_back({{"name", property->name},
                                  {"also", property->alias},
                                  {"allowed", property->type},
                                  {"default", property->default_value},
                                  {"description", property->help}});
  }
  return json_text(json);
}

std::string version_json(std::string_view version, const std::vector<std::string>& capabilities) {
  return json_text({{"schema", "duet.version/1"}, {"version", version}, {"capabilities", capabilities}});
}

std::string fence_key_json(std::string_view file, std::size_t bytes, std::string_view fingerprint) {
  return json_text(
      {{"schema", "duet.fencekey/1"}, {"key", {{"file", file}, {"bytes", bytes}, {"fingerprint", fingerprint}}}});
}

std::string operation_json(const OperationResult& result) {
  return json_text({{"schema", "duet.operation/1"},
                    {"resource", result.resource},
                    {"agent", result.agent},
                    {"action", result.action},
                    {"node", result.node},
                    {"exit_code", result.exit_code},
                    {"meaning", result.meaning},
                    {"output", result.output}});
}

std::string access_json(const std::vector<std::pair<std::string, std::string>>& entries) {
  Json json{{"schema", "duet.uidgid/1"}, {"entries", Json::array()}};
  for (const auto& [uid, gid] : entries) json["entries"].push_back({{"uid", uid}, {"gid", gid}});
  return json_text(json);
}

std::string answer_json(bool yes) {
  return json_text({{"schema", "duet.answer/1"}, {"answer", yes}});
}

std::string findings_json(const std::vector<Finding>& findings, bool valid) {
  Json json{{"schema", "duet.verify/1"}, {"valid", valid}, {"findings", Json::array()}};
  for (const auto& finding : findings) {
    json["findings"].push_back({{"severity", finding.is_error() ? "error" : "warning"},
                                {"subject", finding.subject},
                                {"text", finding.text},
                                {"fix", finding.fix},
                                {"code", to_string(finding.code)}});
  }
  return json_text(json);
}

std::string explanation_json(const std::string& text, bool as_wanted) {
  Json json{{"schema", "duet.why/1"}, {"as_wanted", as_wanted}, {"lines", Json::array()}};
  for (const auto line : split(text, '\n')) json["lines"].push_back(line);
  return json_text(json);
}

std::string failcounts_json(const std::map<std::string, std::map<std::string, std::int32_t>>& counts) {
  Json json{{"schema", "duet.failcounts/1"}, {"resources", Json::object()}};
  for (const auto& [resource, nodes] : counts) json["resources"][resource] = nodes;
  return json_text(json);
}

}  // namespace duet::cli
