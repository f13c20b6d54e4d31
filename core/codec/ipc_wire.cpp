// SPDX-License-Identifier: Apache-2.0
// Requests of the command line and replies to it, one by one.
#include "core/codec/ipc_wire.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/codec/admin_wire.hpp"
#include "core/codec/enums.hpp"
#include "core/codec/planned_work_wire.hpp"
#include "core/message/ipc_compat.hpp"
#include "core/model/finding_codes.hpp"

namespace duet::v1 {

void put(FencingProgress& wire, const duet::FencingProgress& value) {
  wire.set_target(value.target.get());
  wire.set_cause(to_wire(value.cause));
  wire.set_step(display_text(value.step, limits::text_length));
  wire.set_attempts(value.attempts);
  wire.set_last_error(display_text(value.last_error, limits::text_length));
  wire.set_next_try_ms(value.next_try_ms);
}

void take(Check& check, const FencingProgress& wire, duet::FencingProgress& value) {
  check.node("target", wire.target(), value.target);
  take_enum(check, "cause", wire.cause(), value.cause);
  check.text("step", wire.step(), limits::text_length, value.step);
  value.attempts = wire.attempts();
  check.text("last_error", wire.last_error(), limits::text_length, value.last_error);
  check.milliseconds("next_try_ms", wire.next_try_ms(), value.next_try_ms);
}

void put(DeviceHealth& wire, const duet::DeviceHealth& value) {
  wire.set_device(value.device);
  wire.set_known(value.known);
  wire.set_healthy(value.healthy);
  wire.set_detail(display_text(value.detail, limits::text_length));
  wire.set_age_ms(value.age_ms);
  wire.set_node(value.node.get());
}

void take(Check& check, const DeviceHealth& wire, duet::DeviceHealth& value) {
  check.id("device", wire.device(), value.device);
  value.known = wire.known();
  value.healthy = wire.healthy();
  check.text("detail", wire.detail(), limits::text_length, value.detail);
  check.milliseconds("age_ms", wire.age_ms(), value.age_ms);
  check.node("node", wire.node(), value.node);
}

void put(Finding& wire, const duet::Finding& value) {
  wire.set_error(value.is_error());
  if (value.code != Code::other) wire.set_code(std::string{to_string(value.code)});
  wire.set_node(display_text(value.node, limits::text_length));
  wire.set_part(display_text(value.part, limits::text_length));
  wire.set_subject(display_text(value.subject, limits::name_length));
  wire.set_text(display_text(value.text, limits::text_length));
  wire.set_fix(display_text(value.fix, limits::text_length));
}

void take(Check& check, const Finding& wire, duet::Finding& value) {
  value.severity = wire.error() ? Severity::error : Severity::warning;
  value.code = code_named(wire.code());
  check.text("node", wire.node(), limits::text_length, value.node);
  check.text("part", wire.part(), limits::text_length, value.part);
  check.text("subject", wire.subject(), limits::name_length, value.subject);
  check.text("text", wire.text(), limits::text_length, value.text);
  check.text("fix", wire.fix(), limits::text_length, value.fix);
}

void put(RetryTime& wire, const duet::RetryTime& value) {
  wire.set_resource(value.resource);
  wire.set_node(value.node.get());
  wire.set_in_ms(value.in_ms);
}

void take(Check& check, const RetryTime& wire, duet::RetryTime& value) {
  check.id("resource", wire.resource(), value.resource);
  check.node("node", wire.node(), value.node);
  check.milliseconds("in_ms", wire.in_ms(), value.in_ms);
}

void put(StopProgress& wire, const duet::StopProgress& value) {
  wire.set_resource(value.resource);
  wire.set_node(value.node.get());
  wire.set_elapsed_ms(value.elapsed_ms);
  wire.set_timeout_ms(value.timeout_ms);
}

void take(Check& check, const StopProgress& wire, duet::StopProgress& value) {
  check.id("resource", wire.resource(), value.resource);
  check.node("node", wire.node(), value.node);
  check.milliseconds("elapsed_ms", wire.elapsed_ms(), value.elapsed_ms);
  check.milliseconds("timeout_ms", wire.timeout_ms(), value.timeout_ms);
}

void put(LinkFault& wire, const duet::LinkFault& value) {
  wire.set_node(value.node.get());
  wire.set_link(value.link);
  wire.set_from(display_text(value.from, limits::name_length));
  wire.set_to(display_text(value.to, limits::name_length));
}

void take(Check& check, const LinkFault& wire, duet::LinkFault& value) {
  check.node("node", wire.node(), value.node);
  check.number("link", wire.link(), 0, limits::links - 1, value.link);
  check.name_or_empty("from", wire.from(), value.from);
  check.name_or_empty("to", wire.to(), value.to);
}

namespace {

void put_facts(EventFacts& wire, const duet::EventFacts& value) {
  wire.set_action(static_cast<std::uint32_t>(value.action) + 1);
  wire.set_result(static_cast<std::uint32_t>(value.result) + 1);
  wire.set_detail(display_text(value.detail, limits::text_length));
  wire.set_status(to_wire(value.status));
  wire.set_exit_code(value.exit_code);
  wire.set_interval_ns(value.interval.count());
  wire.set_fence_action(to_wire(value.fence_action));
  wire.set_commit(value.commit);
  wire.set_author(display_text(value.author, limits::text_length));
  wire.set_promoted_role(value.promoted_role);
  if (value.move) put(*wire.mutable_move(), *value.move);
}

/// The events of a later version stay readable, by their text.
bool is_known(const EventFacts& wire) {
  return wire.action() - 1 <= static_cast<std::uint32_t>(EventAction::crash_test) &&
         wire.result() - 1 <= static_cast<std::uint32_t>(EventResult::unavailable);
}

void take_facts(Check& check, const EventFacts& wire, duet::EventFacts& value) {
  const Check::Scope scope{check, "facts"};
  value.action = static_cast<EventAction>(wire.action() - 1);
  value.result = static_cast<EventResult>(wire.result() - 1);
  check.text("detail", wire.detail(), limits::text_length, value.detail);
  take_enum(check, "status", wire.status(), value.status);
  value.exit_code = wire.exit_code();
  check.duration("interval", wire.interval_ns(), value.interval);
  take_enum(check, "fence_action", wire.fence_action(), value.fence_action);
  value.commit = wire.commit();
  check.text("author", wire.author(), limits::text_length, value.author);
  value.promoted_role = wire.promoted_role();
  if (wire.has_move()) take_part(check, "move", wire.move(), value.move.emplace());
}

}  // namespace

void put(ClusterEvent& wire, const duet::ClusterEvent& value) {
  wire.set_number(value.number);
  wire.set_cause(value.cause);
  wire.set_unix_ms(value.unix_ms);
  wire.set_took_ms(value.took_ms);
  wire.set_kind(to_wire(value.kind));
  if (value.node) wire.set_node(value.node->get());
  wire.set_subject(value.subject);
  wire.set_text(display_text(value.text, limits::text_length));
  if (value.step) wire.set_step(to_wire(*value.step));
  wire.set_reason(display_text(value.reason, limits::text_length));
  if (value.facts) put_facts(*wire.mutable_facts(), *value.facts);
}

void take(Check& check, const ClusterEvent& wire, duet::ClusterEvent& value) {
  value.number = wire.number();
  value.cause = wire.cause();
  check.wall_time("unix_ms", wire.unix_ms(), value.unix_ms);
  check.milliseconds("took_ms", wire.took_ms(), value.took_ms);
  take_enum(check, "kind", wire.kind(), value.kind);
  if (wire.has_node()) check.node("node", wire.node(), value.node.emplace());
  if (!wire.subject().empty()) check.id("subject", wire.subject(), value.subject);
  check.text("text", wire.text(), limits::text_length, value.text);
  if (wire.has_step()) take_enum(check, "step", wire.step(), value.step.emplace());
  check.text("reason", wire.reason(), limits::text_length, value.reason);
  if (is_known(wire.facts())) take_facts(check, wire.facts(), value.facts.emplace());
}

void put(HistoryItem& wire, const duet::HistoryItem& value) {
  put(*wire.mutable_position(), value.position);
  wire.set_hash(value.hash);
  wire.set_author(value.author);
  wire.set_command(value.command);
  wire.set_unix_ms(value.unix_ms);
  put(*wire.mutable_config(), value.config);
}

void take(Check& check, const HistoryItem& wire, duet::HistoryItem& value) {
  take_part(check, "position", wire.position(), value.position);
  check.digest_or_empty("hash", wire.hash(), value.hash);
  check.name_or_empty("author", wire.author(), value.author);
  check.text("command", wire.command(), limits::command_length, value.command);
  check.wall_time("unix_ms", wire.unix_ms(), value.unix_ms);
  take_part(check, "config", wire.config(), value.config);
}

namespace {

constexpr std::size_t history_max = 1000;   // ten times what a store keeps (StoreImage)
constexpr std::size_t warnings_max = 1000;  // one for each resource
constexpr std::size_t overrides_max = 1000;

void put_warnings(ClusterView& wire, const std::vector<duet::Finding>& warnings) {
  for (const duet::Finding& one : warnings) wire.add_warnings(display_text(one.text_with_fix(), limits::text_length));
  const auto has_code = [](const duet::Finding& one) { return one.code != Code::other; };
  if (std::ranges::any_of(warnings, has_code)) put_list(*wire.mutable_coded_warnings(), warnings);
}

/// An older duetd sends only sentences. Those on which a command depends get their codes here.
duet::Finding warning_in_text(const duet::ClusterView& view, const std::string& text) {
  if (text == view.state.fork) return {.code = Code::config_forked, .text = text};
  if (text == overrides_warning(view)) return {.code = Code::emergency_override, .node = view.node_name, .text = text};
  for (const duet::Node& node : view.effective.nodes) {
    if (text == cancelled_fencing_warning(node.name))
      return {.code = Code::fencing_cancelled, .node = node.name, .text = text};
  }
  return {.text = text};
}

void take_warnings(Check& check, const ClusterView& wire, duet::ClusterView& value) {
  std::vector<std::string> texts;
  take_texts(check, "warnings", wire.warnings(), warnings_max, limits::text_length, texts);
  take_list(check, "coded_warnings", wire.coded_warnings(), warnings_max, value.warnings);
  if (!value.warnings.empty()) return;
  for (const std::string& text : texts) value.warnings.push_back(warning_in_text(value, text));
}

void put(ClusterView& wire, const duet::ClusterView& value) {
  wire.set_generation(value.generation);
  wire.set_self(value.self.get());
  wire.set_node_name(value.node_name);
  wire.set_version(value.version);
  wire.set_own_minor(value.own_minor);
  wire.set_peer_minor(value.peer_minor);
  wire.set_longest_heartbeat_gap_ms(value.longest_heartbeat_gap_ms);
  wire.set_heartbeats_heard_ms(value.heartbeats_heard_ms);
  wire.set_peer_joined_unix_ms(value.peer_joined_unix_ms);
  wire.set_corosync_connected(value.corosync_connected);
  wire.set_executor_connected(value.executor_connected);
  wire.set_quorate(value.quorate);
  wire.set_waiting_for_all(value.waiting_for_all);
  wire.set_now_unix_ms(value.now_unix_ms);
  put(*wire.mutable_committed(), value.committed);
  put(*wire.mutable_state(), value.state);
  if (value.effective != value.committed.config) put(*wire.mutable_effective(), value.effective);
  put_list(*wire.mutable_overrides(), value.overrides);
  put_list(*wire.mutable_fencing(), value.fencing);
  put_list(*wire.mutable_devices(), value.devices);
  put_warnings(wire, value.warnings);
  put_list(*wire.mutable_unsafe(), value.unsafe);
  put_list(*wire.mutable_links_down(), value.links_down);
  put_list(*wire.mutable_stops(), value.stops);
  if (value.job) put(*wire.mutable_job(), *value.job);
  put_texts(*wire.mutable_unequal_files(), value.unequal_files, limits::name_length);
  put_list(*wire.mutable_retries(), value.retries);
}

void take(Check& check, const ClusterView& wire, duet::ClusterView& value) {
  value.generation = wire.generation();
  value.self = NodeId{wire.self()};
  if (!wire.node_name().empty()) check.node_name("node_name", wire.node_name(), value.node_name);
  check.name_or_empty("version", wire.version(), value.version);
  check.number("own_minor", wire.own_minor(), 0, 65535, value.own_minor);
  check.number("peer_minor", wire.peer_minor(), 0, 65535, value.peer_minor);
  check.number("longest_heartbeat_gap_ms", wire.longest_heartbeat_gap_ms(), 0, INT64_MAX,
               value.longest_heartbeat_gap_ms);
  check.number("heartbeats_heard_ms", wire.heartbeats_heard_ms(), 0, INT64_MAX, value.heartbeats_heard_ms);
  check.number("peer_joined_unix_ms", wire.peer_joined_unix_ms(), 0, INT64_MAX, value.peer_joined_unix_ms);
  value.corosync_connected = wire.corosync_connected();
  value.executor_connected = wire.executor_connected();
  value.quorate = wire.quorate();
  value.waiting_for_all = wire.waiting_for_all();
  check.wall_time("now_unix_ms", wire.now_unix_ms(), value.now_unix_ms);
  take_part(check, "committed", wire.committed(), value.committed);
  take_part(check, "state", wire.state(), value.state);
  if (wire.has_effective()) {
    take_part(check, "effective", wire.effective(), value.effective);
  } else {
    value.effective = value.committed.config;
  }
  take_list(check, "overrides", wire.overrides(), overrides_max, value.overrides);
  take_list(check, "fencing", wire.fencing(), limits::nodes, value.fencing);
  take_list(check, "devices", wire.devices(), limits::resources, value.devices);
  take_warnings(check, wire, value);
  take_list(check, "unsafe", wire.unsafe(), limits::nodes, value.unsafe);
  take_list(check, "links_down", wire.links_down(), limits::links * limits::nodes, value.links_down);
  take_list(check, "stops", wire.stops(), limits::resources * limits::nodes, value.stops);
  if (wire.has_job()) take_part(check, "job", wire.job(), value.job.emplace());
  take_texts(check, "unequal_files", wire.unequal_files(), warnings_max, limits::name_length, value.unequal_files);
  take_list(check, "retries", wire.retries(), limits::resources * limits::nodes, value.retries);
}

void take(Check& check, const GetCluster& wire, duet::GetCluster& value) {
  constexpr auto wait_max = std::chrono::duration_cast<std::chrono::milliseconds>(limits::ipc_wait_max).count();
  value.newer_than = wire.newer_than();
  check.number("wait_ms", wire.wait_ms(), 0, wait_max, value.wait_ms);
}

}  // namespace

void put(IpcRequest& wire, const duet::IpcRequest& value) {
  wire.set_number(value.number);
  if (const auto* cluster = std::get_if<duet::GetCluster>(&value.body)) {
    wire.mutable_get_cluster()->set_newer_than(cluster->newer_than);
    wire.mutable_get_cluster()->set_wait_ms(cluster->wait_ms);
  } else if (const auto* history = std::get_if<duet::GetHistory>(&value.body)) {
    wire.mutable_get_history()->set_count(history->count);
    wire.mutable_get_history()->set_before(history->before);
    wire.mutable_get_history()->set_brief(history->brief);
  } else if (const auto* events = std::get_if<duet::GetEvents>(&value.body)) {
    wire.mutable_get_events()->set_newer_than(events->newer_than);
  } else if (const auto* jobs = std::get_if<duet::JobList>(&value.body)) {
    put(*wire.mutable_job_list(), *jobs);
  } else {
    put(*wire.mutable_admin(), std::get<duet::AdminRequest>(value.body));
  }
}

void take(Check& check, const IpcRequest& wire, duet::IpcRequest& value) {
  value.number = wire.number();
  switch (wire.body_case()) {
    case IpcRequest::kGetCluster: {
      const Check::Scope scope{check, "get_cluster"};
      return take(check, wire.get_cluster(), value.body.emplace<duet::GetCluster>());
    }
    case IpcRequest::kGetHistory:
      value.body =
          duet::GetHistory{wire.get_history().count(), wire.get_history().before(), wire.get_history().brief()};
      return;
    case IpcRequest::kGetEvents:
      value.body = duet::GetEvents{wire.get_events().newer_than()};
      return;
    case IpcRequest::kAdmin:
      return take_part(check, "admin", wire.admin(), value.body.emplace<duet::AdminRequest>());
    case IpcRequest::kJobList:
      return take_part(check, "job_list", wire.job_list(), value.body.emplace<duet::JobList>());
    case IpcRequest::BODY_NOT_SET:
      return check.refuse("body", {}, "a request that is known here");
  }
}

void put(IpcReply& wire, const duet::IpcReply& value) {
  wire.set_number(value.number);
  if (const auto* cluster = std::get_if<duet::ClusterView>(&value.body)) {
    put(*wire.mutable_cluster(), *cluster);
  } else if (const auto* history = std::get_if<duet::HistoryReply>(&value.body)) {
    put_list(*wire.mutable_history()->mutable_items(), history->items);
    wire.mutable_history()->set_more(history->more);
  } else if (const auto* events = std::get_if<duet::EventsReply>(&value.body)) {
    put_list(*wire.mutable_events()->mutable_items(), events->items);
  } else {
    put(*wire.mutable_admin(), std::get<duet::AdminReply>(value.body));
  }
}

void take(Check& check, const IpcReply& wire, duet::IpcReply& value) {
  value.number = wire.number();
  switch (wire.body_case()) {
    case IpcReply::kCluster: {
      const Check::Scope scope{check, "cluster"};
      return take(check, wire.cluster(), value.body.emplace<duet::ClusterView>());
    }
    case IpcReply::kHistory: {
      const Check::Scope scope{check, "history"};
      auto& history = value.body.emplace<duet::HistoryReply>();
      history.more = wire.history().more();
      return take_list(check, "items", wire.history().items(), history_max, history.items);
    }
    case IpcReply::kEvents: {
      const Check::Scope scope{check, "events"};
      return take_list(check, "items", wire.events().items(), limits::events,
                       value.body.emplace<duet::EventsReply>().items);
    }
    case IpcReply::kAdmin:
      return take_part(check, "admin", wire.admin(), value.body.emplace<duet::AdminReply>());
    case IpcReply::BODY_NOT_SET:
      return check.refuse("body", {}, "a reply that is known here");
  }
}

}  // namespace duet::v1
