// SPDX-License-Identifier: Apache-2.0
// See clone.hpp.
#include "core/model/config/clone.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/reports/outcome_text.hpp"

namespace duet {

namespace {

const std::string* clone_meta(const ClusterConfig& config, const Clone& clone, const char* name,
                              const char* old_name = nullptr) {
  for (const Attributes* scope : {&clone.meta, &config.resource_defaults}) {
    for (const char* spelling : {name, old_name}) {
      const auto found = spelling == nullptr ? scope->end() : scope->find(spelling);
      if (found != scope->end()) return &found->second;
    }
  }
  return nullptr;
}

bool is_set(const std::string* text) {
  return text != nullptr && parse_bool(*text).value_or(false);
}

std::uint32_t instance_count(const std::string* text, std::uint32_t otherwise) {
  return std::min(text == nullptr ? otherwise : leading_number<std::uint32_t>(*text).value_or(otherwise), 2U);
}

/// An empty list is a single space, because agents test for that value.
template <class Word>
std::string list_of(const ClusterConfig& config, const NodeList& nodes, Word word) {
  std::string text;
  for (std::size_t n = 0; n < config.nodes.size(); ++n) {
    if (!std::ranges::contains(nodes, config.nodes[n].id)) continue;
    text += (text.empty() ? "" : " ") + word(n);
  }
  return text.empty() ? " " : text;
}

NodeList without(NodeList nodes, const NodeList& others) {
  std::erase_if(nodes, [&](NodeId node) { return std::ranges::contains(others, node); });
  return nodes;
}

void add_notification(const ClusterConfig& config, const Primitive& primitive, const RoleStep& step, bool promotable,
                      Attributes& meta) {
  const auto instance = [&](std::size_t n) { return formatted("{}:{}", primitive.id, n); };
  const auto name = [&](std::size_t n) { return config.nodes[n].name; };
  const auto add = [&](std::string_view list, const NodeList& nodes) {
    meta[formatted("notify_{}_resource", list)] = list_of(config, nodes, instance);
    meta[formatted("notify_{}_uname", list)] = list_of(config, nodes, name);
  };
  NodeList all;
  for (const Node& node : config.nodes) all.push_back(node.id);
  const RoleLists& lists = step.lists;
  add("active", lists.active);
  for (const char* list : {"promoted", "master"}) add(list, lists.promoted);
  const NodeList unpromoted = promotable ? without(lists.active, lists.promoted) : NodeList{};
  for (const char* list : {"unpromoted", "slave"}) add(list, unpromoted);
  for (const Phase phase : all_phases) add(agent_action(action_of(phase)), lists.of(phase));
  meta["notify_inactive_resource"] = list_of(config, without(all, lists.active), instance);
  meta["notify_all_uname"] = meta["notify_available_uname"] = list_of(config, all, name);
  if (step.stage == Stage::action) return;
  meta["notify_type"] = step.stage == Stage::pre ? "pre" : "post";
  meta["notify_operation"] = agent_action(action_of(step.phase));
}

}  // namespace

CloneOptions clone_options(const ClusterConfig& config, const Clone& clone) {
  return {.promotable = is_set(clone_meta(config, clone, "promotable")),
          .max = instance_count(clone_meta(config, clone, "clone-max"), 2),
          .promoted_max = instance_count(clone_meta(config, clone, "promoted-max", "master-max"), 1),
          .notify = is_set(clone_meta(config, clone, "notify")),
          .interleave = is_set(clone_meta(config, clone, "interleave")),
          .ordered = is_set(clone_meta(config, clone, "ordered"))};
}

std::optional<CloneOptions> clone_options(const ClusterConfig& config, std::string_view id) {
  const Clone* clone = config.clone_around(id);
  return clone == nullptr ? std::nullopt : std::optional{clone_options(config, *clone)};
}

bool is_promotable(const ClusterConfig& config, std::string_view id) {
  return clone_options(config, id).value_or(CloneOptions{}).promotable;
}

bool is_notified(const ClusterConfig& config, const Primitive& primitive) {
  return primitive.agent.standard == "ocf" && clone_options(config, primitive.id).value_or(CloneOptions{}).notify;
}

std::optional<ResourceRole> parse_role(std::string_view text) {
  const std::string word = ascii_lower(text);
  if (word == "promoted" || word == "master") return ResourceRole::promoted;
  if (word == "unpromoted" || word == "slave") return ResourceRole::unpromoted;
  return word == "started" ? std::optional{ResourceRole::started} : std::nullopt;
}

ResourceRole role_of(const Operation& operation) {
  const auto role = operation.extra.find("role");
  return role == operation.extra.end() ? ResourceRole::started
                                       : parse_role(role->second).value_or(ResourceRole::started);
}

Action action_of(Phase phase) {
  constexpr std::array actions{Action::demote, Action::stop, Action::start, Action::promote};
  return actions.at(static_cast<std::size_t>(phase));
}

Attributes agent_meta(const ClusterConfig& config, const Primitive& primitive, NodeId node, const RoleStep* step) {
  Attributes meta = primitive.meta;
  const Clone* clone = config.clone_around(primitive.id);
  if (clone == nullptr) return meta;
  meta.insert(clone->meta.begin(), clone->meta.end());
  const CloneOptions options = clone_options(config, *clone);
  meta["clone"] = std::to_string(std::ranges::find(config.nodes, node, &Node::id) - config.nodes.begin());
  meta["clone_max"] = std::to_string(options.max);
  meta["clone_node_max"] = "1";
  meta["globally_unique"] = "false";
  meta["notify"] = options.notify ? "true" : "false";
  meta["on_node_uuid"] = std::to_string(node.get());
  if (options.promotable) {
    meta["promoted_max"] = meta["master_max"] = std::to_string(options.promoted_max);
    meta["promoted_node_max"] = meta["master_node_max"] = "1";
  }
  if (step != nullptr) add_notification(config, primitive, *step, options.promotable, meta);
  return meta;
}

}  // namespace duet
