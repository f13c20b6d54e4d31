// SPDX-License-Identifier: Apache-2.0
// Requests of the command line and replies to it, one by one.
#include "core/codec/ipc_wire.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/codec/admin_wire.hpp"
#include "core/codec/planned_work_wire.hpp"
#include "core/model/reports/finding_codes.hpp"

namespace duet::v1 {

DUET_MESSAGE(Finding) {
  if constexpr (pass == Pass::put) {
    wire.set_error(value.is_error());
    if (value.code != Code::other) wire.set_code(std::string{to_string(value.code)});
  } else {
    value.severity = wire.error() ? Severity::error : Severity::warning;
    value.code = code_named(wire.code());
  }
  DUET_FIELD(node, as::Text{});
  DUET_FIELD(part, as::Text{});
  DUET_FIELD(subject, as::Text{limits::name_length});
  DUET_FIELD(text, as::Text{});
  DUET_FIELD(fix, as::Text{});
}

namespace {

constexpr std::size_t history_max = 1000;   // ten times what a store keeps (StoreImage)
constexpr std::size_t warnings_max = 1000;  // the last one counts those that do not fit
constexpr std::size_t overrides_max = 1000;

void put_warnings(ClusterView& wire, const std::vector<duet::Finding>& all) {
  std::vector<duet::Finding> warnings = slice(all, 0, warnings_max);
  if (all.size() > warnings_max)
    warnings.back() = {.text = std::to_string(all.size() - warnings_max + 1) + " more warnings are not shown"};
  for (const duet::Finding& one : warnings) wire.add_warnings(display_text(one.text_with_fix(), limits::text_length));
  const auto has_code = [](const duet::Finding& one) { return one.code != Code::other; };
  if (std::ranges::any_of(warnings, has_code)) put_value(*wire.mutable_coded_warnings(), warnings, as::List{});
}

/// `coded_warnings` is absent if no warning has a code.
void take_warnings(Check& check, const ClusterView& wire, duet::ClusterView& value) {
  std::vector<std::string> texts;
  take_value(check, "warnings", wire.warnings(), texts, as::List{warnings_max}, as::Text{});
  take_value(check, "coded_warnings", wire.coded_warnings(), value.warnings, as::List{warnings_max});
  if (!value.warnings.empty()) return;
  for (const std::string& text : texts) value.warnings.push_back({.text = text});
}

/// The events of a later version stay readable, by their text.
bool is_known(const EventFacts& wire) {
  return wire.action() - 1 <= static_cast<std::uint32_t>(EventAction::outage) &&
         wire.result() - 1 <= static_cast<std::uint32_t>(EventResult::unavailable);
}

}  // namespace

DUET_MESSAGE(FencingProgress) {
  DUET_FIELD(target);
  DUET_FIELD(cause);
  DUET_FIELD(step, as::Text{});
  DUET_FIELD(attempts);
  DUET_FIELD(last_error, as::Text{});
  DUET_FIELD(next_try_ms, as::Milliseconds{});
  DUET_FIELD(has_failed);
}

DUET_MESSAGE(NodeHost) {
  DUET_FIELD(node);
  DUET_FIELD(device, as::id);
  DUET_FIELD(address, as::cut_name);
  DUET_FIELD(silent);
}

DUET_MESSAGE(DeviceHealth) {
  DUET_FIELD(device, as::id);
  DUET_FIELD(known);
  DUET_FIELD(healthy);
  DUET_FIELD(detail, as::Text{});
  DUET_FIELD(age_ms, as::Milliseconds{});
  DUET_FIELD(node);
}

DUET_MESSAGE(RetryTime) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(node);
  DUET_FIELD(in_ms, as::Milliseconds{});
}

DUET_MESSAGE(StopProgress) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(node);
  DUET_FIELD(elapsed_ms, as::Milliseconds{});
  DUET_FIELD(timeout_ms, as::Milliseconds{});
}

DUET_MESSAGE(DelayStatus) {
  DUET_FIELD(devices, as::Text{duet::OutletTime::kept * (limits::name_length + 1)});
  DUET_FIELD(target, as::or_empty(as::node_name));
  DUET_FIELD(took_ms, as::Milliseconds{});
  DUET_FIELD(learnt_ms, as::Milliseconds{});
  DUET_FIELD(agreed);
}

DUET_MESSAGE(LinkFault) {
  DUET_FIELD(node);
  DUET_FIELD(link, as::Number{0, limits::links - 1});
  DUET_FIELD(from, as::cut_name);
  DUET_FIELD(to, as::cut_name);
}

