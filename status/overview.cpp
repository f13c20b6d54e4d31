// SPDX-License-Identifier: Apache-2.0
// See overview.hpp.
#include "status/overview.hpp"

#include <fmt/core.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "core/base/escape.hpp"
#include "core/health/clones.hpp"
#include "core/health/serving.hpp"
#include "core/policy/forecast.hpp"
#include "core/policy/plan.hpp"
#include "status/events.hpp"
#include "status/moves.hpp"
#include "status/quotes.hpp"
#include "status/status_lines.hpp"
#include "status/style.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t overview_reasons = 2;
constexpr std::size_t overview_failures = 2;

bool changes_node(EventAction action) {
  using enum EventAction;
  return action == join || action == leave || action == membership || action == daemon || action == power ||
         action == down || action == confirm;
}

/// The time of the last event that has changed each node's membership, and the state of each resource or service.
class LastChanges {
 public:
  LastChanges(const ClusterView& view, const std::vector<ClusterEvent>& events) : now_ms_{view.now_unix_ms} {
    for (const ClusterEvent& event : events) {
      if (!event.facts || !event.node) continue;
      const EventFacts& facts = *event.facts;
      // A node that returns sees its peer appear in corosync, however long the peer has been a member.
      const bool is_undated = facts.action != EventAction::join && facts.action != EventAction::leave &&
                              view.state.node(*event.node).membership == Membership::joined;
      if (changes_node(facts.action)) nodes_[*event.node] = is_undated && event.node != view.self ? 0 : event.unix_ms;
      const bool only_looks = facts.action == EventAction::probe && facts.result != EventResult::failed;
      if (facts.move || facts.outage || (is_operation(facts.action) && !only_looks))
        subjects_[event.subject] = std::max(subjects_[event.subject], time_of_event(event));
    }
    for (const NodeId node : view.state.joined()) {
      if (node != view.self && view.peer_joined_unix_ms != 0 && !view.state.node(node).leaving)
        nodes_[node] = view.peer_joined_unix_ms;
    }
  }
  [[nodiscard]] std::int64_t of(NodeId node) const { return nodes_.contains(node) ? nodes_.at(node) : 0; }
  [[nodiscard]] std::int64_t of(const ObjectId& id) const { return subjects_.contains(id) ? subjects_.at(id) : 0; }
  [[nodiscard]] std::string age(std::int64_t unix_ms) const { return unix_ms == 0 ? "-" : age_text(now_ms_ - unix_ms); }

 private:
  std::int64_t now_ms_;
  std::map<NodeId, std::int64_t> nodes_;
  std::map<ObjectId, std::int64_t> subjects_;
};

std::string readiness_word(const NodeStatus& node) {
  if (!node.online || !node.is_fit()) return "no";
  return node.fitness.readiness && node.fitness.readiness->round > 0 ? "yes" : "unknown";
}

/// For each node that could be lost and fenced now, the services that might not serve afterwards.
using Risks = std::map<std::string, std::vector<ServiceRisk>>;

Risks risks_by_node(const ClusterView& view, const StatusModel& model) {
  Risks risks;
  if (view.state.joined().size() < 2) return risks;
  for (const NodeStatus& node : model.nodes) {
    const auto cannot_fence = [&](const NodeStatus& other) {
      return other.id != node.id && other.fitness.lacks(Ability::fence);
    };
    ClusterState without = view.state;
    if (std::ranges::any_of(model.nodes, cannot_fence) || !lose_node(view.effective, without, node.id)) continue;
    risks[node.name] =
        service_risks(view, view.effective, make_plan({view.effective, without, view.quorate, {}, false}));
  }
  return risks;
}

