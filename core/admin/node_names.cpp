// SPDX-License-Identifier: Apache-2.0
// See node_names.hpp.
#include "core/admin/node_names.hpp"

#include <algorithm>

#include "core/admin/common.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/rule.hpp"
#include "core/model/options/option_names.hpp"

namespace duet {

namespace {

std::string with_word_replaced(std::string text, std::string_view word, std::string_view by) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::size_t size = std::min(text.find_first_of(" \t,;:=", at), text.size()) - at;
    const bool found = text.compare(at, size, word) == 0;
    if (found) text.replace(at, size, by);
    at += found ? by.size() : size;
  }
  return text;
}

void rename_in_rule(Rule& rule, const Node& was, const Node& now) {
  for (Rule& part : rule.parts) rename_in_rule(part, was, now);
  if (rule.attribute == "#uname" && same_word(rule.value, was.name)) rule.value = now.name;
}

/// `resource ban` and `constraint location` find their own constraints by these ids.
void rename_in_id(const ClusterConfig& config, LocationConstraint& location, const Node& was, const Node& now) {
  for (const std::string& prefix : {"cli-ban-" + location.resource + "-on-", "location-" + location.resource + "-"}) {
    if (!(location.id + '-').starts_with(prefix + was.name + '-')) continue;
    std::string id = location.id;
    id.replace(prefix.size(), was.name.size(), now.name);
    if (admin::kind_of(config, id).empty()) location.id = id;
  }
}

void store_host_map(FenceDevice& device, const std::vector<HostMapEntry>& map) {
  std::string text;
  for (const HostMapEntry& entry : map) {
    text += formatted("{}{}:{}", text.empty() ? "" : ";", entry.node, join(entry.plugs, ","));
  }
  device.parameters["pcmk_host_map"] = text;
}

/// Some agents get no plug or ignore it, and fence_scsi looks its plug up in corosync's node list.
bool keeps_plugs(const FenceDevice& device) {
  return device_parameter(device, "pcmk_host_argument") != "none" && !is_heuristic(device) &&
         device.agent != "fence_scsi";
}

/// The parameters of the device for `nodes`, in which `was` has become `now`.
Result<Attributes> renamed_parameters(FenceDevice before, const std::vector<Node>& nodes, const Node& was,
                                      const Node& now) {
  before.meta.erase(target_role_name);  // a disabled device must fit when it is enabled again
  FenceDevice after = before;
  for (auto& [name, value] : after.parameters) {
    if (name == "pcmk_host_list" || name == "pcmk_delay_base") value = with_word_replaced(value, was.name, now.name);
  }
  auto map = DUET_TRY(parse_host_map(device_parameter(before, "pcmk_host_map")));
  if (std::erase_if(map, [&](const HostMapEntry& entry) { return entry.node == now.name; }) > 0) {
    store_host_map(after, map);
  }
  for (HostMapEntry& entry : map) {
    if (entry.node != was.name) continue;
    entry.node = now.name;
    store_host_map(after, map);
  }
  const auto former = [&](const Node& node) { return node.id == was.id ? was : node; };
  const auto acts_alike = [&](const Node& node) {
    if (device_covers(before, former(node)) != device_covers(after, node)) return false;
    return !device_covers(after, node) || !keeps_plugs(before) ||
           device_plugs(before, former(node)) == device_plugs(after, node);
  };
  const auto pin_plugs = [&](const Node& node) {
    if (acts_alike(node) || !device_covers(before, former(node))) return;
    map.push_back({node.name, device_plugs(before, former(node))});
    store_host_map(after, map);
    // Adding the first host map must not disable the check that the device knows the machine.
    if (asks_for_targets(before) && !asks_for_targets(after)) after.parameters["pcmk_host_check"] = "dynamic-list";
  };
  pin_plugs(now);
  std::ranges::for_each(nodes, pin_plugs);
  const bool key_changes = before.agent == "fence_scsi" && device_parameter(before, "key_value") == "hash";
  if (std::ranges::all_of(nodes, acts_alike) && !key_changes) return after.parameters;
  return fail(Errc::refused, formatted("fence device {} would not act on the same machines as before", before.id),
              key_changes ? "it derives its keys from the node names" : "its parameters already name " + now.name,
              "duet stonith config " + before.id);
}

}  // namespace

Error rename_on_trial() {
  return {Errc::refused, "a node cannot be renamed as part of a change that waits for confirmation",
          "corosync.conf would not be rolled back with it", "duet confirm; leave out --confirm-within"};
}

bool mentions_node(const std::string& text, std::string_view name) {
  return with_word_replaced(text, name, "") != text;
}

Result<ClusterConfig> with_node_name(ClusterConfig config, NodeId node, const std::string& name) {
  const auto now = std::ranges::find(config.nodes, node, &Node::id);
  if (now == config.nodes.end()) return std::unexpected{admin::not_found(config, "node", config.node_name(node))};
  if (now->name == name) return config;
  for (const Node& other : config.nodes) {
    if (other.id == node || !same_word(other.name, name)) continue;
    return fail(Errc::exists, "the other node is called " + other.name, "", "choose another name");
  }
  const Node was = *now;  // NOLINT(performance-unnecessary-copy-initialization): the next line changes it
  now->name = name;
  for (LocationConstraint& location : config.locations) {
    if (location.node == node) rename_in_id(config, location, was, *now);
  }
  for (LocationRule& location : config.rules) {
    const auto rule = DUET_TRY(parse_rule(location.expression));
    Rule renamed = rule;
    rename_in_rule(renamed, was, *now);
    if (renamed != rule) location.expression = rule_text(renamed);
  }
  for (FenceDevice& device : config.devices) {
    device.parameters = DUET_TRY(renamed_parameters(device, config.nodes, was, *now));
  }
  return config;
}

}  // namespace duet
