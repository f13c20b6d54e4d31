// SPDX-License-Identifier: Apache-2.0
// See outcome_text.hpp.
#include "core/model/reports/outcome_text.hpp"

#include "core/base/invariant.hpp"
#include "core/model/text.hpp"

namespace duet {

std::optional<std::string_view> exit_code_text(std::int32_t code) {
  switch (code) {
    case 0:
      return "ok";
    case 1:
      return "error";
    case 2:
      return "invalid parameter";
    case 3:
      return "unimplemented feature";
    case 4:
      return "insufficient privileges";
    case 5:
      return "not installed";
    case 6:
      return "not configured";
    case 7:
      return "not running";
    case 8:
      return "promoted";
    case 9:
      return "promoted (failed)";
    case 190:
      return "OCF_DEGRADED";
    case 191:
      return "promoted (degraded)";
    default:
      return std::nullopt;
  }
}

std::string_view agent_action(Action action) {
  return to_string(action == Action::probe ? Action::monitor : action);
}

Sentence shown_reason(const OpOutcome& outcome) {
  return outcome.reason.escaped(300);
}

std::string_view op_status_words(OpStatus status) {
  switch (status) {
    case OpStatus::done:
      return "done";
    case OpStatus::timed_out:
      return "timed out";
    case OpStatus::error:
      return "error";
    case OpStatus::not_supported:
      return "not supported";
    case OpStatus::not_installed:
      return "not installed";
    case OpStatus::cancelled:
      return "cancelled";
    case OpStatus::voided:
      return "not begun";
  }
  invariant_failed("OpStatus out of range", __FILE__, __LINE__);
}

std::string_view evidence_words(EvidenceKind kind) {
  switch (kind) {
    case EvidenceKind::fenced:
      return "fenced";
    case EvidenceKind::new_boot:
      return "rebooted";
    case EvidenceKind::clean_leave:
      return "left cleanly";
    case EvidenceKind::administrator:
      return "according to an administrator";
    case EvidenceKind::fencing_disabled:
      return "assumed, because fencing is disabled";
  }
  invariant_failed("EvidenceKind out of range", __FILE__, __LINE__);
}

}  // namespace duet
