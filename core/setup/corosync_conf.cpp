// SPDX-License-Identifier: Apache-2.0
// Typed reading of corosync.conf, name of the cluster, options.
#include "core/setup/corosync_conf.hpp"

#include <algorithm>
#include <optional>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/ip_address.hpp"
#include "core/base/text.hpp"

namespace duet::setup {

namespace {

/// "ring3_addr": 3.
std::optional<unsigned> link_of(std::string_view key) {
  constexpr std::string_view begin = "ring";
  constexpr std::string_view end = "_addr";
  if (key.size() != begin.size() + 1 + end.size() || key.substr(0, begin.size()) != begin) return std::nullopt;
  const char digit = key[begin.size()];
  if (key.substr(begin.size() + 1) != end || digit < '0' || digit > '7') return std::nullopt;
  return static_cast<unsigned>(digit - '0');
}

CorosyncNode node_of(const ConfEntry& section) {
  CorosyncNode node;
  for (const ConfEntry& entry : section.entries) {
    if (entry.kind != ConfEntry::Kind::option) continue;
    const std::string& value = entry.value;
    if (entry.name == "name") node.name = value;
    if (const auto link = link_of(entry.name)) node.addresses[*link] = value;
    if (const auto id = parse_number<std::uint32_t>(value); id && entry.name == "nodeid") node.id = *id;
  }
  node.named = !node.name.empty();
  if (!node.named && !node.addresses.empty()) node.name = node.addresses.begin()->second;
  return node;
}

bool is_local(const std::string& address) {
  const auto number = net::parse_address(address);
  return number ? number->is_loopback() : address == "localhost";
}

}  // namespace

std::vector<CorosyncNode> nodes_of(const ConfEntry& conf) {
  std::vector<CorosyncNode> nodes;
  for (const ConfEntry* section : find_sections(conf, "nodelist.node")) nodes.push_back(node_of(*section));
  return nodes;
}

namespace {

std::string value_of(const ConfEntry& conf, std::string_view path) {
  const std::string* found = find_option(conf, path);
  return found == nullptr ? std::string{} : *found;
}

}  // namespace

std::string cluster_name_of(const ConfEntry& conf) {
  return value_of(conf, "totem.cluster_name");
}

std::string cluster_of(const ConfEntry& conf) {
  const auto nodes = nodes_of(conf);
  const bool reaches_others = std::any_of(nodes.begin(), nodes.end(), [](const CorosyncNode& node) {
    return std::any_of(node.addresses.begin(), node.addresses.end(),
                       [](const auto& link) { return !is_local(link.second); });
  });
  if (!reaches_others) return {};
  const std::string name = cluster_name_of(conf);
  return name.empty() ? "unnamed" : name;
}

Result<void> check_cluster_name(std::string_view name) {
  const bool good = std::all_of(name.begin(), name.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '.' ||
           c == '-';
  });
  if (good && !name.empty() && name.size() <= cluster_name_max) return {};
  return fail(Errc::invalid_argument, formatted("'{}' cannot be the name of a cluster", escape_line(name, 80)),
              formatted("allowed: letters, digits, _ . and -, at most {} characters", cluster_name_max));
}

Result<void> rename_cluster(ConfEntry& conf, std::string_view name) {
  DUET_TRY(check_cluster_name(name));
  const std::string now = cluster_name_of(conf);
  if (now == name) return fail(Errc::unchanged, formatted("the cluster is named {}", name));
  const std::string before = value_of(conf, former_names);
  if (!now.empty()) set_option(conf, former_names, before.empty() ? now : before + ' ' + now);
  set_option(conf, "totem.cluster_name", name);
  return {};
}

Result<void> update_options(ConfEntry& conf, OptionGroup group, const OptionPairs& pairs) {
  ConfEntry changed = conf;
  for (const auto& [name, value] : pairs) {
    const auto option = DUET_TRY(check_option(group, name, value));
    if (value.empty()) {
      remove_option(changed, path_of(*option));
    } else {
      set_option(changed, path_of(*option), value);
    }
  }
  if (changed == conf) return fail(Errc::unchanged, "corosync.conf has these options already");
  conf = std::move(changed);
  return {};
}

}  // namespace duet::setup
