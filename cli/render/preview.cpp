// SPDX-License-Identifier: Apache-2.0
// See preview.hpp.
#include "cli/render/preview.hpp"

#include "cli/render/outage.hpp"
#include "cli/words/lookup.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/text.hpp"

namespace duet::cli {

namespace {

std::string step_words(const ClusterConfig& config, Action action, const ObjectId& id, NodeId node) {
  std::string verb{action == Action::migrate_from || action == Action::migrate_to ? "migrate" : to_string(action)};
  verb.front() = static_cast<char>(verb.front() - 'a' + 'A');
  return formatted("{} {} {}", verb, id, config.node_name(node));
}

std::string fate_of(const ClusterView& now, const ClusterView& end, const ObjectId& id, std::string_view would) {
  const auto has_two = [&](const ClusterView& view) {
    return clone_options(view.effective, id).value_or(CloneOptions{.max = 1}).max > 1;
  };
  const std::vector<NodeId> was = active_nodes(now, {id});
  const std::vector<NodeId> is = active_nodes(end, {id});
  if (was.empty()) return {};
  const std::string from = now.effective.node_name(was.front());
  if (end.effective.primitive(id) == nullptr)
    return is.empty() ? formatted("{} {} be deleted\n", id, would)
                      : formatted("{} is deleted while it is active on {}\n", id, from);
  if (is.empty()) return formatted("{} {} not run any more\n", id, would);
  // The steps tell which instances of a clone stop; none of them moves.
  if (is.front() == was.front() || has_two(now) || has_two(end)) return {};
  return formatted("{} {} move from {} to {}\n", id, would, from, end.effective.node_name(is.front()));
}

}  // namespace

std::string preview_text(const ClusterView& now, const Outlook& outlook, std::string_view would) {
  const ClusterConfig& after = outlook.end.effective;
  std::string out;
  for (const Step& step : outlook.steps) {
    out += step_words(after, step.action, step.resource, step.node);
    if (step.fails) out += formatted(" ({} fail: {})", would, escape_line(step.fails->text, 400));
    if (!step.fails && step.action == Action::reload) out += " (a restart, if its agent cannot reload that change)";
    out += '\n';
  }
  for (const FenceDemand& demand : outlook.fences)
    out += formatted("Fence {}: {}\n", after.node_name(demand.target), demand.why);
  std::set<ObjectId> ids;
  for (const Primitive& primitive : now.effective.primitives) ids.insert(primitive.id);
  for (const ObjectId& id : ids) out += fate_of(now, outlook.end, id, would);
  for (const PlannedOp& op : outlook.rest.operations) {
    if (op.action == Action::probe || op.action == Action::migrate_from || op.waits_for.empty()) continue;
    out += formatted("Waits: {}: {}\n", step_words(after, op.action, op.resource, op.node), op.waits_for.front().text);
  }
  for (const auto& [id, why] : outlook.rest.blocked) out += formatted("Blocked: {}: {}\n", id, why.text);
  if (!outlook.settled) out += formatted("The cluster {} not reach a stable state.\n", would);
  return out.empty() ? formatted("Nothing {} start, stop or move.\n", would) : out;
}

std::string expected_outage(const Outlook& outlook, const std::vector<ClusterEvent>& events) {
  std::vector<OutageStep> steps;
  for (const Step& step : outlook.steps) {
    if (step.action == Action::stop || (step.action == Action::start && !step.fails))
      steps.push_back({step.action == Action::start, step.resource});
  }
  return expected_outage(steps, events);
}

}  // namespace duet::cli
