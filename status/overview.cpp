// SPDX-License-Identifier: Apache-2.0
// See overview.hpp.
#include "status/overview.hpp"

#include <algorithm>
#include <ranges>
#include <set>
#include <sstream>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/fencing/device.hpp"
#include "core/health/clones.hpp"
#include "core/health/serving.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/policy/forecast.hpp"
#include "core/policy/plan.hpp"
#include "status/events.hpp"
#include "status/moves.hpp"
#include "status/quotes.hpp"
#include "status/status_lines.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t overview_reasons = 2;
constexpr std::size_t overview_failures = 2;
constexpr std::size_t overview_addresses = 4;  ///< lines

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

bool has_reason(const StatusModel& model, Code code, const NodeStatus& node) {
  return std::ranges::any_of(model.reasons,
                             [&](const Finding& reason) { return reason.code == code && reason.node == node.name; });
}

OverviewCell readiness_cell(const StatusModel& model, const NodeStatus& node) {
  if (!node.online || !node.is_fit() || has_reason(model, Code::node_cut_off, node)) return {"no", Tone::warning};
  if (node.fitness.readiness && node.fitness.readiness->round > 0) return {"yes", Tone::ok};
  return {"unknown", Tone::neutral};
}

/// Whether all devices of one of the target's fencing levels have last answered `survivor`.
bool has_working_level(const ClusterView& view, NodeId survivor, NodeId target) {
  const auto works = [&](const DeviceStep& step) {
    return std::ranges::any_of(view.devices, [&](const DeviceHealth& health) {
      return health.device == step.device && health.node == survivor && health.known && health.healthy;
    });
  };
  return std::ranges::any_of(device_levels(view.effective, *view.effective.node(target), "", view.state),
                             [&](const DeviceLevel& level) { return std::ranges::all_of(level.steps, works); });
}

/// For each node that could be lost and fenced now, the services that might not serve afterwards.
using Risks = std::map<std::string, std::vector<ServiceRisk>>;

Risks risks_by_node(const ClusterView& view, const StatusModel& model) {
  Risks risks;
  if (view.state.joined().size() < 2 || !view.unsafe.empty()) return risks;
  for (const NodeStatus& node : model.nodes) {
    const auto cannot_fence = [&](const NodeStatus& other) {
      if (has_reason(model, Code::node_cut_off, other)) return true;
      return other.id != node.id && model.stonith_enabled && !is_stateless_pair(view.effective) &&
             (other.fitness.lacks(Ability::fence) || !has_working_level(view, other.id, node.id));
    };
    ClusterState without = view.state;
    if (std::ranges::any_of(model.nodes, cannot_fence) || !survives_loss(view.effective, without, node.id)) continue;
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
  if (addresses.size() > overview_addresses) {
    addresses[overview_addresses - 1] = formatted("and {} more", addresses.size() - (overview_addresses - 1));
    addresses.resize(overview_addresses);
  }
  return addresses.empty() ? "-" : formatted("{}", join(addresses, "\n"));
}

/// The worst reason of the health why a resource that runs does not serve as it should; null if there is none.
const Finding* fault_in_service(const StatusModel& model, const GroupStatus& service, const ItemStatus& item) {
  constexpr std::array codes{Code::resource_not_answering, Code::resource_crash_loop, Code::resource_active_twice,
                             Code::address_conflict,       Code::not_promoted,        Code::promoted_twice};
  const auto found = std::ranges::find_if(model.reasons, [&](const Finding& reason) {
    return std::ranges::contains(codes, reason.code) &&
           (reason.subject == item.id || reason.subject == service.clone) &&
           (reason.node.empty() || std::ranges::contains(item.nodes, reason.node));
  });
  return item.active() && found != model.reasons.end() ? &*found : nullptr;
}

OverviewCell member_state(const StatusModel& model, const GroupStatus& service, const ItemStatus& item) {
  const Tone tone = tone_of(model, service, item);
  if (item.has(ItemFlag::unclean)) return {"UNKNOWN", tone};
  const Finding* fault = fault_in_service(model, service, item);
  if (fault != nullptr && fault->code == Code::resource_not_answering) return {"No answer", tone};
  if (item.flags.empty()) return {shown_role(item), tone};
  return {formatted("{} ({})", shown_role(item), to_string(item.flags.front())), tone};
}

/// The state of the first of the members that are worst off.
OverviewCell state_cell(const GroupStatus& service, const StatusModel& model) {
  const auto state_of = [&](const ItemStatus& item) { return member_state(model, service, item); };
  const std::vector states(std::from_range, service.items | std::views::transform(state_of));
  const auto first_with = [&](Tone tone) { return std::ranges::find(states, tone, &OverviewCell::tone); };
  // A member that is starting explains why those after it are not running.
  const auto changing = std::ranges::find_if(service.items, [](const ItemStatus& item) {
    return item.failed || item.role == RunState::starting || item.role == RunState::stopping;
  });
  if (changing != service.items.end()) return member_state(model, service, *changing);
  const bool runs = std::ranges::any_of(service.items, &ItemStatus::active);
  const bool is_partly_off = runs && std::ranges::any_of(service.items, &ItemStatus::disabled);
  for (const Tone tone : {Tone::unknown, Tone::down}) {
    if (first_with(tone) == states.end()) continue;
    // The members after a disabled one cannot run either.
    const bool is_intended = is_partly_off && first_with(tone)->text == to_string(RunState::stopped);
    return is_intended ? OverviewCell{"Partly disabled", tone} : *first_with(tone);
  }
  if (is_partly_off) return {"Partly disabled", Tone::warning};
  if (first_with(Tone::warning) != states.end()) return *first_with(Tone::warning);
  return states.front();
}

std::vector<OverviewCell> service_row(const ClusterView& view, const Risks& risks, const StatusModel& model,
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
    return risks.contains(node) && !std::ranges::contains(risks.at(node), name, &ServiceRisk::service);
  };
  const auto is_movable = [&](const ItemStatus& item) {
    const Finding* fault = fault_in_service(model, service, item);
    const bool lacks_role = fault != nullptr && fault->code == Code::not_promoted;
    return item.managed && !item.blocked && !item.disabled && item.active() && !lacks_role;
  };
  OverviewCell failover{"not ready", Tone::warning};
  if (std::ranges::all_of(nodes, is_covered) && std::ranges::all_of(service.items, is_movable))
    failover = model.stonith_enabled ? OverviewCell{"ready", Tone::ok} : OverviewCell{"no fencing", Tone::warning};
  if (nodes.empty()) failover = {"-"};
  if (nodes.empty()) nodes.insert(service.instance_node.empty() ? "-" : service.instance_node);
  return {{name},
          state_cell(service, model),
          {formatted("{}", join(nodes, ","))},
          {address_cell(view.effective, service)},
          failover,
          {changes.age(changed)}};
}

