// SPDX-License-Identifier: Apache-2.0
// See patterns.hpp.
#include "cli/words/patterns.hpp"

#include <regex.h>

#include <algorithm>

#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/model/config/members.hpp"

namespace duet::cli {

namespace {

std::optional<std::string> value_of_type(const std::string& word, const std::string& type) {
  return word.starts_with(type + '%') ? std::optional{word.substr(type.size() + 1)} : std::nullopt;
}

std::unexpected<Failure> invalid_pattern(const std::string& pattern) {
  return usage_failure(formatted("the pattern {} is invalid or too complex", cited(pattern)),
                       "use a POSIX extended expression without back references, such as regexp%^web-");
}

std::unexpected<Failure> nothing_matches(std::string_view kind, const std::string& word) {
  return failure({.code = Exit::not_found,
                  .what = formatted("no {} matches {}", kind, cited(word)),
                  .why = "a pattern applies only to what exists now, and not to the members of groups and clones",
                  .fix = "duet config"});
}

}  // namespace

std::optional<bool> matches_pattern(const std::string& pattern, const std::string& text) {
  // Nested counts and back references take regcomp() and regexec() minutes or gigabytes.
  const bool refers_back = std::ranges::adjacent_find(pattern, [](char a, char b) {
                             return a == '\\' && b >= '1' && b <= '9';
                           }) != pattern.end();
  if (pattern.size() > 200 || refers_back || std::ranges::count(pattern, '{') > 1) return std::nullopt;
  regex_t compiled{};
  if (regcomp(&compiled, pattern.c_str(), REG_EXTENDED | REG_NOSUB) != 0) return std::nullopt;
  const bool matches = regexec(&compiled, text.c_str(), 0, nullptr, 0) == 0;
  regfree(&compiled);
  return matches;
}

std::optional<std::vector<ObjectId>> resources_matching(const ClusterConfig& config, const std::string& pattern) {
  const bool inverted = pattern.starts_with('!');
  std::vector<ObjectId> ids;
  for (const Primitive& primitive : config.primitives) {
    const ObjectId id = outermost(config, primitive.id);
    const auto matches = matches_pattern(pattern.substr(inverted ? 1 : 0), id);
    if (!matches) return std::nullopt;
    if (*matches != inverted && !std::ranges::contains(ids, id)) ids.push_back(id);
  }
  return ids;
}

Outcome<std::vector<ObjectId>> resources_named(const ClusterConfig& config, const std::string& word) {
  if (const auto pattern = value_of_type(word, "regexp")) {
    auto ids = resources_matching(config, *pattern);
    if (!ids) return invalid_pattern(*pattern);
    if (ids->empty()) return nothing_matches("resource", word);
    return std::move(*ids);
  }
  const std::string id = value_of_type(word, "resource").value_or(word);
  return need(config, id, Wanted::resource_or_device).transform([&] { return std::vector{id}; });
}

Outcome<std::vector<NodeId>> nodes_named(const ClusterConfig& config, const std::string& word) {
  const auto pattern = value_of_type(word, "regexp");
  const auto attribute = value_of_type(word, "attrib");
  if (!pattern && !attribute) {
    return find_node(config, value_of_type(word, "node").value_or(word)).transform([](NodeId id) {
      return std::vector{id};
    });
  }
  const auto is_wanted = [&](const auto& pair) { return pair.first + '=' + pair.second == attribute; };
  std::vector<NodeId> ids;
  for (const Node& node : config.nodes) {
    const auto matches =
        pattern ? matches_pattern(*pattern, node.name) : std::ranges::any_of(node.attributes, is_wanted);
    if (!matches) return invalid_pattern(word);
    if (*matches) ids.push_back(node.id);
  }
  if (ids.empty()) return nothing_matches("node", word);
  return ids;
}

}  // namespace duet::cli
