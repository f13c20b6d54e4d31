// SPDX-License-Identifier: Apache-2.0
// The typed content of an event, and the text that is rendered from it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/message/planned_job.hpp"
#include "core/model/reports/outage_record.hpp"
#include "core/model/state/state.hpp"

namespace duet {

/// The numbers are on disk and on the wire: append only.
enum class EventAction : std::uint8_t {
  start,
  stop,
  monitor,
  probe,
  check,   ///< duet-execd noticed a change, so the resource is monitored early
  expire,  ///< failures were forgotten after failure-timeout
  clear,   ///< failures were forgotten because the network is back
  remove,  ///< a resource was deleted from the configuration
  join,
  leave,
  boot,
  membership,  ///< a node's membership in corosync
  daemon,      ///< the duetd of a node
  power,       ///< a node was reported as off, and its fence device agrees
  unfence,
  quorum,
  corosync,  ///< this node's connection to corosync
  fence,
  power_off,
  power_status,
  power_on,
  down,     ///< evidence that a node runs nothing
  confirm,  ///< such evidence from `stonith confirm`
  self_fence,
  commit,
  request,  ///< an administrator's command that is not a commit
  promote,
  demote,
  notify,
  migrate_to,
  migrate_from,
  reload,
  move,
  // The outcomes of planned jobs.
  reboot,
  rollout,
  corosync_change,
  crash_test,
  disable,  ///< a link that would start a resource's unit at boot was removed
  outage,   ///< the record of an outage that is no move
};

/// The numbers are on disk and on the wire: append only.
enum class EventResult : std::uint8_t {
  ok,
  failed,
  requested,
  delayed,
  cancelled,
  lost,
  unverified,   ///< believed, or not confirmed by the fence device
  unavailable,  ///< the resource cannot run on that node; this is not a failure
};

struct EventFacts {
  EventAction action{};
  EventResult result{};
  Sentence detail = {};                 ///< the reason, an agent's message, or the command
  OpStatus status = OpStatus::done;     ///< only for an operation
  std::int32_t exit_code = 0;           ///< only for an operation
  Duration interval{0};                 ///< of a recurring monitor
  FenceAction fence_action{};           ///< only for EventAction::fence
  std::uint64_t commit = 0;             ///< the index of the commit
  std::string author = {};              ///< of a commit or request: user@node
  bool promoted_role = false;           ///< the monitor is that of the promoted role
  std::optional<MoveRecord> move = {};  ///< only in events that releases up to 0.5.0 have stored
  std::optional<OutageRecord> outage = {};
  bool is_final = false;  ///< of a failed fencing: an administrator had asked for it, so it is not tried again
  friend bool operator==(const EventFacts&, const EventFacts&) = default;
};

/// The words of the JSON output: "power-off", "failed".
[[nodiscard]] std::string_view to_string(EventAction action);
[[nodiscard]] std::string_view to_string(EventResult result);
[[nodiscard]] EventAction action_of(PlannedJob::Kind kind);

/// Whether the event reports the end of an agent's operation, so that `status` and `exit_code` apply.
[[nodiscard]] constexpr bool is_operation(EventAction action) {
  return action <= EventAction::probe || (action >= EventAction::promote && action <= EventAction::reload);
}

/// Whether `detail` is a typed command, of which readers get what PublicText::command() keeps.
[[nodiscard]] constexpr bool is_command(EventAction action) {
  return action == EventAction::commit || action == EventAction::request;
}

/// Its `detail`. For some actions that quotes nothing in any release, and needs no attribution of its own.
[[nodiscard]] Sentence detail_of(const EventFacts& facts);
/// event_text() for each audience. It is unattributed for a command, a move or an outage.
[[nodiscard]] Sentence event_sentence(const EventFacts& facts);
/// The text that follows the names of node and resource: "monitor failed: not running".
[[nodiscard]] std::string event_text(const EventFacts& facts);

}  // namespace duet
