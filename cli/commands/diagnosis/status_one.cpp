// SPDX-License-Identifier: Apache-2.0
// `status ID`: one object with its reason and what happened to it last.

#include <algorithm>

#include "cli/commands/configuration/show.hpp"
#include "cli/words/lookup.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/members.hpp"
#include "status/events.hpp"
#include "status/quotes.hpp"
#include "status/status_json.hpp"
#include "status/style.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t last_events = 5;

Outcome<std::vector<ClusterEvent>> events_of(Shell& shell, const ClusterConfig& config, const std::string& id) {
  auto events = shell.events(0);
  if (!events) return events;
  const Node* node = config.node(id);
  std::vector<ObjectId> subjects = primitives_of(config, id);
  if (subjects.empty()) subjects.push_back(id);
  std::erase_if(*events, [&](const ClusterEvent& event) {
    const bool named = std::ranges::contains(subjects, event.subject);
    return node != nullptr ? event.node != node->id : !named;
  });
  const std::size_t extra = events->size() - std::min(events->size(), last_events);
  events->erase(events->begin(), events->begin() + static_cast<std::ptrdiff_t>(extra));
  return events;
}

std::string node_text(const NodeStatus& node, bool color) {
  std::string text = formatted("  * Node {}: {}\n", node.name, styled(to_string(node.state), color));
  if (!node.why.empty()) text += formatted("    {}\n", escape_line(node.why));
  return text;
}

std::string items_text(const StatusModel& model, bool color) {
  StatusOptions options;
  options.color = color;
  std::string text = item_list_text(model, options, false) + item_list_text(model, options, true);
  std::string failures;
  for (const auto& group : model.resources) {
    for (const auto& item : group.items) {
      if (!item.reason.empty()) text += formatted("    {}: {}\n", item.id, escape_line(item.reason));
      for (const auto& action : model.failed_actions) {
        if (item.id == action.resource) failures += formatted("  * {}\n", failed_action_text(action));
      }
    }
  }
  return without_repeated_quotes(text + failures, model.failed_actions);
}

}  // namespace

Outcome<Exit> status_of(Shell& shell, const std::string& id, StatusModel model) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  const auto node = std::find_if(model.nodes.begin(), model.nodes.end(), [&](const auto& n) { return n.name == id; });
  if (node == model.nodes.end()) {
    DUET_TRY(need(config, id, Wanted::resource_or_device));
  }
  const auto events = DUET_TRY(events_of(shell, config, id));
  if (shell.format == Format::json) {
    shell.out(object_json(model, id, events, config));
    return Exit::ok;
  }
  if (node != model.nodes.end()) {
    shell.out(node_text(*node, shell.color()));
  } else {
    keep_only(model, {id}, "");
    shell.out(items_text(model, shell.color()));
  }
  if (!events.empty()) shell.out("  Last events:\n");
  for (const ClusterEvent& event : events) shell.out(event_line(event, config));
  return Exit::ok;
}

}  // namespace duet::cli
