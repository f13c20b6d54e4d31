// SPDX-License-Identifier: Apache-2.0
// See schema.hpp.
#include "tests/unit/cli/schema.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

namespace duet::cli::test {

namespace {

using Json = nlohmann::json;

bool has_type(const Json& value, const std::string& type) {
  if (type == "object") return value.is_object();
  if (type == "array") return value.is_array();
  if (type == "string") return value.is_string();
  if (type == "boolean") return value.is_boolean();
  return type == "integer" && value.is_number_integer();
}

class Checker {
 public:
  explicit Checker(const Json& root) : root_{root} {}

  void check(const Json& schema, const Json& value, const std::string& at) {
    if (schema.contains("$ref")) {
      const std::string name = schema["$ref"].get<std::string>().substr(std::string{"#/$defs/"}.size());
      return check(root_["$defs"][name], value, at);
    }
    if (schema.contains("anyOf")) return any(schema["anyOf"], value, at);
    if (!has_type(value, schema["type"])) return complain(at + " is no " + schema["type"].get<std::string>());
    const Json allowed = schema.value("enum", Json::array());
    if (!allowed.empty() && std::find(allowed.begin(), allowed.end(), value) == allowed.end()) {
      complain(at + " is " + value.dump());
    }
    if (value.is_object()) object(schema, value, at);
    for (std::size_t i = 0; value.is_array() && i < value.size(); ++i) {
      check(schema["items"], value[i], at + "[" + std::to_string(i) + "]");
    }
  }

  std::vector<std::string> wrong;

 private:
  void complain(std::string text) { wrong.push_back(std::move(text)); }

  /// What is wrong is told of the last one.
  void any(const Json& schemas, const Json& value, const std::string& at) {
    const std::size_t before = wrong.size();
    for (const Json& schema : schemas) {
      wrong.resize(before);
      check(schema, value, at);
      if (wrong.size() == before) return;
    }
  }

  void object(const Json& schema, const Json& value, const std::string& at) {
    for (const auto& key : schema.value("required", Json::array())) {
      if (!value.contains(key.get<std::string>())) complain(at + "." + key.get<std::string>() + " is missing");
    }
    const Json known = schema.value("properties", Json::object());
    for (const auto& [key, part] : value.items()) {
      if (known.contains(key)) {
        check(known[key], part, at + "." + key);
      } else if (schema.contains("additionalProperties")) {
        check(schema["additionalProperties"], part, at + "." + key);
      } else {
        complain(at + "." + key + " is not in the schema");
      }
    }
  }

  const Json& root_;
};

Json read_schema(const std::filesystem::path& path) {
  std::ifstream file{path};
  return file ? Json::parse(file) : Json{};
}

}  // namespace

std::string schema_of(const std::string& output) {
  const Json value = Json::parse(output, nullptr, false);
  return value.is_object() ? value.value("schema", "") : "";
}

std::vector<std::string> against_schema(const std::string& output) {
  const std::string id = schema_of(output);
  if (!id.starts_with("duet.")) return {"no JSON object with a schema of ours"};
  const std::string name = id.substr(5, id.find('/') - 5);
  const Json schema = read_schema(std::filesystem::path{DUET_SCHEMAS} / (name + ".json"));
  if (!schema.is_object() || schema["$id"] != id) return {"docs/schema has no file for " + id};
  Checker checker{schema};
  checker.check(schema, Json::parse(output), name);
  return std::move(checker.wrong);
}

std::vector<std::string> described_schemas() {
  std::vector<std::string> ids;
  for (const auto& file : std::filesystem::directory_iterator{DUET_SCHEMAS})
    ids.push_back(read_schema(file.path())["$id"].get<std::string>());
  std::sort(ids.begin(), ids.end());
  return ids;
}

}  // namespace duet::cli::test