std::string address_cell(const ClusterConfig& config, const GroupStatus& service) {
  std::vector<std::string> addresses;
  for (const ItemStatus& item : service.items) {
    const Primitive* primitive = config.primitive(item.id);
    const char* const name = primitive != nullptr ? primitive->agent.address_parameter() : nullptr;
    if (name != nullptr && primitive->parameters.contains(name))
      addresses.push_back(escape_line(primitive->parameters.at(name), 48));
  }
  if (addresses.empty()) return "-";
  return addresses.size() == 1 ? addresses.front() : fmt::format("{} +{}", addresses.front(), addresses.size() - 1);
}

/// The state of the first member that is not as it should be, or else of the first member.
std::string state_cell(const GroupStatus& service, const StatusModel& model) {
  const auto faulty = std::ranges::find_if(
      service.items, [](const ItemStatus& item) { return item.failed || (item.should_run && !item.active()); });
  const ItemStatus& item = faulty != service.items.end() ? *faulty : service.items.front();
  if (item.has(ItemFlag::unclean)) return "UNKNOWN";
  for (const NodeStatus& node : model.nodes) {
    const auto is_silent = [&](const ItemStatus& member) {
      const ServiceNote* check = node.fitness.check_of(member.id);
      return check != nullptr && !check->text.empty() && std::ranges::count(member.nodes, node.name) > 0;
    };
    if (item.active() && std::ranges::any_of(service.items, is_silent)) return "No answer";
  }
  return item.flags.empty() ? shown_role(item)
                            : fmt::format("{} ({})", shown_role(item), to_string(item.flags.front()));
}

std::vector<std::string> service_row(const ClusterView& view, const Risks& risks, const StatusModel& model,
                                     const GroupStatus& service, const LastChanges& changes) {
  const std::string& inner = service.id.empty() ? service.items.front().id : service.id;
  const std::string& name = service.clone.empty() ? inner : service.clone;
  std::set<std::string> nodes;
  std::int64_t changed = changes.of(name);
  for (const ItemStatus& item : service.items) {
    nodes.insert(item.nodes.begin(), item.nodes.end());
    changed = std::max(changed, changes.of(item.id));
  }
  for (const NodeStatus& node : model.nodes) {
    if (node.unclean && nodes.contains(node.name)) changed = std::max(changed, changes.of(node.id));
  }
  const auto is_covered = [&](const std::string& node) {
    return risks.contains(node) && std::ranges::count(risks.at(node), name, &ServiceRisk::service) == 0;
  };
  const auto is_movable = [](const ItemStatus& item) {
    return item.managed && !item.blocked && !(item.should_run && item.role == RunState::stopped);
  };
  const bool is_ready = std::ranges::all_of(nodes, is_covered) && std::ranges::all_of(service.items, is_movable);
  const char* const failover = nodes.empty() ? "-" : is_ready ? "ready" : "not ready";
  if (nodes.empty()) nodes.insert(service.instance_node.empty() ? "-" : service.instance_node);
  return {name,
          state_cell(service, model),
          fmt::format("{}", fmt::join(nodes, ",")),
          address_cell(view.effective, service),
          failover,
          changes.age(changed)};
}

std::string table_text(const OverviewTable& table, bool color) {
  std::vector<std::size_t> widths(table.front().size());
  for (const auto& row : table) {
    for (std::size_t column = 0; column < row.size(); ++column)
      widths[column] = std::max(widths[column], row[column].size());
  }
  std::string text;
  for (const auto& row : table) {
    for (std::size_t column = 0; column < row.size(); ++column) {
      text += styled(row[column], color && column == 1 && &row != &table.front());
      if (column + 1 < row.size()) text.append(widths[column] + 2 - row[column].size(), ' ');
    }
    text += '\n';
  }
  return text;
}

/// Leaves room for "..." and for the words that a line break moves down.
std::string within_lines(const std::string& sentence, std::size_t lines, std::size_t columns) {
  return abridge_line(sentence, lines * (std::max<std::size_t>(columns, 40) - 12) + 9) + '\n';
}

