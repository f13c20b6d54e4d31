// SPDX-License-Identifier: Apache-2.0
// See event_facts.hpp. The texts that step_of() matches literally come from ipc_compat.hpp.
#include "core/message/event_facts.hpp"

#include <algorithm>
#include <array>

#include "core/base/format.hpp"
#include "core/message/ipc_compat.hpp"
#include "core/model/reports/outcome_text.hpp"

namespace duet {

namespace {

constexpr auto action_words = std::to_array<std::string_view>(
    {"start",    "stop",    "monitor",   "probe",           "check",      "expire",     "clear",        "remove",
     "join",     "leave",   "boot",      "membership",      "daemon",     "power",      "unfence",      "quorum",
     "corosync", "fence",   "power-off", "power-status",    "power-on",   "down",       "confirm",      "self-fence",
     "commit",   "request", "promote",   "demote",          "notify",     "migrate_to", "migrate_from", "reload",
     "move",     "reboot",  "rollout",   "corosync-change", "crash-test", "disable",    "outage"});
static_assert(action_words.size() == static_cast<std::size_t>(EventAction::outage) + 1);

constexpr auto result_words = std::to_array<std::string_view>(
    {"ok", "failed", "requested", "delayed", "cancelled", "lost", "unverified", "unavailable"});
static_assert(result_words.size() == static_cast<std::size_t>(EventResult::unavailable) + 1);

constexpr std::int32_t running_promoted = 8;

std::string failure_text(const EventFacts& facts) {
  const std::string reason = facts.detail.empty() ? "" : formatted(" ({})", facts.detail);
  if (facts.status != OpStatus::done) return formatted("{}{}", op_status_words(facts.status), reason);
  const auto words = exit_code_text(facts.exit_code);
  return (words ? std::string{*words} : formatted("exit code {}", facts.exit_code)) + reason;
}

std::string operation_text(const EventFacts& facts, std::string_view agent_action, const char* success) {
  if (facts.result == EventResult::ok) return success;
  if (facts.result == EventResult::unavailable) return "cannot run there: " + failure_text(facts);
  return formatted("{} failed: {}", agent_action, failure_text(facts));
}

std::string fence_text(const EventFacts& facts) {
  if (facts.result == EventResult::ok) return fenced_event_text;
  if (facts.result == EventResult::unverified) return "fenced: " + facts.detail;
  if (facts.result == EventResult::requested) return to_be_fenced_event_prefix + facts.detail;
  if (facts.result == EventResult::failed)
    return formatted("fencing failed: {}{}", facts.detail, facts.is_final ? "" : "; retrying");
  if (facts.result == EventResult::cancelled) return "fencing cancelled: " + facts.detail;
  return facts.detail;
}

}  // namespace

std::string_view to_string(EventAction action) {
  return action_words.at(static_cast<std::size_t>(action));
}

std::string_view to_string(EventResult result) {
  return result_words.at(static_cast<std::size_t>(result));
}

EventAction action_of(PlannedJob::Kind kind) {
  constexpr std::array actions{EventAction::reboot, EventAction::rollout, EventAction::corosync_change,
                               EventAction::crash_test, EventAction::corosync_change};
  return actions.at(static_cast<std::size_t>(kind));
}

Sentence detail_of(const EventFacts& facts) {
  using enum EventAction;
  constexpr std::array in_own_words{clear, confirm, daemon, disable, expire, power, remove, self_fence};
  const bool is_delay = facts.action == fence && facts.result == EventResult::delayed;
  const bool is_job = facts.action >= reboot && facts.action <= crash_test;
  if (is_delay || std::ranges::contains(in_own_words, facts.action) || (is_job && facts.result == EventResult::ok))
    return vouched(facts.detail);
  if (!is_job || facts.detail.is_attributed()) return facts.detail;
  // 0.6.0 has stored a title and an outcome, and then an error.
  const std::size_t error = facts.detail.find(": ");
  if (error == std::string::npos) return vouched(facts.detail);
  return worded("{}: {}", vouched(facts.detail.substr(0, error)), quotation(facts.detail.substr(error + 2)));
}

Sentence event_sentence(const EventFacts& facts) {
  if (is_command(facts.action) || facts.move || facts.outage) return event_text(facts);
  EventFacts told = facts;
  return detail_of(facts).reworded([&](const std::string& detail) {
    told.detail = detail;
    return event_text(told);
  });
}

std::string event_text(const EventFacts& facts) {
  const bool ok = facts.result == EventResult::ok;
  switch (facts.action) {
    case EventAction::start:
      return operation_text(facts, "start", started_event_text);
    case EventAction::stop:
      return operation_text(facts, "stop", stopped_event_text);
    case EventAction::monitor:
    case EventAction::probe:
      return operation_text(facts, "monitor", facts.exit_code == running_promoted ? "found promoted" : "found running");
    case EventAction::promote:
      return operation_text(facts, "promote", "promoted");
    case EventAction::demote:
      return operation_text(facts, "demote", "demoted");
    case EventAction::notify:
      return operation_text(facts, "notify", "notified");
    case EventAction::migrate_to:
      return operation_text(facts, "migrate_to", "migrated away");
    case EventAction::migrate_from:
      return operation_text(facts, "migrate_from", "migrated here");
    case EventAction::reload:
      return operation_text(facts, "reload", "reloaded");
    case EventAction::move:
    case EventAction::outage:
      if (facts.outage) return outage_text(*facts.outage);
      if (facts.move) return move_text(*facts.move);
      return facts.detail;
    case EventAction::check:
      return facts.detail + ": checking";
    case EventAction::expire:
      return facts.detail.empty() ? "failures expired (failure-timeout)" : facts.detail;
    case EventAction::clear:
      return facts.detail.empty() ? "failures cleared: its network is back" : facts.detail;
    case EventAction::disable:
      return "start at boot disabled: removed " + facts.detail;
    case EventAction::join:
      return joined_event_text;
    case EventAction::leave:
      return ok ? "left cleanly" : "is leaving: its resources are moved or stopped first";
    case EventAction::boot:
      return "has rebooted: its earlier resources no longer run";
    case EventAction::membership:
      return ok ? "is back in the corosync membership" : "lost: it no longer responds to corosync";
    case EventAction::remove:
    case EventAction::daemon:
    case EventAction::power:
      return facts.detail;
    case EventAction::unfence:
      return ok ? "unfenced" : "unfencing failed: " + facts.detail;
    case EventAction::quorum:
      return ok ? "quorum acquired" : "quorum lost: running resources stay, nothing is started";
    case EventAction::corosync:
      return "the connection to corosync is lost: running resources stay, nothing is started";
    case EventAction::fence:
      return fence_text(facts);
    case EventAction::power_off:
      return ok ? "powered off" : "not powered off: " + facts.detail;
    case EventAction::power_status:
      return "power state: " + facts.detail;
    case EventAction::power_on:
      return ok ? "powered on again" : "not powered on again: " + facts.detail;
    case EventAction::down:
      return formatted("{}: its resources may start here",
                       ok ? "known to be down" : "assumed down because fencing is disabled");
    case EventAction::confirm:
      return formatted("down, {}: its resources may start here", facts.detail);
    case EventAction::self_fence:
      return "is rebooting itself: " + facts.detail;
    case EventAction::reboot:
    case EventAction::rollout:
    case EventAction::corosync_change:
    case EventAction::crash_test:
      return formatted("{} (begun by {})", facts.detail, facts.author);
    case EventAction::commit:
      return formatted("commit {}: {}", facts.commit, facts.detail);
    case EventAction::request:
      return formatted("{} requested: {}", facts.author, facts.detail);
  }
  return facts.detail;
}

}  // namespace duet