/// Gives each further line of a cell a row of its own.
OverviewTable in_single_lines(const OverviewTable& table) {
  OverviewTable lines;
  for (const auto& row : table) {
    const std::size_t top = lines.size();
    for (std::size_t column = 0; column < row.size(); ++column) {
      std::size_t at = top;
      std::istringstream text{row[column].text};
      for (std::string line; std::getline(text, line);) {
        if (at == lines.size()) lines.emplace_back();
        lines[at].resize(column);
        lines[at++].push_back({line, row[column].tone});
      }
    }
  }
  return lines;
}

std::string table_text(const OverviewTable& cells, bool color) {
  const OverviewTable table = in_single_lines(cells);
  std::vector<std::size_t> widths(table.front().size());
  for (const auto& row : table) {
    for (std::size_t column = 0; column < row.size(); ++column)
      widths[column] = std::max(widths[column], row[column].text.size());
  }
  std::string text;
  for (const auto& row : table) {
    for (std::size_t column = 0; column < row.size(); ++column) {
      const OverviewCell& cell = row[column];
      text += styled(cell.text, cell.tone.value_or(Tone::neutral), color);
      if (column + 1 < row.size()) text.append(widths[column] + 2 - cell.text.size(), ' ');
    }
    text += '\n';
  }
  return text;
}

/// Leaves room for "..." and for the words that a line break moves down.
std::size_t room_in(std::size_t lines, std::size_t columns) {
  return lines * (std::max<std::size_t>(columns, 40) - 12) + 9;
}

std::string within_lines(const std::string& sentence, std::size_t lines, std::size_t columns) {
  return abridge_line(sentence, room_in(lines, columns)) + '\n';
}