std::string health_lines(const StatusModel& model, const OverviewOptions& options) {
  constexpr std::string_view label = "Health: ";
  const std::string_view word = to_string(model.health);
  const std::string reason = model.reasons.empty() ? "" : " - " + model.reasons.front().text;
  std::string text = within_lines(fmt::format("{}{}{}", label, word, reason), 3, options.columns);
  text.replace(label.size(), word.size(), styled(word, options.color));
  if (model.job) text.insert(0, within_lines("Planned job: " + escape_line(model.job->title, 200), 1, options.columns));
  if (model.reasons.empty()) return text;
  if (model.reasons.size() > 1) text += within_lines("  also: " + model.reasons[1].text, 1, options.columns);
  if (model.reasons.size() > overview_reasons)
    return text + fmt::format("  next: duet why   ({} reasons in all)\n", model.reasons.size());
  return model.reasons.front().fix.empty() ? text : fmt::format("{}  next: {}\n", text, model.reasons.front().fix);
}

std::string failure_lines(const StatusModel& model, const std::string& above, std::size_t columns) {
  std::vector<FailedAction> actions = model.failed_actions;
  std::ranges::stable_sort(actions, std::greater{}, [](const FailedAction& one) { return one.outcome.unix_ms; });
  std::string text;
  for (std::size_t i = 0; i < std::min(actions.size(), overview_failures); ++i) {
    const FailedAction& failed = actions[i];
    const std::string result =
        failed.outcome.status == OpStatus::timed_out ? "timed out" : returned_text(failed.outcome.exit_code);
    const bool is_news = (above + text).find(failed.outcome.reason) == std::string::npos;
    text += within_lines(
        fmt::format("Failed {} ago: {} of {} on {}: {}", age_text(model.now_unix_ms - failed.outcome.unix_ms),
                    failed.action, failed.resource, failed.node, is_news ? failed.outcome.reason : result),
        i == 0 ? 2 : 1, columns);
  }
  if (actions.size() > overview_failures) text += fmt::format("{} failures in all: duet status\n", actions.size());
  return text;
}

}  // namespace

std::array<OverviewTable, 2> overview_tables(const ClusterView& view, const StatusModel& model,
                                             const std::vector<ClusterEvent>& events, bool hide_inactive) {
  const LastChanges changes{view, events};
  const Risks risks = risks_by_node(view, model);
  OverviewTable nodes{{"Node", "State", "Ready", "Since"}};
  for (const NodeStatus& node : model.nodes)
    nodes.push_back(
        {node.name, std::string{to_string(node.state)}, readiness_word(node), changes.age(changes.of(node.id))});
  OverviewTable services{{"Service", "State", "Node", "Address", "Failover", "Since"}};
  for (const GroupStatus& service : model.resources) {
    if (service.items.empty() || is_device(service.items.front())) continue;
    if (hide_inactive && service.items.front().nodes.empty()) continue;
    services.push_back(service_row(view, risks, model, service, changes));
  }
  return {std::move(nodes), std::move(services)};
}

std::string overview_text(const ClusterView& view, const StatusModel& model, const std::vector<ClusterEvent>& events,
                          const OverviewOptions& options) {
  std::string text = health_lines(model, options);
  for (const OverviewTable& table : overview_tables(view, model, events, options.hide_inactive)) {
    if (table.size() > 1) text += '\n' + table_text(table, options.color);
  }
  for (const GroupStatus& service : model.resources) {
    for (const ItemStatus& item : service.items) {
      if (!is_device(item) && !item.note.empty()) text += fmt::format("  {}: {}\n", item.id, item.note);
    }
  }
  std::string history = failure_lines(model, text, options.columns);
  if (const std::vector<MoveRecord> moves = moves_in(events); !moves.empty()) {
    history += within_lines(fmt::format("Last move, {} ago: {}", age_text(model.now_unix_ms - moves.back().unix_ms),
                                        move_sentence(moves.back())),
                            2, options.columns);
  }
  return without_repeated_quotes(history.empty() ? text : text + '\n' + history, model.failed_actions);
}

}  // namespace duet::cli
