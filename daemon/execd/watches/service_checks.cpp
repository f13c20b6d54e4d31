// SPDX-License-Identifier: Apache-2.0
// See service_checks.hpp.
#include "daemon/execd/watches/service_checks.hpp"

#include <algorithm>
#include <csignal>

#include "core/base/duration_text.hpp"
#include "daemon/execd/runs/agent_command.hpp"
#include "daemon/execd/runs/agent_log.hpp"
#include "platform/log/log.hpp"

namespace duet::execd {

namespace {

bool may_interrupt_service(Action action) {
  return action != Action::monitor && action != Action::probe && action != Action::notify;
}

}  // namespace

ServiceChecks::ServiceChecks(Loop& loop, std::string program, Hooks hooks)
    : loop_{loop}, program_{std::move(program)}, hooks_{std::move(hooks)} {}

void ServiceChecks::set(const ObjectId& resource, const Attributes& settings, std::uint32_t unanswered_starts) {
  const auto known = wanted_.find(resource);
  if (known == wanted_.end() ? settings.empty() : known->second == settings) return;
  checkers_.erase(resource);
  wanted_.erase(resource);
  if (!settings.empty()) wanted_.emplace(resource, settings);
  begin_checker(resource, unanswered_starts);
  report_warnings();
}

void ServiceChecks::clear() {
  checkers_.clear();
  wanted_.clear();
  interrupted_.clear();
  report_warnings();
}

void ServiceChecks::set_interrupted(const ObjectId& resource, bool interrupted) {
  if (interrupted ? !interrupted_.insert(resource).second : interrupted_.erase(resource) == 0) return;
  checkers_.erase(resource);
  begin_checker(resource);
  report_warnings();
}

void ServiceChecks::begin_checker(const ObjectId& resource, std::uint32_t unanswered_starts) {
  if (!wanted_.contains(resource) || changing_.contains(resource) || interrupted_.contains(resource)) return;
  Attributes settings = wanted_.at(resource);
  if (const auto check = parse_check(settings); check && unanswered_starts > 0) {
    settings["check-start-period"] = format_duration(lengthened_start_period(check->start_period, unanswered_starts));
  }
  checkers_.try_emplace(resource, loop_, check_job(program_, settings),
                        Checker::Hooks{.verdict_changed = [this, resource] { take_verdict(resource); },
                                       .warning_changed = [this] { report_warnings(); },
                                       .killed = [this](UniqueFd process) { reaper_.add(std::move(process)); }});
}

void ServiceChecks::take_verdict(const ObjectId& resource) {
  const Sentence& failure = checkers_.at(resource).tally().failure();
  if (!failure.empty()) failed_.insert(resource);
  const Sentence what = failure.empty() ? worded("its check no longer fails") : failure;
  log_with_reason(log::Level::notice, resource, what);
  hooks_.hint({resource, what});
}

void ServiceChecks::report_warnings() {
  constexpr std::size_t cut_mark = 8;
  Fitness fitness;
  const auto add = [&](Ability ability, const ObjectId& resource, std::string_view what, const Sentence& why) {
    if (why.empty()) return;
    fitness.add({ability, worded("the check of {} {}: {}", vouched(resource), vouched(what), why)
                              .escaped(Fitness::why_length - cut_mark)});
  };
  for (const auto& [resource, checker] : checkers_) {
    add(Ability::check, resource, "cannot run", checker.tally().obstacle());
    add(Ability::serve, resource, "has not passed yet", checker.tally().not_ready());
    const CheckTally& tally = checker.tally();
    const Sentence why =
        !tally.not_ready().empty() ? worded("its check has not passed yet: {}", tally.not_ready()) : tally.failure();
    if (!why.empty() || tally.has_passed())
      fitness.checks.push_back({resource, why.escaped(ServiceNote::text_length - 3)});
    if (tally.is_mute()) fitness.mute.push_back(resource);
    if (!tally.obstacle().empty()) fitness.uncheckable.push_back(resource);
  }
  fitness.abridge_checks();
  if (std::exchange(reported_, fitness) != fitness && hooks_.fitness) hooks_.fitness(fitness);
}

void ServiceChecks::operation_began(const RunAgent& order) {
  if (!may_interrupt_service(order.action)) return;
  changing_.insert(order.resource);
  interrupted_.erase(order.resource);
  checkers_.erase(order.resource);
  report_warnings();
  if (order.action == Action::stop || order.action == Action::demote) help_to_stop(order);
}

/// Only sends signals. The agent or systemd still decides whether the service has stopped.
void ServiceChecks::help_to_stop(const RunAgent& order) {
  const auto check = parse_check(order.meta);
  if (!check) return;
  // A stopped process handles no SIGTERM, and with KillMode=mixed systemd continues only the main one.
  hooks_.signal(order, SIGCONT);
  if (check->kill_after == Duration{0} || !failed_.contains(order.resource)) return;
  const auto kill = [this, order] {
    log::write(log::Level::warning, order.resource + ": check-kill-after has passed, killing its processes");
    hooks_.signal(order, SIGKILL);
  };
  kills_.try_emplace(order.resource, loop_, kill).first->second.arm_in(check->kill_after);
}

void ServiceChecks::operation_ended(const RunAgent& order, const OpOutcome& outcome) {
  const bool recovered = order.action != Action::demote && says_running(order.action, outcome);
  if (recovered || order.action == Action::stop) failed_.erase(order.resource);
  if (!may_interrupt_service(order.action)) return;
  kills_.erase(order.resource);
  changing_.erase(order.resource);
  if (order.action != Action::stop) begin_checker(order.resource);
}

Sentence ServiceChecks::objection(const RunAgent& order) const {
  const auto found = checkers_.find(order.resource);
  return order.action != Action::monitor || found == checkers_.end() ? "" : found->second.tally().failure();
}

}  // namespace duet::execd
