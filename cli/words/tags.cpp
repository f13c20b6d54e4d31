// SPDX-License-Identifier: Apache-2.0
// See tags.hpp.
#include "cli/words/tags.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "cli/words/lookup.hpp"
#include "core/model/config/members.hpp"
#include "core/model/state/agent_calls.hpp"

namespace duet::cli {

namespace {

template <class Config, class Visit>
void for_each_taggable(Config& config, Visit visit) {
  std::ranges::for_each(config.primitives, visit);
  std::ranges::for_each(config.groups, visit);
  std::ranges::for_each(config.clones, visit);
}

}  // namespace

Tags tags_of(const ClusterConfig& config) {
  std::set<std::tuple<std::string, std::uint64_t, ObjectId>> entries;
  for_each_taggable(config, [&](const auto& object) {
    for (const auto& [name, position] : object.meta) {
      if (!name.starts_with(tag_prefix)) continue;
      entries.emplace(name.substr(tag_prefix.size()), whole_number(position).value_or(0), object.id);
    }
  });
  Tags tags;
  for (const auto& [tag, position, id] : entries) tags[tag].push_back(id);
  return tags;
}

std::vector<std::string> with_tags_expanded(const ClusterConfig& config, const std::vector<std::string>& ids) {
  const Tags tags = tags_of(config);
  std::vector<std::string> expanded;
  for (const std::string& id : ids) {
    const bool is_tag = tags.contains(id) && primitives_of(config, id).empty();
    for (const std::string& one : is_tag ? tags.at(id) : std::vector{id}) {
      if (!std::ranges::contains(expanded, one)) expanded.push_back(one);
    }
  }
  return expanded;
}

void keep_notes(const Attributes& now, Attributes& asked) {
  for (const auto& [name, value] : now) {
    if (name.starts_with(tag_prefix) || name.starts_with(utilization_prefix) || name == description_name)
      asked.emplace(name, value);
  }
}

void set_tag(ClusterConfig& config, const std::string& tag, const std::vector<ObjectId>& members) {
  const std::string name = std::string{tag_prefix} + tag;
  for_each_taggable(config, [&](auto& object) {
    object.meta.erase(name);
    const auto found = std::ranges::find(members, object.id);
    if (found != members.end()) object.meta[name] = std::to_string(found - members.begin() + 1);
  });
}

}  // namespace duet::cli
