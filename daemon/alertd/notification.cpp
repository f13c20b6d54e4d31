// SPDX-License-Identifier: Apache-2.0
// See notification.hpp. The variables and their values are those of Pacemaker 2.1.5 (lib/lrmd/lrmd_alerts.c). It has
// no alert for health, so health and tests appear as node attributes, which existing agents can print.
#include "daemon/alertd/notification.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <ranges>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/health/person_needed.hpp"
#include "core/model/reports/outcome_text.hpp"
#include "core/model/text.hpp"
#include "status/event_json.hpp"
#include "status/json_text.hpp"
#include "status/moves.hpp"
#include "status/time_text.hpp"

namespace duet::alertd {

namespace {

using Body = nlohmann::ordered_json;

constexpr std::size_t summary_items_max = 50;
constexpr std::size_t summary_names_max = 5;
constexpr std::size_t health_reasons_max = 10;
constexpr std::size_t details_max = 7000;  // an environment variable has at most limits::parameter_value_length
constexpr const char* pacemaker_generic_error = "-201";

/// Adds the id and the body. `tag` distinguishes notifications that have the same time.
Notification completed(Notification made, const Origin& origin, std::string_view tag, const char* key, Body part) {
  made.id = formatted("{}-{}-{}", origin.node, made.unix_ms, tag);
  Body body{{"schema", "duet.alert/1"},       {"id", made.id},
            {"cluster", origin.cluster},      {"from", origin.node},
            {"kind", to_string(made.kind)},   {"time", cli::iso_time_ms(made.unix_ms)},
            {"node", made.variables["node"]}, {"text", origin.cluster + ": " + made.text}};
  if (key != nullptr) body[key] = std::move(part);
  made.body = cli::json_text(body, -1);
  return made;
}

void add_detail(std::string& details, const std::string& line) {
  if (details.size() + line.size() < details_max) details += line + "\n";
}

/// Pacemaker's number and words for an operation that did not end by itself.
std::pair<int, std::string_view> execution_status(OpStatus status) {
  switch (status) {
    case OpStatus::done:
      return {0, ""};
    case OpStatus::cancelled:
    case OpStatus::voided:
      return {1, "Cancelled"};
    case OpStatus::timed_out:
      return {2, "Timed Out"};
    case OpStatus::not_supported:
      return {3, "NOT SUPPORTED"};
    case OpStatus::error:
      break;
    case OpStatus::not_installed:
      return {7, "Not installed"};
  }
  return {4, "Error"};
}

Attributes resource_variables(const ClusterEvent& event, const EventFacts& facts) {
  const auto [status, words] = execution_status(facts.status);
  const int code = status != 0 && facts.exit_code == 0 ? 1 : facts.exit_code;
  // Of the monitors without the promoted role, only one with role=Stopped fails with code 0.
  const bool expects_stopped =
      facts.action == EventAction::probe || (facts.action == EventAction::monitor && code == 0);
  return {{"kind", "resource"},
          {"rsc", event.subject},
          {"task", std::string{facts.action == EventAction::probe ? "monitor" : to_string(facts.action)}},
          {"interval", std::to_string(facts.interval / 1ms)},
          {"target_rc", facts.promoted_role ? "8"
                        : expects_stopped   ? "7"
                                            : "0"},
          {"rc", std::to_string(code)},
          {"status", std::to_string(status)},
          {"exec_time", std::to_string(event.took_ms)},
          {"desc", std::string{status == 0 ? exit_code_text(code).value_or("unknown") : words}}};
}

std::string_view node_state(const EventFacts& facts) {
  if (facts.action == EventAction::join) return "member";
  const bool gone = facts.action == EventAction::membership || facts.action == EventAction::power;
  const bool left = facts.action == EventAction::leave && facts.result == EventResult::ok;
  return left || (gone && facts.result == EventResult::lost) ? "lost" : "";
}

bool is_fencing_result(const EventFacts& facts) {
  if (facts.action == EventAction::confirm || facts.action == EventAction::self_fence) return true;
  return facts.action == EventAction::fence &&
         (facts.result == EventResult::ok || facts.result == EventResult::unverified ||
          facts.result == EventResult::failed);
}

Attributes fencing_variables(const ClusterEvent& event, const EventFacts& facts, const std::string& target,
                             const std::string& self) {
  const bool failed = facts.result == EventResult::failed;
  const bool manual = facts.action == EventAction::confirm;
  return {{"kind", "fencing"},
          {"task", "st_notify_fence"},
          {"rc", failed ? pacemaker_generic_error : "0"},
          {"desc", formatted("Operation {} of {} by {} for duetd@{}: {} (ref={})",
                             manual ? "off" : to_string(facts.fence_action), target, manual ? "a human" : self, self,
                             failed ? "Error (" + escape_line(facts.detail) + ")" : "OK", event.number)}};
}

/// A call for a person begins with a silent host, which the failure has usually named already.
std::string without_repetition(const std::string& call, const std::string& failure) {
  const std::size_t end = call.find("; ");
  return end != std::string::npos && failure.contains(call.substr(0, end)) ? call.substr(end + 2) : call;
}

Attributes attribute_variables(const std::string& node, std::uint32_t id, const std::string& name,
                               std::string_view value) {
  return {{"kind", "attribute"},
          {"node", node},
          {"nodeid", std::to_string(id)},
          {"attribute_name", name},
          {"attribute_value", std::string{value}}};
}

std::string variable(const Notification& notification, const char* name) {
  const auto found = notification.variables.find(name);
  return found == notification.variables.end() ? "" : found->second;
}

/// Where the resources ended up, and the health: "; VIP, haproxy started on server4; health is WARNING".
std::string outcome_of(const std::vector<const Notification*>& items, bool with_starts) {
  std::map<std::string, std::string> last;
  std::string health;
  for (const Notification* item : items) {
    if (item->kind == AlertKind::health) health = "; health is " + variable(*item, "attribute_value");
    if (item->kind != AlertKind::resource) continue;
    const std::string task = variable(*item, "task");
    const bool probe = task == "monitor" && variable(*item, "interval") == "0";
    const bool ok = variable(*item, "rc") == "0" && (task != "monitor" || probe);
    const char* state = !ok ? "failed" : task == "stop" ? "stopped" : probe ? "found running" : "started";
    last[variable(*item, "rsc")] = formatted("{} on {}", state, variable(*item, "node"));
  }
  std::map<std::string, std::vector<std::string>> by_state;
  for (const auto& [resource, state] : last) {
    if (with_starts || !state.starts_with("started")) by_state[state].push_back(resource);
  }
  std::string text;
  for (const auto& [state, names] : by_state) {
    text += names.size() > summary_names_max ? formatted("; {} resources {}", names.size(), state)
                                             : formatted("; {} {}", join(names, ", "), state);
  }
  return text + health;
}

}  // namespace

Origin origin_of(const ClusterView& view) {
  return {view.effective.name, view.node_name, view.self.get()};
}

std::optional<Notification> notification_of(const ClusterEvent& event, const ClusterView& view,
                                            const std::optional<Finding>& call) {
  if (!event.facts || !event.node) return std::nullopt;
  const EventFacts& facts = *event.facts;
  const std::string node = view.effective.node_name(*event.node);
  Notification made{.unix_ms = event.unix_ms, .event = event.number, .text = node + ": " + escape_line(event.text)};
  if (is_operation(facts.action)) {
    made.kind = AlertKind::resource;
    made.text = event.subject + " on " + made.text;
    made.variables = resource_variables(event, facts);
  } else if (const std::string_view state = node_state(facts); !state.empty()) {
    made.kind = AlertKind::node;
    made.variables = {{"kind", "node"}, {"nodeid", std::to_string(event.node->get())}, {"desc", std::string{state}}};
  } else if (is_fencing_result(facts)) {
    made.kind = AlertKind::fencing;
    made.variables = fencing_variables(event, facts, node, view.node_name);
    if (facts.result == EventResult::failed && call) {
      const std::string headline = "; " + without_repetition(headline_of(*call), facts.detail);
      made.text += headline;
      made.variables["desc"] += headline;
    }
  } else {
    return std::nullopt;
  }
  made.variables["node"] = node;
  return completed(std::move(made), origin_of(view), std::to_string(event.number), "event",
                   cli::event_json(event, view.effective));
}

Notification health_notification(const Origin& origin, std::int64_t unix_ms, std::string_view previous, Health health,
                                 std::vector<HealthReason> reasons) {
  const std::string_view state = to_string(health);
  const bool is_same = state == previous;
  // Among warnings, none is worse than another.
  if (is_same || health == Health::warning) std::ranges::stable_sort(reasons, std::greater{}, &HealthReason::is_new);
  const std::string headline = reasons.empty() ? "" : headline_of(reasons.front().finding);
  Notification made{.kind = AlertKind::health,
                    .unix_ms = unix_ms,
                    .text = is_same ? formatted("health is still {}; new: {}", state, headline)
                                    : formatted("health is {}{}{}", state, reasons.empty() ? "" : ": ", headline),
                    .variables = attribute_variables(origin.node, origin.node_id, "cluster-health", state)};
  made.variables["desc"] = made.text;
  Body listed = Body::array();
  for (const auto& [reason, is_new] : reasons | std::views::take(health_reasons_max)) {
    listed.push_back({{"text", reason.text}, {"next", reason.fix}, {"code", to_string(reason.code)}, {"new", is_new}});
    add_detail(made.details,
               reason.fix.empty() ? std::string{reason.text} : formatted("{} ({})", reason.text, reason.fix));
  }
  if (reasons.size() > listed.size())
    add_detail(made.details, formatted("{} more reasons (duet why health)", reasons.size() - listed.size()));
  return completed(
      std::move(made), origin, "health", "health",
      {{"state", ascii_lower(state)}, {"previous", ascii_lower(previous)}, {"reasons", std::move(listed)}});
}

Notification during_job(Notification made, const std::string& title) {
  if (title.empty()) return made;
  const std::string remark = "; during the planned " + escape_line(title, 200);
  const auto add_remark = [&](const std::string& text) { return text.contains(remark) ? text : text + remark; };
  made.text = add_remark(made.text);
  // For the other kinds, agents compare it with Pacemaker's words.
  if (made.kind == AlertKind::health || made.kind == AlertKind::summary)
    made.variables["desc"] = add_remark(made.variables["desc"]);
  made.variables[planned_job_key] = title;
  Body body = Body::parse(made.body);
  body["text"] = add_remark(body["text"].get<std::string>());
  body[planned_job_key] = title;
  made.body = cli::json_text(body, -1);
  return made;
}

Notification attribute_notification(const ClusterView& view, const Node& node, const std::string& name,
                                    const std::string& value) {
  Notification made{.kind = AlertKind::attribute,
                    .unix_ms = view.now_unix_ms,
                    .text = formatted("{}: attribute {} {}", node.name, name,
                                      value.empty() ? "was removed" : "is now " + escape_line(value, 200)),
                    .variables = attribute_variables(node.name, node.id.get(), name, value)};
  return completed(std::move(made), origin_of(view), formatted("{}-{}", node.id.get(), name), "attribute",
                   {{"name", name}, {"value", value}});
}

Notification test_notification(const Origin& origin, std::int64_t unix_ms) {
  Notification made{.kind = AlertKind::test,
                    .unix_ms = unix_ms,
                    .text = "test alert from " + origin.node,
                    .variables = attribute_variables(origin.node, origin.node_id, "alert-test", "test")};
  made.variables["desc"] = made.text;
  return completed(std::move(made), origin, "test", nullptr, {});
}

std::optional<Notification> summarize(const Burst& burst, const std::set<AlertKind>& kinds) {
  std::vector<const Notification*> items;
  const Notification* lead = nullptr;  // the last fencing, else the first event; agents see its variables
  for (const Notification& item : burst.items) {
    if (!kinds.contains(item.kind)) continue;
    items.push_back(&item);
    const bool better = lead == nullptr || (lead->kind == AlertKind::health && item.kind != AlertKind::health);
    if (better || item.kind == AlertKind::fencing) lead = &item;
  }
  if (lead == nullptr) return std::nullopt;
  const bool failover = burst.is_failover;
  if (items.size() == 1 && !failover) return *lead;
  const bool has_resources = kinds.contains(AlertKind::resource) || failover;
  const std::string incidents = has_resources ? join(burst.incidents, "; ") : "";
  const std::string outcome = outcome_of(items, incidents.empty());
  Notification made{.kind = AlertKind::summary,
                    .unix_ms = lead->unix_ms,
                    .text = (incidents.empty() ? lead->text : incidents) + outcome,
                    .variables = lead->variables};
  made.variables["desc"] += (incidents.empty() ? "" : "; " + incidents) + outcome;
  const bool calls = burst.call && std::ranges::any_of(items, [](const Notification* item) {
                       return item->kind == AlertKind::health || item->kind == AlertKind::fencing;
                     });
  for (std::string* text : {&made.text, &made.variables["desc"]}) {
    if (calls && !text->contains(burst.call->fix)) *text += "; " + headline_of(*burst.call);
  }
  const std::vector<MoveRecord> moves = has_resources ? burst.moves : std::vector<MoveRecord>{};
  for (const MoveRecord& move : moves) add_detail(made.details, cli::move_sentence(move));
  Body listed = Body::array();
  std::string job;
  for (const Notification* item : items) {
    const std::string time = cli::iso_time_ms(item->unix_ms);
    add_detail(made.details, time + " " + item->text);
    for (const std::string_view reason : split(item->details, '\n') | std::views::drop(1))  // the text has the first
      add_detail(made.details, formatted("  also: {}", reason));
    if (job.empty()) job = variable(*item, planned_job_key);
    if (listed.size() == summary_items_max) continue;
    listed.push_back({{"kind", to_string(item->kind)}, {"time", time}, {"text", item->text}});
    if (item->kind == AlertKind::health) listed.back()["details"] = item->details;
  }
  made = completed(std::move(made), burst.origin, formatted("summary-{}", lead->event), "summary",
                   {{"failover", failover},
                    {"served", burst.served_ms.has_value()},
                    {"served_after_ms", burst.served_ms.value_or(0)},
                    {"moves", cli::moves_json(moves)},
                    {"count", items.size()},
                    {"items", std::move(listed)}});
  return during_job(std::move(made), job);
}

}  // namespace duet::alertd
