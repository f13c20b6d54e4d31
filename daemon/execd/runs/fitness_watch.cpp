// SPDX-License-Identifier: Apache-2.0
// See fitness_watch.hpp.
#include "daemon/execd/runs/fitness_watch.hpp"

#include <algorithm>
#include <utility>

#include "core/base/escape.hpp"

namespace duet::execd {

namespace {

constexpr Duration execution_test_pause = 1s;
constexpr Duration routine_test_interval = 10s;  ///< an idle node must find a fault before a resource moves to it
constexpr Duration execution_test_timeout = 10s;
constexpr Duration ping_interval = 2s;
constexpr int pings_until_unreachable = 2;

}  // namespace

FitnessWatch::FitnessWatch(Loop& loop, const Settings& settings, Places& places, units::UnitManager& units,
                           std::function<void(const Fitness&)> changed)
    : loop_{loop},
      settings_{settings},
      places_{places},
      units_{units},
      changed_{std::move(changed)},
      next_test_{loop, [this] { test_execution(); }},
      next_ping_{loop, [this] { ping_systemd(); }} {
  if (!settings.is_service) return;
  next_test_.arm(Instant{});
  next_ping_.arm_in(ping_interval);
}

void FitnessWatch::test_execution() {
  if (test_) return;
  if (const auto launched = launch_test(); !launched) end_test(launched.error().what);
}

Result<void> FitnessWatch::launch_test() {
  auto program = open_agent("/bin", "true");
  if (!program && program.error().code != Errc::backend) return {};  // this says nothing about other programs
  if (!program) return std::unexpected{program.error()};
  const auto place = DUET_TRY(places_.make('t', 0));
  AgentCommand command;
  command.file = std::move(*program);
  command.timeout = execution_test_timeout;
  command.output_limit = 1;
  auto process = Supervised::start(loop_, settings_.supervisor, place.directory, "", command,
                                   [this, used = place](const std::optional<RunResult>& result) {
                                     places_.discard(used);
                                     end_test(result ? "" : Supervised::early_end);
                                   });
  if (!process) {
    places_.discard(place);
    return std::unexpected{process.error()};
  }
  test_ = std::move(*process);
  return {};
}

void FitnessWatch::end_test(const std::string& fault) {
  test_.reset();
  if (!fault.empty()) {
    next_test_.arm_in(execution_test_pause);
  } else if (settings_.is_service) {
    next_test_.arm_in(routine_test_interval);
  }
  set(Ability::execute, fault);
}

void FitnessWatch::ping_systemd() {
  next_ping_.arm_in(ping_interval);
  changed_(fitness_);  // serves as a heartbeat to duetd
  if (unanswered_ < pings_until_unreachable) {
    ++unanswered_;
  } else {
    set(Ability::reach_systemd, units_.connected() ? "it does not answer" : "it accepts no connection");
  }
  units_.ping([this](const Result<void>& answer) {
    if (!answer) return;
    unanswered_ = 0;
    set(Ability::reach_systemd, "");
  });
}

void FitnessWatch::replace(const Fitness& next) {
  if (std::exchange(fitness_, next) != next) changed_(fitness_);
}

void FitnessWatch::set_checks(const Fitness& checks) {
  Fitness next = fitness_;
  std::erase_if(next.impairments,
                [](const Impairment& one) { return one.ability == Ability::check || one.ability == Ability::serve; });
  next.add_all(checks);
  next.copy_checks(checks);
  replace(next);
}

void FitnessWatch::set_readiness(const std::optional<Readiness>& readiness) {
  if (std::exchange(fitness_.readiness, readiness) != readiness) changed_(fitness_);
}

void FitnessWatch::set_corosync_rejected(bool is_rejected) {
  Fitness next = fitness_;
  const Impairment rejected{Ability::join, rejected_corosync_conf, /*imminent=*/true};
  std::erase(next.impairments, rejected);
  if (is_rejected) next.add(rejected);
  replace(next);
}

void FitnessWatch::set_hung(const std::vector<ObjectId>& resources) {
  if (std::exchange(fitness_.hung, resources) != resources) changed_(fitness_);
}

void FitnessWatch::set_addresses(const AddressReport& report) {
  if (std::exchange(fitness_.addresses, report) != report) changed_(fitness_);
}

void FitnessWatch::set_sbd(const std::optional<SbdReport>& report) {
  if (std::exchange(fitness_.sbd, report) != report) changed_(fitness_);
}

void FitnessWatch::set_long_stop(const ObjectId& resource, Duration timeout) {
  std::vector<LongStop> stops = fitness_.long_stops;
  const auto known = std::ranges::find(stops, resource, &LongStop::resource);
  if (known != stops.end()) {
    known->timeout_ms = timeout / 1ms;
  } else if (stops.size() < Fitness::long_stops_max) {
    stops.push_back({resource, timeout / 1ms});
  }
  std::erase(stops, LongStop{resource, 0});
  if (std::exchange(fitness_.long_stops, stops) != stops) changed_(fitness_);
}

void FitnessWatch::set(Ability ability, const std::string& fault) {
  Fitness next = fitness_;
  std::erase_if(next.impairments, [ability](const Impairment& one) { return one.ability == ability; });
  if (!fault.empty()) next.add({ability, escape_line(fault, Fitness::why_length - 3)});  // "..." may follow
  replace(next);
}

}  // namespace duet::execd
