// SPDX-License-Identifier: Apache-2.0
// Actions, requests and replies. Edits of the configuration are in edit_wire.cpp.
#include "core/codec/admin_wire.hpp"

#include "core/base/limits.hpp"
#include "core/codec/roles_wire.hpp"

namespace duet::v1 {

DUET_MESSAGE(Error) {
  DUET_FIELD(code);
  DUET_FIELD(what, as::Text{limits::preview_length});
  DUET_FIELD(why, as::Text{limits::preview_length});
  DUET_FIELD(fix, as::Text{limits::preview_length});
  if constexpr (pass == Pass::put) {
    wire.set_message_id(static_cast<std::uint32_t>(value.id));
  } else {
    // An id from a newer version is dropped, not refused: the error is still worth showing.
    const bool known = wire.message_id() >= static_cast<std::uint32_t>(MessageId::connection_refused) &&
                       wire.message_id() <= static_cast<std::uint32_t>(MessageId::code_refused);
    value.id = known ? static_cast<MessageId>(wire.message_id()) : MessageId::none;
  }
}

DUET_MESSAGE(MoveResource) {
  DUET_FIELD(id, as::id);
  DUET_FIELD(target);
}

DUET_MESSAGE(CleanupResource) {
  DUET_FIELD(id, as::id);
  DUET_FIELD(node);
  DUET_FIELD(refresh);
  DUET_FIELD(strict);
}

DUET_MESSAGE(FenceNode) {
  DUET_FIELD(target);
  DUET_FIELD(action);
}

DUET_MESSAGE(ConfirmFenced) {
  DUET_FIELD(target);
}

DUET_MESSAGE(ClearFenceHistory) {
  DUET_FIELD(target);
}

DUET_MESSAGE(StopFencing) {
  DUET_FIELD(target);
  DUET_FIELD(boot);
}

DUET_MESSAGE(TryDevice) {
  DUET_FIELD(device);
}

DUET_MESSAGE(WriteAttribute) {
  DUET_FIELD(key);
  DUET_FIELD(value, as::ExactText{limits::attribute_value_length});
  DUET_TIME(delay);
}

DUET_MESSAGE(FenceForDlm) {
  DUET_FIELD(target);
}

DUET_MESSAGE(AskPowerState) {
  DUET_FIELD(target);
}

DUET_MESSAGE(ClaimLeave) {
  DUET_FIELD(node);
}

DUET_MESSAGE(ClusterAction) {
  one_of<pass>(check, wire, value, "", "an action that is known here", DUET_CASE(move_resource, MoveResource),
               DUET_CASE(cleanup_resource, CleanupResource), DUET_CASE(fence_node, FenceNode),
               DUET_CASE(confirm_fenced, ConfirmFenced), DUET_CASE(clear_fence_history, ClearFenceHistory),
               DUET_CASE(try_device, TryDevice), DUET_CASE(stop_fencing, StopFencing),
               DUET_CASE(give_up_branch, GiveUpBranch), DUET_CASE(write_attribute, WriteAttribute),
               DUET_CASE(renew_readiness, RenewReadiness), DUET_CASE(fence_for_dlm, FenceForDlm),
               DUET_CASE(ask_power_state, AskPowerState), DUET_CASE(claim_leave, ClaimLeave));
}

DUET_MESSAGE_AS(ConfigEdits, std::vector<duet::ConfigEdit>) {
  DUET_FIELD_AS(edits, value, as::List{limits::edits_per_change});
}

DUET_MESSAGE(AdminRequest) {
  DUET_FIELD(author, as::cut_name);
  DUET_FIELD(command, as::Text{limits::command_length});
  DUET_FIELD(unix_ms, as::WallTime{});
  DUET_FIELD(stops_first);
  DUET_FIELD(dry_run);
  DUET_FIELD(confirmed);
  DUET_FIELD(based_on);
  DUET_TIME(confirm_within);
  if (value.verdict != duet::Verdict::none || wire.verdict() != VERDICT_UNSPECIFIED) DUET_FIELD(verdict);
  one_of<pass>(check, wire, value.body, "body", "a request that is known here",
               DUET_CASE_AS(edits, std::vector<duet::ConfigEdit>), DUET_CASE(action, ClusterAction));
}

DUET_MESSAGE(TrialFinding) {
  DUET_FIELD(node);
  DUET_FIELD(fault);
  DUET_FIELD(target, as::cut_name);
  DUET_FIELD(plug, as::Text{});
  DUET_FIELD(said, as::Text{});
}

DUET_MESSAGE(AdminReply) {
  DUET_FIELD(error);
  DUET_FIELD(position);
  DUET_FIELD(notes, as::List{limits::resources}, as::Text{});
  DUET_FIELD(preview, as::Text{limits::preview_length});
  DUET_FIELD(trial, as::List{limits::nodes});
  DUET_FIELD(emergency);
}

}  // namespace duet::v1
