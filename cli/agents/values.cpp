// SPDX-License-Identifier: Apache-2.0
// Values against types of the metadata.
#include "cli/agents/values.hpp"

#include <algorithm>

#include "cli/words/words.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/text.hpp"
#include "core/model/options/options.hpp"

namespace duet::cli {

namespace {

bool is_integer(std::string_view value) {
  if (value.starts_with('-') || value.starts_with('+')) value.remove_prefix(1);
  return !value.empty() && std::all_of(value.begin(), value.end(), [](char c) { return c >= '0' && c <= '9'; });
}

std::string wrong_for_type(const AgentParameter& parameter, std::string_view value) {
  if (value.empty()) return {};
  if (parameter.type == "boolean") return parse_bool(value) ? "" : "true or false";
  if (parameter.type == "integer") return is_integer(value) ? "" : "a whole number";
  if (parameter.type == "second") return parse_duration(value) ? "" : "a time: 30, 30s, 2min";
  if (parameter.type == "select" && !parameter.options.empty()) {
    const auto same = [&](const std::string& option) { return ascii_lower(option) == ascii_lower(value); };
    const bool known = same(parameter.default_value) || std::ranges::any_of(parameter.options, same);
    return known ? "" : "one of: " + join(parameter.options, ", ");
  }
  return {};
}

}  // namespace

std::string wrong_value(const AgentParameter& parameter, std::string_view value) {
  // Real agents declare a time as an integer, or a path as a boolean. Their own default shows that the type is wrong.
  if (!wrong_for_type(parameter, parameter.default_value).empty()) return {};
  return wrong_for_type(parameter, value);
}

std::string replacement(const AgentMetadata& metadata, const AgentParameter& parameter) {
  if (!parameter.replaced_by.empty()) return parameter.replaced_by;
  const auto newer = std::find_if(metadata.parameters.begin(), metadata.parameters.end(),
                                  [&](const AgentParameter& other) { return other.obsoletes == parameter.name; });
  return newer == metadata.parameters.end() ? "" : newer->name;
}

}  // namespace duet::cli