DUET_MESSAGE(ClusterView) {
  DUET_FIELD(generation);
  DUET_FIELD(self, as::NodeOrZero{});
  DUET_FIELD(node_name, as::or_empty(as::node_name));
  DUET_FIELD(version, as::or_empty(as::name));
  DUET_FIELD(own_minor, as::Number{0, 65535});
  DUET_FIELD(peer_minor, as::Number{0, 65535});
  DUET_FIELD(longest_heartbeat_gap_ms, as::Number{0, INT64_MAX});
  DUET_FIELD(heartbeats_heard_ms, as::Number{0, INT64_MAX});
  DUET_FIELD(peer_joined_unix_ms, as::Number{0, INT64_MAX});
  DUET_FIELD(corosync_connected);
  DUET_FIELD(executor_connected);
  DUET_FIELD(quorate);
  DUET_FIELD(waiting_for_all);
  DUET_FIELD(now_unix_ms, as::WallTime{});
  DUET_FIELD(committed);
  DUET_FIELD(state);
  if constexpr (pass == Pass::put) {
    if (value.effective != value.committed.config) DUET_FIELD(effective);
    put_warnings(wire, value.warnings);
  } else {
    if (wire.has_effective()) DUET_FIELD(effective);
    if (!wire.has_effective()) value.effective = value.committed.config;
  }
  DUET_FIELD(overrides, as::List{overrides_max});
  DUET_FIELD(fencing, as::List{limits::nodes});
  DUET_FIELD(devices, as::List{limits::resources});
  DUET_FIELD(hosts, as::List{limits::resources * limits::nodes});
  if constexpr (pass == Pass::take) take_warnings(check, wire, value);
  DUET_FIELD(unsafe, as::List{limits::nodes});
  DUET_FIELD(links_down, as::List{limits::links * limits::nodes});
  DUET_FIELD(stops, as::List{limits::resources * limits::nodes});
  DUET_FIELD(job);
  DUET_FIELD(delay);
  DUET_FIELD(own_turn, as::Choice{duet::TurnState::host_withholds});
  DUET_FIELD(peer_turn, as::Choice{duet::TurnState::host_withholds});
  DUET_FIELD(outages, as::List{limits::resources + 1});
  DUET_FIELD(unequal_files, as::List{warnings_max}, as::Text{limits::name_length});
  DUET_FIELD(retries, as::List{limits::resources * limits::nodes});
}

DUET_MESSAGE(EventFacts) {
  if constexpr (pass == Pass::put) {
    wire.set_action(static_cast<std::uint32_t>(value.action) + 1);
    wire.set_result(static_cast<std::uint32_t>(value.result) + 1);
  } else {
    value.action = static_cast<EventAction>(wire.action() - 1);
    value.result = static_cast<EventResult>(wire.result() - 1);
  }
  DUET_SENTENCE(detail, as::Text{});
  DUET_FIELD(status);
  DUET_FIELD(exit_code);
  DUET_TIME(interval);
  DUET_FIELD(fence_action);
  DUET_FIELD(is_final);
  DUET_FIELD(commit);
  DUET_FIELD(author, as::Text{});
  DUET_FIELD(promoted_role);
  DUET_FIELD(move);
  DUET_FIELD(outage);
}

DUET_MESSAGE(ClusterEvent) {
  DUET_FIELD(number);
  DUET_FIELD(cause);
  DUET_FIELD(unix_ms, as::WallTime{});
  DUET_FIELD(took_ms, as::Milliseconds{});
  DUET_FIELD(kind);
  DUET_FIELD(node);
  DUET_FIELD(subject, as::or_empty(as::id));
  DUET_FIELD(text, as::Text{});
  DUET_FIELD(step);
  DUET_SENTENCE(reason, as::Text{});
  if (pass == Pass::put || is_known(wire.facts())) DUET_FIELD(facts);
}

DUET_MESSAGE(HistoryItem) {
  DUET_FIELD(position);
  DUET_FIELD(hash, as::or_empty(as::digest));
  DUET_FIELD(author, as::or_empty(as::name));
  DUET_FIELD(command, as::ExactText{limits::command_length});
  DUET_FIELD(unix_ms, as::WallTime{});
  DUET_FIELD(config);
}

DUET_MESSAGE(GetCluster) {
  DUET_FIELD(newer_than);
  DUET_FIELD(wait_ms, as::Number{0, limits::ipc_wait_max / 1ms});
}

DUET_MESSAGE(GetHistory) {
  DUET_FIELD(count);
  DUET_FIELD(before);
  DUET_FIELD(brief);
}

DUET_MESSAGE(GetEvents) {
  DUET_FIELD(newer_than);
}

DUET_MESSAGE(IpcRequest) {
  DUET_FIELD(number);
  one_of<pass>(check, wire, value.body, "body", "a request that is known here", DUET_CASE(get_cluster, GetCluster),
               DUET_CASE(get_history, GetHistory), DUET_CASE(admin, AdminRequest), DUET_CASE(get_events, GetEvents),
               DUET_CASE(job_list, JobList));
}

DUET_MESSAGE(HistoryReply) {
  DUET_FIELD(items, as::List{history_max});
  DUET_FIELD(more);
}

DUET_MESSAGE(EventsReply) {
  DUET_FIELD(items, as::List{limits::events});
}

DUET_MESSAGE(IpcReply) {
  DUET_FIELD(number);
  one_of<pass>(check, wire, value.body, "body", "a reply that is known here", DUET_CASE(cluster, ClusterView),
               DUET_CASE(history, HistoryReply), DUET_CASE(admin, AdminReply), DUET_CASE(events, EventsReply));
}

}  // namespace duet::v1