/// For "what happened where: reason". The reason is shortened, and left out if hardly a word of it would fit.
std::string fact_within_lines(const std::string& when, const std::string& sentence, std::size_t lines,
                              std::size_t columns) {
  constexpr std::size_t shortest_reason = 16;
  const std::size_t colon = sentence.find(": ");
  const std::string fact = when + sentence.substr(0, colon);
  const std::size_t room = room_in(lines, columns);
  if (when.size() + sentence.size() <= room) return within_lines(when + sentence, lines, columns);
  if (colon == std::string::npos || fact.size() + shortest_reason > room) return within_lines(fact, lines, columns);
  return formatted("{}: {}\n", escape_line(fact), abridge_line(sentence.substr(colon + 2), room - fact.size() - 2));
}

std::string health_lines(const StatusModel& model, const OverviewOptions& options) {
  constexpr std::string_view label = "Health: ";
  const std::string_view word = to_string(model.health);
  const std::string reason = model.reasons.empty() ? "" : " - " + model.reasons.front().text;
  std::string text = within_lines(formatted("{}{}{}", label, word, reason), 3, options.columns);
  text.replace(label.size(), word.size(), styled(word, options.color));
  if (model.job) text.insert(0, within_lines("Planned job: " + escape_line(model.job->title, 200), 1, options.columns));
  if (model.reasons.empty()) return text;
  if (model.reasons.size() > 1) text += within_lines("  also: " + model.reasons[1].text, 1, options.columns);
  if (model.reasons.size() > overview_reasons)
    return text + formatted("  next: duet why   ({} reasons in all)\n", model.reasons.size());
  return model.reasons.front().fix.empty() ? text : formatted("{}  next: {}\n", text, model.reasons.front().fix);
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
    text += fact_within_lines(formatted("Failed {} ago: ", age_text(model.now_unix_ms - failed.outcome.unix_ms)),
                              formatted("{} of {} on {}: {}", failed.action, failed.resource, failed.node,
                                        is_news ? failed.outcome.reason : result),
                              i == 0 ? 2 : 1, columns);
  }
  if (actions.size() > overview_failures) text += formatted("{} failures in all: duet status\n", actions.size());
  return text;
}

}  // namespace

Tone tone_of(const StatusModel& model, const NodeStatus& node) {
  if (node.unclean || (!node.online && !node.pending)) return Tone::down;
  const bool is_well = node.is_fit() && !node.leaving && !has_reason(model, Code::node_cut_off, node);
  return node.state == NodeCondition::online && is_well ? Tone::ok : Tone::warning;
}

Tone tone_of(const StatusModel& model, const GroupStatus& service, const ItemStatus& item) {
  if (item.role == RunState::unknown) return Tone::unknown;
  if (item.failed) return Tone::down;
  if (item.role == RunState::stopped) {
    // An unmanaged resource that is stopped is an outage unless it is disabled.
    const auto is_outage = [&](const Finding& reason) { return reason.subject == item.id && reason.is_error(); };
    return item.should_run || std::ranges::any_of(model.reasons, is_outage) ? Tone::down : Tone::neutral;
  }
  if (const Finding* fault = fault_in_service(model, service, item))
    return fault->is_error() ? Tone::down : Tone::warning;
  return item.active() && item.flags.empty() && !item.changing_role ? Tone::ok : Tone::warning;
}

std::array<OverviewTable, 2> overview_tables(const ClusterView& view, const StatusModel& model,
                                             const std::vector<ClusterEvent>& events, bool hide_inactive) {
  const LastChanges changes{view, events};
  const Risks risks = risks_by_node(view, model);
  const auto with_headings = [](std::initializer_list<const char*> headings) {
    OverviewTable table(1);
    for (const char* heading : headings) table.front().push_back({heading});
    return table;
  };
  OverviewTable nodes = with_headings({"Node", "State", "Ready", "Since"});
  for (const NodeStatus& node : model.nodes) {
    nodes.push_back({{node.name},
                     {std::string{to_string(node.state)}, tone_of(model, node)},
                     readiness_cell(model, node),
                     {changes.age(changes.of(node.id))}});
  }
  OverviewTable services = with_headings({"Service", "State", "Node", "Address", "Failover", "Since"});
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
      if (!is_device(item) && !item.note.empty()) text += formatted("  {}: {}\n", item.id, item.note);
    }
  }
  std::string history = failure_lines(model, text, options.columns);
  if (const std::vector<MoveRecord> moves = moves_in(events); !moves.empty()) {
    history += fact_within_lines(formatted("Last move, {} ago: ", age_text(model.now_unix_ms - moves.back().unix_ms)),
                                 move_sentence(moves.back()), 2, options.columns);
  }
  return without_repeated_quotes(history.empty() ? text : text + '\n' + history, model.failed_actions);
}

}  // namespace duet::cli
