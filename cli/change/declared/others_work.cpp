// SPDX-License-Identifier: Apache-2.0
// See others_work.hpp.
#include "cli/change/declared/others_work.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "core/base/ascii.hpp"
#include "core/base/escape.hpp"
#include "core/model/options.hpp"
#include "core/model/readiness.hpp"

namespace duet::cli {

namespace {

enum class Level : std::uint8_t { cluster, node, defaults, object };
using Holder = std::pair<Level, std::string>;

template <class Config>
auto state_holders(Config& config) {
  std::map<Holder, decltype(&config.properties)> all{{{Level::cluster, ""}, &config.properties},
                                                     {{Level::defaults, ""}, &config.resource_defaults}};
  for (auto& node : config.nodes) all[{Level::node, node.name}] = &node.attributes;
  const auto add = [&](auto& items) {
    for (auto& item : items) all[{Level::object, item.id}] = &item.meta;
  };
  add(config.primitives);
  add(config.groups);
  add(config.clones);
  add(config.devices);
  return all;
}

/// Whether it is an attribute of the operating state, with the value that holds without it.
bool means_normal_operation(Level level, const Attributes::value_type& attribute) {
  const auto& [name, value] = attribute;
  const bool is_off = !parse_bool(value).value_or(true);
  if (level == Level::cluster) return is_off && (name == "maintenance-mode" || name == "stop-all-resources");
  if (level == Level::node) return is_off && (name == "standby" || name == "maintenance");
  if (name == "target-role") return ascii_lower(value) == "started";
  return name == "is-managed" ? parse_bool(value).value_or(false) : is_off && name == "maintenance";
}

/// Whether the attribute would make no difference on this holder of `config`.
bool is_leftover(const ClusterConfig& config, const Holder& holder, const Attributes::value_type& attribute) {
  if (!means_normal_operation(holder.first, attribute)) return false;
  if (holder.first != Level::object) return true;
  const auto differs = [&](const Attributes& outer) {
    const auto found = outer.find(attribute.first);
    return found != outer.end() && !means_normal_operation(Level::object, *found);
  };
  const Group* group = config.group_of(holder.second);
  const Clone* clone = config.clone_around(holder.second);
  return !differs(config.resource_defaults) && (group == nullptr || !differs(group->meta)) &&
         (clone == nullptr || !differs(clone->meta));
}

/// The operating state of `now` that the objects of `config` would have if `config` said nothing about it.
std::vector<KeptState> state_carried_to(const ClusterConfig& now, const ClusterConfig& config) {
  ClusterConfig silent = without_leftovers(without_operating_state(config));
  for (const auto& entry : state_holders(silent)) entry.second->erase("target-role");  // Promoted ends a stop too
  return keep_operating_state(now, silent);
}

void keep_ready_files(const ClusterConfig& now, ClusterConfig& file, std::vector<KeptState>& kept) {
  for (Primitive& item : file.primitives) {
    const Primitive* old = now.primitive(item.id);
    // The agent decides which files the names stand for.
    if (old == nullptr || old->agent != item.agent) continue;
    const auto names = old->meta.find(ready_files_name);
    if (names == old->meta.end() || !item.meta.insert(*names).second) continue;
    kept.push_back({fmt::format("{}={} of {}", ready_files_name, names->second, item.id),
                    fmt::format("duet resource meta {} {}=", item.id, ready_files_name)});
  }
}

void warn_of_uncompared_files(Shell& shell, const Primitive& old, const Primitive& asked) {
  const auto listed = old.meta.find(ready_files_name);
  if (listed == old.meta.end()) return;
  std::vector<std::string> names = listed_names(listed->second);
  std::erase_if(names, [&](const std::string& name) { return names_file(asked.meta, name); });
  if (names.empty()) return;
  std::string text =
      escape_line(fmt::format("the nodes no longer compare these files of {}: {}", old.id, fmt::join(names, ", ")));
  shell.warn(text, fmt::format("unless you mean that, add them to its {} in the file", ready_files_name));
  shell.remarks.push_back(std::move(text));  // for a program that shows only the result in JSON
}

}  // namespace

std::vector<KeptState> operating_state_of(const ClusterConfig& config) {
  return state_carried_to(config, config);
}

ClusterConfig without_leftovers(ClusterConfig config) {
  for (const auto& entry : state_holders(config))
    std::erase_if(*entry.second, [&](const auto& attribute) { return is_leftover(config, entry.first, attribute); });
  return config;
}

void keep_leftovers(const ClusterConfig& now, const ClusterConfig& written, ClusterConfig& asked) {
  const auto places = state_holders(asked);
  for (const auto& [holder, values] : state_holders(now)) {
    const auto place = places.find(holder);
    if (place == places.end()) continue;
    for (const auto& attribute : *values) {
      if (is_leftover(written, holder, attribute)) place->second->insert(attribute);
    }
  }
}

std::vector<KeptState> keep_others_work(const ClusterConfig& now, ClusterConfig& file) {
  std::vector<KeptState> kept = keep_operating_state(now, file);
  keep_ready_files(now, file, kept);
  return kept;
}

void tell_of_others_work(Shell& shell, const ClusterConfig& now, const ClusterConfig& asked) {
  const std::vector<KeptState> before = state_carried_to(now, asked);
  const std::vector<KeptState> after = operating_state_of(asked);
  for (const KeptState& state : before) {
    if (std::ranges::count(after, state.end, &KeptState::end) == 0)
      shell.remark(escape_line("the file ends " + state.what));
  }
  for (const KeptState& state : after) {
    if (std::ranges::count(before, state.what, &KeptState::what) == 0)
      shell.remark(escape_line(fmt::format("the file sets {} (to end it: {})", state.what, state.end)));
  }
  for (const Primitive& item : asked.primitives) {
    if (const Primitive* old = now.primitive(item.id)) warn_of_uncompared_files(shell, *old, item);
  }
}

}  // namespace duet::cli
