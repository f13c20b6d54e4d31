// SPDX-License-Identifier: Apache-2.0
// Finding what was named.
#include "cli/words/lookup.hpp"

#include <algorithm>

#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/constraint_id.hpp"

namespace duet::cli {

namespace {

std::vector<std::string_view> ids_of(const ClusterConfig& config, Wanted wanted) {
  std::vector<std::string_view> ids;
  const bool any = wanted == Wanted::resource || wanted == Wanted::resource_or_device;
  if (any || wanted == Wanted::primitive) {
    for (const auto& item : config.primitives) ids.push_back(item.id);
  }
  if (any || wanted == Wanted::group) {
    for (const auto& item : config.groups) ids.push_back(item.id);
  }
  if (any) {
    for (const auto& item : config.clones) ids.push_back(item.id);
  }
  if (wanted == Wanted::device || wanted == Wanted::resource_or_device) {
    for (const auto& item : config.devices) ids.push_back(item.id);
  }
  return ids;
}

std::string_view word(Wanted wanted) {
  switch (wanted) {
    case Wanted::resource:
    case Wanted::primitive:
    case Wanted::resource_or_device:
      return "resource";
    case Wanted::group:
      return "group";
    case Wanted::device:
      return "fence device";
  }
  return "object";
}

}  // namespace

Outcome<NodeId> find_node(const ClusterConfig& config, std::string_view name) {
  if (const Node* node = config.node(name)) return node->id;
  std::vector<std::string> names;
  for (const auto& node : config.nodes) names.push_back(node.name);
  const std::string guess = did_you_mean(name, names);
  return failure({.code = Exit::not_found,
                  .what = formatted("no node {}", cited(name)),
                  .fix = guess.empty() ? "one of: " + join(names, ", ") : guess});
}

Outcome<std::vector<NodeId>> find_nodes(const ClusterView& view, const std::vector<std::string>& names, bool all) {
  std::vector<NodeId> found;
  if (all) {
    for (const auto& node : view.effective.nodes) found.push_back(node.id);
    return found;
  }
  if (names.empty()) return std::vector<NodeId>{view.self};
  for (const auto& name : names) {
    auto node = find_node(view.effective, name);
    if (!node && (name == "all" || name == "both")) node.error().fix = "did you mean '--all'?";
    DUET_TRY(node);
    if (!std::ranges::contains(found, *node)) found.push_back(*node);
  }
  return found;
}

Outcome<void> need(const ClusterConfig& config, std::string_view id, Wanted wanted) {
  if (wanted != Wanted::group && wanted != Wanted::device && config.primitive(id) != nullptr) return {};
  const auto ids = ids_of(config, wanted);
  if (std::ranges::contains(ids, id)) return {};
  Failure what{.code = Exit::not_found, .what = formatted("no {} {}", word(wanted), cited(id))};
  what.subject = std::string{id.substr(0, 64)};
  what.fix = did_you_mean(id, std::vector<std::string>(ids.begin(), ids.end()));
  const bool resource = wanted == Wanted::resource || wanted == Wanted::primitive;
  if (resource && config.device(id) != nullptr) what.fix = formatted("{} is a fence device: duet stonith --help", id);
  if (wanted == Wanted::primitive && config.group(id) != nullptr) {
    what.fix = formatted("{} is a group: name one of its members", id);
  }
  if (const Clone* clone = config.clone(id); clone != nullptr && wanted != Wanted::device) {
    what.fix = formatted("{} is a clone of {}: name that", id, clone->child);
  }
  if (wanted == Wanted::device && (config.primitive(id) != nullptr || config.group(id) != nullptr)) {
    what.fix = formatted("{} is a resource: duet resource --help", id);
  }
  return failure(std::move(what));
}

std::vector<NodeId> active_nodes(const ClusterView& view, const std::vector<ObjectId>& primitives) {
  std::vector<NodeId> nodes;
  for (const auto& node : view.effective.nodes) {
    const bool active = std::any_of(primitives.begin(), primitives.end(), [&](const ObjectId& id) {
      const ResourceOnNode* on = view.state.find(id, node.id);
      if (on == nullptr) return false;
      const bool starting = on->pending && local_effect(on->pending->action) == Action::start;
      return on->activity == Activity::running || on->activity == Activity::failed || starting;
    });
    if (active) nodes.push_back(node.id);
  }
  return nodes;
}

std::optional<std::uint64_t> whole_number(std::string_view text) {
  return parse_number<std::uint64_t>(text);
}

Outcome<const HistoryItem*> find_commit(const HistoryReply& history, const std::string& text) {
  const auto number = whole_number(text);
  if (!number) return usage_failure(formatted("{} is not a commit number", cited(text)), "duet history");
  // After a fork two epochs may hold one number: the later one is what is in force.
  const auto found = std::find_if(history.items.rbegin(), history.items.rend(),
                                  [&](const HistoryItem& item) { return item.position.index == *number; });
  if (found != history.items.rend()) return &*found;
  return failure({.code = Exit::not_found, .what = formatted("no commit {}", *number), .fix = "duet history"});
}

Outcome<void> check_id(std::string_view id, std::string_view what) {
  if (is_id(id)) return {};
  return usage_failure(formatted("{} is not a valid {} id", cited(id), what),
                       "a letter or '_', then letters, digits, '_', '.', '-'; at most 64");
}

Outcome<void> check_constraint_id(std::string_view id) {
  if (is_constraint_id(id)) return {};
  return usage_failure(
      formatted("{} is not a valid constraint id", cited(id)),
      formatted("a letter or '_', then letters, digits, '_', '.', '-'; at most {}", constraint_id_length));
}

ObjectId ban_id(const ObjectId& resource, const std::string& node) {
  return formatted("cli-ban-{}-on-{}", resource, node);
}

}  // namespace duet::cli
