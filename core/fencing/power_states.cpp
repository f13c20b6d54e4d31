// SPDX-License-Identifier: Apache-2.0
// See power_states.hpp.
#include "core/fencing/power_states.hpp"

#include <algorithm>

#include "core/base/digest.hpp"
#include "core/base/escape.hpp"
#include "core/base/invariant.hpp"
#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/fencing/answer.hpp"

namespace duet {

namespace {

constexpr int usual_answers_missed = 3;

struct QueryBudget {
  Duration spacing{0};
  bool brief = false;  ///< a late answer is of no use, so the query does not get the device's own timeout
  int burst = 1;
  Duration refill{0};  ///< the spacing after the burst
};

QueryBudget budget_for(PowerStates::Reason reason) {
  using enum PowerStates::Reason;
  switch (reason) {
    case notice:
      return {.spacing = 1s, .brief = true};
    case overdue:
      return {.spacing = 1s, .burst = 3, .refill = 10s};
    case wait:
    case own_host:
      return {.spacing = limits::fence_status_again, .brief = true};
    case order:
      return {.spacing = 5s};
    case silence:
      break;
  }
  return {.spacing = 1s};
}

}  // namespace

std::uint64_t boot_digest(const BootId& boot) {
  QuickDigest digest;
  digest.add(boot.get());
  return digest.value();
}

std::string stale_plug_text(const DeviceStep& step, const std::string& machine) {
  return concat("the plug '", escape_line(step.plug, 64), "' of ", step.device, " was reported as off while ", machine,
                " was running, so it is not used to fence that node");
}

Instant PowerStates::next_allowed(Reason reason) const {
  const auto account = accounts_.find(reason);
  return account == accounts_.end() ? Instant{} : account->second.next_allowed;
}

void PowerStates::spend(Reason reason, Instant now) {
  const QueryBudget budget = budget_for(reason);
  Account& account = accounts_[reason];
  account.refilled = std::max(account.refilled, now) + budget.refill;
  account.next_allowed = std::max(now + budget.spacing, account.refilled - (budget.burst - 1) * budget.refill);
}

RunFenceAgent PowerStates::ask(Reason reason, const DeviceStep& step, const std::string& machine, std::uint64_t run,
                               std::optional<Duration> timeout) {
  open_[run] = {reason, step};
  const Duration usual = budget_for(reason).brief ? limits::fence_status_timeout : step.status_timeout;
  return agent_call(step, machine, step.status_action, timeout.value_or(usual), run);
}

bool PowerStates::is_asking(Reason reason) const {
  return std::ranges::any_of(open_, [reason](const auto& query) { return query.second.reason == reason; });
}

std::optional<PowerStates::Reading> PowerStates::read(Reason reason, std::uint64_t run, const OpOutcome& outcome,
                                                      bool from_duet_virtd) {
  const auto query = open_.find(run);
  if (query == open_.end() || query->second.reason != reason) return std::nullopt;
  const bool trusted = trusts_off(query->second.step, from_duet_virtd);
  open_.erase(query);
  if (exited_with(outcome, status_off)) return trusted ? Reading::off : Reading::untrusted_off;
  if (exited_with(outcome, status_on)) return Reading::on;
  return outcome.status == OpStatus::timed_out ? Reading::unanswered : Reading::failed;
}

std::vector<std::uint64_t> PowerStates::drop(Reason reason) {
  std::vector<std::uint64_t> runs;
  for (const auto& [run, query] : open_) {
    if (query.reason == reason) runs.push_back(run);
  }
  for (const std::uint64_t run : runs) open_.erase(run);
  return runs;
}

void PowerStates::know_answer_time(const ObjectId& device, Duration took) {
  Duration& quickest = answer_times_.try_emplace(device, took).first->second;
  quickest = std::min(quickest, took);
}

Duration PowerStates::answer_limit(const ObjectId& device) const {
  const auto known = answer_times_.find(device);
  return known == answer_times_.end() || mutant::active("TM5") ? Duration{0} : usual_answers_missed * known->second;
}

bool PowerStates::is_refuted(const DeviceLevel& level) const {
  return std::ranges::any_of(
      level.steps, [this](const DeviceStep& step) { return refuted_.contains(step.device) || is_stale(step); });
}

bool PowerStates::is_stale(const DeviceStep& step) const {
  return !stale_.empty() && stale_.contains(outlet_digest(step));
}

bool PowerStates::is_stale(const DeviceLevel& level, const BootId& boot) const {
  if (stale_.empty() || std::ranges::none_of(level.steps, &DeviceStep::is_supply)) return false;
  return std::ranges::all_of(level.steps, [&](const DeviceStep& step) {
    return !step.is_supply() || (is_stale(step) && stale_.at(outlet_digest(step)) == boot_digest(boot));
  });
}

bool PowerStates::trusts_off(const DeviceStep& step, bool from_duet_virtd) const {
  if ((refuted_.contains(step.device) || is_stale(step)) && !mutant::active("PM21")) return false;
  return step.off_trust == OffTrust::full || (step.off_trust == OffTrust::from_duet_virtd && from_duet_virtd);
}

bool PowerStates::trusts_off(const DeviceLevel& level) const {
  return std::ranges::all_of(level.steps, [this](const DeviceStep& step) { return trusts_off(step, true); });
}

void PowerStates::check() const {
  std::set<std::pair<Reason, ObjectId>> asked;
  for (const auto& [run, query] : open_) asked.emplace(query.reason, query.step.device);
  DUET_INVARIANT(asked.size() == open_.size());  // one query at a time for each device and reason
}

}  // namespace duet
