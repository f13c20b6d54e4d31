// SPDX-License-Identifier: Apache-2.0
// Lines of the status: states, failed actions, fencing events, daemons.
#include "status/status_lines.hpp"

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/base/text.hpp"
#include "core/model/reports/outcome_text.hpp"
#include "core/model/text.hpp"
#include "status/style.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

/// What ended the operation, when its exit code does not count; empty if the code counts.
std::string not_executed(const OpOutcome& outcome) {
  switch (outcome.status) {
    case OpStatus::done:
      return "";
    case OpStatus::timed_out:
      return "Timed Out";
    case OpStatus::error:
      return "Error";
    case OpStatus::not_supported:
      return "Not supported";
    case OpStatus::not_installed:
      return "Not installed";
    case OpStatus::cancelled:
      return "Cancelled";
    case OpStatus::voided:
      return "Not begun";
  }
  invariant_failed("OpStatus out of range", __FILE__, __LINE__);
}

std::string_view outcome_text(FenceOutcome outcome) {
  switch (outcome) {
    case FenceOutcome::pending:
      return "pending";
    case FenceOutcome::succeeded:
      return "successful";
    case FenceOutcome::failed:
      return "failed";
    case FenceOutcome::cancelled:
      return "cancelled";
  }
  invariant_failed("FenceOutcome out of range", __FILE__, __LINE__);
}

std::string_view fence_cause_text(CauseKind cause) {
  switch (cause) {
    case CauseKind::lost:
      return "it was unreachable";
    case CauseKind::stop_failed:
      return "a resource failed to stop";
    case CauseKind::silent:
      return "its duetd did not respond";
    case CauseKind::resource_rule:
      return "a resource with on-fail=fence failed";
    case CauseKind::startup:
      return "it was not seen after startup";
    case CauseKind::administrator:
      return "an administrator requested it";
    case CauseKind::dlm:
      return "DLM had lost it";
    case CauseKind::notice:
      return "its fence device reported it off";
  }
  invariant_failed("CauseKind out of range", __FILE__, __LINE__);
}

}  // namespace

bool is_device(const ItemStatus& item) {
  return item.agent.starts_with("stonith:");
}

std::string shown_role(const ItemStatus& item) {
  if (!item.promotable || !item.active()) return std::string{to_string(item.role)};
  if (item.changing_role) return *item.changing_role == Action::promote ? "Promoting" : "Demoting";
  return item.promoted ? "Promoted" : "Unpromoted";
}

std::string pacemaker_role(const ItemStatus& item) {
  if (item.role == RunState::starting || item.role == RunState::stopped) return "Stopped";
  if (item.role == RunState::unknown) return "Unknown";
  return !item.promotable ? "Started" : item.promoted ? "Promoted" : "Unpromoted";
}

bool is_active_for_pacemaker(const ItemStatus& item) {
  return item.active() || item.role == RunState::stopping || item.role == RunState::failed;
}

std::string item_state_text(const ItemStatus& item, bool color) {
  std::string text = styled(shown_role(item), color);
  if (item.nodes.size() == 1) text += " " + item.nodes.front();
  if (item.nodes.size() > 1) text += " [ " + join(item.nodes, " ") + " ]";
  for (const ItemFlag flag : item.flags)
    text += formatted("{}{}", flag == item.flags.front() ? " (" : ", ", to_string(flag));
  if (!item.flags.empty()) text += ")";
  if (!item.note.empty()) text += " (" + escape_line(item.note, 200) + ")";
  return text;
}

std::string dc_text(const StatusModel& model, bool with_id) {
  if (!model.dc) return "NONE";
  std::string id;
  for (const auto& node : model.nodes) {
    if (with_id && node.name == *model.dc) id = formatted(" ({})", node.id.get());
  }
  return formatted("{}{} (version {}) - partition {} quorum", *model.dc, id, model.dc_version,
                   model.quorate ? "with" : "WITHOUT");
}

std::string instances_text(const StatusModel& model) {
  std::string extra;
  if (model.disabled > 0) extra = formatted("{} DISABLED", model.disabled);
  if (model.blocked > 0) {
    extra += formatted("{}{} BLOCKED from further action due to failure", extra.empty() ? "" : ", ", model.blocked);
  }
  return formatted("{} resource {} configured{}", model.instances, model.instances == 1 ? "instance" : "instances",
                   extra.empty() ? "" : " (" + extra + ")");
}

std::string daemons_text(const StatusOptions& options) {
  std::string text = "Daemon Status:\n";
  for (const auto& daemon : options.daemons) {
    text += formatted("  {}: {}/{}\n", daemon.name, daemon.active ? "active" : "inactive",
                      daemon.enabled ? "enabled" : "disabled");
  }
  return text;
}

std::string fence_event_text(const FenceLine& line, bool last) {
  const auto& event = line.event;
  if (event.manual) {
    return formatted("an administrator on {} confirmed at {} that {} is off", line.by, iso_time(event.unix_ms),
                     line.target);
  }
  std::string text = formatted("{} of {} by {}", to_string(event.action), line.target, line.by);
  if (!event.device.empty()) text += formatted(" ({})", escape_line(event.device, 80));
  text += formatted("{} {} at {}", last ? " last" : "", outcome_text(event.outcome), iso_time(event.unix_ms));
  if (event.attempts > 1) text += formatted(" after {} tries", event.attempts);
  if (!event.detail.empty()) text += formatted(": {}", escape_line(event.detail, 200));
  if (event.outcome == FenceOutcome::failed && line.later_success)
    text +=
        line.later_confirmed ? " (an administrator later confirmed that it is off)" : " (a later attempt succeeded)";
  if (text.ends_with('.')) text.pop_back();
  return formatted("{}. Reason: {}", text, fence_cause_text(event.cause));
}

std::string count_text(std::int32_t count) {
  return count >= Score::infinite ? "INFINITY" : formatted("{}", count);
}

std::string returned_text(std::int32_t code) {
  const auto word = exit_code_text(code);
  return word ? std::string{*word} : formatted("exit code {}", code);
}

std::string failed_action_text(const FailedAction& action) {
  const std::string interval =
      action.interval.count() > 0 ? formatted("{}-interval ", operation_time(action.interval)) : "";
  std::string text = formatted("{} {}{} on {}", action.resource, interval, action.action, action.node);
  const std::string reason = shown_reason(action.outcome);
  const std::string status = not_executed(action.outcome);
  if (status.empty()) {
    text += formatted(" returned '{}'{}", returned_text(action.outcome.exit_code),
                      reason.empty() ? "" : " (" + reason + ")");
  } else {
    text += formatted(" could not be executed ({}{})", status, reason.empty() ? "" : ": " + reason);
  }
  text += formatted(" at {}", iso_time(action.outcome.unix_ms));
  if (action.outcome.took_ms > 0) text += formatted(" after {}", seconds_text(action.outcome.took_ms));
  return text;
}

}  // namespace duet::cli
