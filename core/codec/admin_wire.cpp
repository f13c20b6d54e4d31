// SPDX-License-Identifier: Apache-2.0
// Actions, requests and replies. Edits of the configuration are in edit_wire.cpp.
#include "core/codec/admin_wire.hpp"

#include "core/base/limits.hpp"
#include "core/codec/enums.hpp"
#include "core/codec/roles_wire.hpp"

namespace duet::v1 {

namespace {

struct PutAction {
  ClusterAction& wire;

  void operator()(const duet::MoveResource& value) const {
    wire.mutable_move_resource()->set_id(value.id);
    wire.mutable_move_resource()->set_target(value.target.get());
  }
  void operator()(const duet::CleanupResource& value) const {
    CleanupResource& out = *wire.mutable_cleanup_resource();
    if (value.id) out.set_id(*value.id);
    if (value.node) out.set_node(value.node->get());
    out.set_refresh(value.refresh);
    out.set_strict(value.strict);
  }
  void operator()(const duet::FenceNode& value) const {
    wire.mutable_fence_node()->set_target(value.target.get());
    wire.mutable_fence_node()->set_action(to_wire(value.action));
  }
  void operator()(const duet::ConfirmFenced& value) const {
    wire.mutable_confirm_fenced()->set_target(value.target.get());
  }
  void operator()(const duet::ClearFenceHistory& value) const {
    ClearFenceHistory& out = *wire.mutable_clear_fence_history();
    if (value.target) out.set_target(value.target->get());
  }
  void operator()(const duet::StopFencing& value) const {
    wire.mutable_stop_fencing()->set_target(value.target.get());
    wire.mutable_stop_fencing()->set_boot(value.boot.get());
  }
  void operator()(const duet::GiveUpBranch& /*value*/) const { wire.mutable_give_up_branch(); }
  void operator()(const duet::RenewReadiness& /*value*/) const { wire.mutable_renew_readiness(); }
  void operator()(const duet::FenceForDlm& value) const {
    wire.mutable_fence_for_dlm()->set_target(value.target.get());
  }
  void operator()(const duet::WriteAttribute& value) const {
    WriteAttribute& out = *wire.mutable_write_attribute();
    put(*out.mutable_key(), value.key);
    if (value.value) out.set_value(*value.value);
    out.set_delay_ns(value.delay.count());
  }
  void operator()(const duet::TryDevice& value) const {
    put(*wire.mutable_try_device()->mutable_device(), value.device);
  }
};

void take(Check& check, const MoveResource& wire, duet::MoveResource& value) {
  check.id("id", wire.id(), value.id);
  check.node("target", wire.target(), value.target);
}

void take(Check& check, const CleanupResource& wire, duet::CleanupResource& value) {
  if (wire.has_id()) check.id("id", wire.id(), value.id.emplace());
  if (wire.has_node()) check.node("node", wire.node(), value.node.emplace());
  value.refresh = wire.refresh();
  value.strict = wire.strict();
}

void take(Check& check, const FenceNode& wire, duet::FenceNode& value) {
  check.node("target", wire.target(), value.target);
  take_enum(check, "action", wire.action(), value.action);
}

void take(Check& check, const ConfirmFenced& wire, duet::ConfirmFenced& value) {
  check.node("target", wire.target(), value.target);
}

void take(Check& check, const ClearFenceHistory& wire, duet::ClearFenceHistory& value) {
  if (wire.has_target()) check.node("target", wire.target(), value.target.emplace());
}

void take(Check& check, const StopFencing& wire, duet::StopFencing& value) {
  check.node("target", wire.target(), value.target);
  check.boot("boot", wire.boot(), value.boot);
}

void take(Check& check, const TryDevice& wire, duet::TryDevice& value) {
  take_part(check, "device", wire.device(), value.device);
}

void take(Check& check, const WriteAttribute& wire, duet::WriteAttribute& value) {
  take_part(check, "key", wire.key(), value.key);
  if (wire.has_value()) check.text("value", wire.value(), limits::attribute_value_length, value.value.emplace());
  check.duration("delay", wire.delay_ns(), value.delay);
}

template <class Value, class Wire>
void take_as(Check& check, const char* field, const Wire& wire, duet::ClusterAction& out) {
  const Check::Scope scope{check, field};
  take(check, wire, out.emplace<Value>());
}

constexpr std::size_t notes_max = limits::resources;  // one for each resource

}  // namespace

void put(Error& wire, const duet::Error& value) {
  wire.set_code(to_wire(value.code));
  wire.set_what(display_text(value.what, limits::preview_length));
  wire.set_why(display_text(value.why, limits::preview_length));
  wire.set_fix(display_text(value.fix, limits::preview_length));
  wire.set_message_id(static_cast<std::uint32_t>(value.id));
}

void take(Check& check, const Error& wire, duet::Error& value) {
  take_enum(check, "code", wire.code(), value.code);
  check.text("what", wire.what(), limits::preview_length, value.what);
  check.text("why", wire.why(), limits::preview_length, value.why);
  check.text("fix", wire.fix(), limits::preview_length, value.fix);
  // An id from a newer version is dropped, not refused: the error is still worth showing.
  const bool known = wire.message_id() >= static_cast<std::uint32_t>(MessageId::connection_refused) &&
                     wire.message_id() <= static_cast<std::uint32_t>(MessageId::code_refused);
  value.id = known ? static_cast<MessageId>(wire.message_id()) : MessageId::none;
}

void put(ClusterAction& wire, const duet::ClusterAction& value) {
  std::visit(PutAction{wire}, value);
}

void take(Check& check, const ClusterAction& wire, duet::ClusterAction& value) {
  switch (wire.action_case()) {
    case ClusterAction::kMoveResource:
      return take_as<duet::MoveResource>(check, "move_resource", wire.move_resource(), value);
    case ClusterAction::kCleanupResource:
      return take_as<duet::CleanupResource>(check, "cleanup_resource", wire.cleanup_resource(), value);
    case ClusterAction::kFenceNode:
      return take_as<duet::FenceNode>(check, "fence_node", wire.fence_node(), value);
    case ClusterAction::kConfirmFenced:
      return take_as<duet::ConfirmFenced>(check, "confirm_fenced", wire.confirm_fenced(), value);
    case ClusterAction::kClearFenceHistory:
      return take_as<duet::ClearFenceHistory>(check, "clear_fence_history", wire.clear_fence_history(), value);
    case ClusterAction::kTryDevice:
      return take_as<duet::TryDevice>(check, "try_device", wire.try_device(), value);
    case ClusterAction::kStopFencing:
      return take_as<duet::StopFencing>(check, "stop_fencing", wire.stop_fencing(), value);
    case ClusterAction::kWriteAttribute:
      return take_as<duet::WriteAttribute>(check, "write_attribute", wire.write_attribute(), value);
    case ClusterAction::kGiveUpBranch:
      value = duet::GiveUpBranch{};
      return;
    case ClusterAction::kFenceForDlm:
      check.node("fence_for_dlm.target", wire.fence_for_dlm().target(), value.emplace<duet::FenceForDlm>().target);
      return;
    case ClusterAction::kRenewReadiness:
      value = duet::RenewReadiness{};
      return;
    case ClusterAction::ACTION_NOT_SET:
      return check.refuse("", {}, "an action that is known here");
  }
}

void put(AdminRequest& wire, const duet::AdminRequest& value) {
  wire.set_author(display_text(value.author, limits::name_length));
  wire.set_command(display_text(value.command, limits::command_length));
  wire.set_unix_ms(value.unix_ms);
  wire.set_stops_first(value.stops_first);
  wire.set_dry_run(value.dry_run);
  wire.set_confirmed(value.confirmed);
  if (value.based_on) put(*wire.mutable_based_on(), *value.based_on);
  if (value.confirm_within) wire.set_confirm_within_ns(value.confirm_within->count());
  if (value.verdict != duet::Verdict::none) wire.set_verdict(to_wire(value.verdict));
  if (const auto* edits = std::get_if<std::vector<duet::ConfigEdit>>(&value.body)) {
    put_list(*wire.mutable_edits()->mutable_edits(), *edits);
  } else {
    put(*wire.mutable_action(), std::get<duet::ClusterAction>(value.body));
  }
}

void take(Check& check, const AdminRequest& wire, duet::AdminRequest& value) {
  check.name_or_empty("author", wire.author(), value.author);
  check.text("command", wire.command(), limits::command_length, value.command);
  check.wall_time("unix_ms", wire.unix_ms(), value.unix_ms);
  value.stops_first = wire.stops_first();
  value.dry_run = wire.dry_run();
  value.confirmed = wire.confirmed();
  if (wire.has_based_on()) take_part(check, "based_on", wire.based_on(), value.based_on.emplace());
  if (wire.has_confirm_within_ns()) {
    check.duration("confirm_within", wire.confirm_within_ns(), value.confirm_within.emplace());
  }
  if (wire.verdict() != VERDICT_UNSPECIFIED) take_enum(check, "verdict", wire.verdict(), value.verdict);
  switch (wire.body_case()) {
    case AdminRequest::kEdits:
      return take_list(check, "edits", wire.edits().edits(), limits::edits_per_change,
                       value.body.emplace<std::vector<duet::ConfigEdit>>());
    case AdminRequest::kAction:
      return take_part(check, "action", wire.action(), value.body.emplace<duet::ClusterAction>());
    case AdminRequest::BODY_NOT_SET:
      return check.refuse("body", {}, "a request that is known here");
  }
}

void put(TrialFinding& wire, const duet::TrialFinding& value) {
  wire.set_node(value.node.get());
  wire.set_fault(to_wire(value.fault));
  wire.set_target(display_text(value.target, limits::name_length));
  wire.set_plug(display_text(value.plug, limits::text_length));
  wire.set_said(display_text(value.said, limits::text_length));
}

void take(Check& check, const TrialFinding& wire, duet::TrialFinding& value) {
  check.node("node", wire.node(), value.node);
  take_enum(check, "fault", wire.fault(), value.fault);
  check.name_or_empty("target", wire.target(), value.target);
  check.text("plug", wire.plug(), limits::text_length, value.plug);
  check.text("said", wire.said(), limits::text_length, value.said);
}

void put(AdminReply& wire, const duet::AdminReply& value) {
  if (value.error) put(*wire.mutable_error(), *value.error);
  put(*wire.mutable_position(), value.position);
  put_texts(*wire.mutable_notes(), value.notes, limits::text_length);
  wire.set_preview(display_text(value.preview, limits::preview_length));
  put_list(*wire.mutable_trial(), value.trial);
  wire.set_emergency(value.emergency);
}

void take(Check& check, const AdminReply& wire, duet::AdminReply& value) {
  if (wire.has_error()) {
    const Check::Scope scope{check, "error"};
    take(check, wire.error(), value.error.emplace());
  }
  take_part(check, "position", wire.position(), value.position);
  take_texts(check, "notes", wire.notes(), notes_max, limits::text_length, value.notes);
  check.text("preview", wire.preview(), limits::preview_length, value.preview);
  take_list(check, "trial", wire.trial(), limits::nodes, value.trial);
  value.emergency = wire.emergency();
}

}  // namespace duet::v1
