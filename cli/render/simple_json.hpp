// SPDX-License-Identifier: Apache-2.0
// Small JSON answers: a schema name and one level of names, lists or findings.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/model/config/config.hpp"
#include "core/model/options/options.hpp"

namespace duet::cli {

/// {"schema": SCHEMA, KEY: {name: value, ...}}
[[nodiscard]] std::string names_json(std::string_view schema, std::string_view key, const Attributes& values);
/// {"schema": SCHEMA, KEY: [...]}
[[nodiscard]] std::string list_json(std::string_view schema, std::string_view key,
                                    const std::vector<std::string>& values);
/// {"schema": SCHEMA, KEY: {name: [...], ...}}
[[nodiscard]] std::string lists_json(std::string_view schema, std::string_view key,
                                     const std::map<std::string, std::vector<std::string>>& values);
/// {"schema": SCHEMA, KEY: {name: {name: value, ...}, ...}}
[[nodiscard]] std::string tables_json(std::string_view schema, std::string_view key,
                                      const std::map<std::string, Attributes>& values);
/// Schema duet.property-descriptions/1.
[[nodiscard]] std::string property_descriptions_json(const std::vector<const PropertyInfo*>& properties);
/// Schema duet.version/1.
[[nodiscard]] std::string version_json(std::string_view version, const std::vector<std::string>& capabilities);
/// Schema duet.fencekey/1: a key by its fingerprint.
[[nodiscard]] std::string fence_key_json(std::string_view file, std::size_t bytes, std::string_view fingerprint);
/// What an agent did when it was called by hand.
struct OperationResult {
  std::string resource;
  std::string agent;
  std::string action;
  std::string node;
  int exit_code = 0;
  std::string meaning;              ///< of the exit code
  std::vector<std::string> output;  ///< its lines
};
/// Schema duet.operation/1.
[[nodiscard]] std::string operation_json(const OperationResult& result);
/// Schema duet.uidgid/1: pairs of user and group, one of which may be empty.
[[nodiscard]] std::string access_json(const std::vector<std::pair<std::string, std::string>>& entries);
/// Schema duet.answer/1: yes or no.
[[nodiscard]] std::string answer_json(bool yes);
/// Schema duet.verify/1.
[[nodiscard]] std::string findings_json(const std::vector<Finding>& findings, bool valid);
/// Schema duet.why/1: the explanation in lines.
[[nodiscard]] std::string explanation_json(const std::string& text, bool as_wanted);
/// Schema duet.failcounts/1: resource -> node -> count; 1000000 is INFINITY.
[[nodiscard]] std::string failcounts_json(const std::map<std::string, std::map<std::string, std::int32_t>>& counts);

}  // namespace duet::cli
