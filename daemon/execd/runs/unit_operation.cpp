// SPDX-License-Identifier: Apache-2.0
// See unit_operation.hpp.
//
// The drop-in stays after a stop, until the resource is forgotten: without it a start would have to wait for systemd's
// reload, and while the resource is ours nothing but us may restart the unit. It is written at the first probe, so that
// also the first start of a take-over finds it in place.
#include "daemon/execd/runs/unit_operation.hpp"

#include <fcntl.h>
#include <glob.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <utility>

#include "core/agentapi/agent_name.hpp"
#include "core/agentapi/ocf_agent.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/shell_word.hpp"
#include "core/model/options/stop_time.hpp"
#include "daemon/execd/runs/agent_command.hpp"
#include "platform/clock/clock.hpp"
#include "platform/log/log.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"
#include "platform/process/unit_links.hpp"

namespace duet::execd {

namespace {

constexpr const char* drop_in_name = "/50-duet.conf";
constexpr Duration retry_pause{100ms};
constexpr Duration journal_wait{300ms};  ///< a slow disk must not hold up the recovery
/// `systemctl stop X; systemctl start X` is a restart too. The recovery from a mere stop is later by this time.
constexpr Duration manual_start_wait{250ms};
constexpr Duration restart_loop_wait{5s};        ///< of a probe, for a start that Restart= has caused
constexpr Duration long_stop{1s};                ///< a quicker stop is not worth a report to the other node
constexpr std::int64_t trigger_limit_ms = 2000;  ///< systemd's TriggerLimitIntervalSec=
constexpr Duration required_wait{10s};           ///< for a required resource that Duet may be about to start too

std::string drop_in_directory(const Settings& settings, const std::string& unit) {
  return settings.drop_in_directory + '/' + unit + ".d";
}

/// `Before=` makes systemd stop us, and with us the resources, before it touches the unit at shutdown. It does not name
/// duetd itself, whose restart would then wait for a slow start or stop of the unit until the node is fenced. The start
/// limit would refuse our restarts; how often is the business of migration-threshold. No target wants the unit, so
/// `systemctl isolate` would stop it.
std::string drop_in_text(const std::string& unit) {
  const std::string stem = unit.substr(0, unit.rfind('.'));
  // A backslash at the end of a line would join the next line to it.
  std::string text = "[Unit]\nDescription=Cluster Controlled " + (stem.ends_with('\\') ? unit : stem) +
                     "\nBefore=duetd-leave.service\nStartLimitIntervalSec=0\nIgnoreOnIsolate=yes\n";
  if (unit.ends_with(".service")) text += "\n[Service]\nRestart=no\n";
  return text;
}

enum class DropIn { present, written };

/// What a unit logged long before it failed does not explain the failure.
WallTime shortly_before_failure(const units::UnitState& state) {
  constexpr std::int64_t relevant_ms = 10'000;
  return WallTime{std::max(static_cast<std::int64_t>(state.started_us / 1000),
                           static_cast<std::int64_t>(state.changed_us / 1000) - relevant_ms)};
}

Result<DropIn> write_drop_in(const Settings& settings, const std::string& unit) {
  const std::string directory = drop_in_directory(settings, unit);
  const std::string path = directory + drop_in_name;
  const std::string text = drop_in_text(unit);
  const auto present = read_file(path, 64 * 1024);
  if (present && *present == text) return DropIn::present;
  for (const std::string& part : {settings.drop_in_directory, directory}) {
    if (mkdir(part.c_str(), 0755) != 0 && errno != EEXIST) {
      return fail(Errc::storage, "cannot create " + part + ": " + std::strerror(errno));
    }
    if (chmod(part.c_str(), 0755) != 0) return fail(Errc::storage, "cannot set the mode of " + part);
  }
  DUET_TRY(replace_file(AT_FDCWD, path, text));
  if (chmod(path.c_str(), 0644) != 0) return fail(Errc::storage, "cannot set the mode of " + path);
  return DropIn::written;
}

/// The state does not show whether the process exited or a condition kept it from starting, so both are named.
std::string why_down_after_start(const std::string& unit, const units::UnitState& state) {
  if (!state.has_file()) return formatted("{} has no usable unit file and is {}", unit, state.active_state);
  if (state.active_state != "inactive" || !unit.ends_with(".service")) {
    return formatted("{} is {} right after starting; see journalctl -u {}", unit, state.active_state, shell_word(unit));
  }
  return formatted(
      "{} is inactive right after starting: it exited (a oneshot unit needs RemainAfterExit=yes), or a condition of "
      "the unit is not met",
      unit);
}

bool is_held_back(const units::UnitState& state) {
  const std::string pattern = units::gate_pattern(state.conditions);
  if (pattern.empty()) return false;
  glob_t marks{};
  const int result = glob(pattern.c_str(), GLOB_BRACE | GLOB_NOSORT, nullptr, &marks);
  globfree(&marks);
  return result == GLOB_NOMATCH;
}

}  // namespace

bool remove_drop_in(const Settings& settings, const std::string& unit) {
  const std::string directory = drop_in_directory(settings, unit);
  const bool removed = unlink((directory + drop_in_name).c_str()) == 0;
  rmdir(directory.c_str());
  return removed;
}

void remove_drop_ins(const Settings& settings) {
  for (const std::filesystem::path& directory : paths_in(settings.drop_in_directory)) {
    if (directory.extension() == ".d") remove_drop_in(settings, directory.stem());
  }
}

std::unique_ptr<UnitOperation> UnitOperation::begin(Loop& loop, units::UnitManager& units, const Settings& settings,
                                                    const RunAgent& order, Done done, Journal journal, Raised raised) {
  std::unique_ptr<UnitOperation> made{new UnitOperation{loop, units, settings, order, std::move(done)}};
  made->journal_ = std::move(journal);
  made->raised_ = std::move(raised);
  made->again_.arm(Instant{});
  return made;
}

UnitOperation::UnitOperation(Loop& loop, units::UnitManager& units, const Settings& settings, const RunAgent& order,
                             Done done)
    : loop_{loop},
      units_{units},
      settings_{settings},
      paused_{settings},
      order_{order},
      done_{std::move(done)},
      timeout_{order.timeout},
      began_{boot_now()},
      began_wall_{wall_now()},
      again_{loop, [this] { step(); }},
      deadline_{loop, [this] { time_out(); }} {
  observer_ = units_.observe({.job_removed =
                                  [this](const std::string& job, const std::string& result) {
                                    if (!job_.empty() && job == job_) take_end_of_job(result);
                                  },
                              .unit_changed =
                                  [this](const units::UnitChange& change) {
                                    // A monitor that waits for the end of activating or deactivating.
                                    if (pending_path_.empty() || change.path != pending_path_) return;
                                    pending_path_.clear();
                                    again_.arm(Instant{});
                                  },
                              .connected = [] {},
                              .lost =
                                  [this] {
                                    if (job_.empty()) return;
                                    // Its end may go unseen: ask for the same again, that is merged or a success.
                                    job_.clear();
                                    again_.arm_in(retry_pause);
                                  }});
  deadline_.arm(began_ + std::max<Duration>(order_.timeout, 1ms));
}

void UnitOperation::step() {
  if (unit_.empty()) {
    auto name = unit_name(order_.agent.type);
    if (!name) return finish(OpStatus::not_installed, code(OcfExit::args), vouched(name.error().what));
    unit_ = std::move(*name);
    // A trigger's own start or stop decides from now on whether it runs.
    if (order_.action == Action::start || order_.action == Action::stop) paused_.remove(unit_);
  }
  if (order_.action == Action::stop) {
    const auto stopped = [this] {
      paused_.remove(unit_);  // the stop of its service may have paused it meanwhile
      finish(OpStatus::done, code(OcfExit::success), "");
    };
    stop_ = std::make_unique<UnitStop>(loop_, units_, paused_, unit_, stopped,
                                       [this](const UnitFamily& family) { follow_stop(family); });
    return;
  }
  units_.query(unit_, guarded([this](const Result<units::UnitState>& state) { take_state(state); }));
}

/// Following systemd covers all that it may spend on a stop, whatever the unit's file says on this node today.
void UnitOperation::follow_stop(const UnitFamily& family) {
  if (!order_.follows_unit) return;
  bool is_at_work = false;
  for (const FamilyMember& member : family) {
    // Processes that outlast SIGKILL hang in the kernel, and more time would only delay the fencing.
    if (!member.state.is_stopping() || member.state.sub_state.ends_with("sigkill")) continue;
    is_at_work = true;
    if (!own_timeouts_.try_emplace(member.name).second) continue;
    units_.stop_timeout(member.state.path, guarded([this, name = member.name](const Result<Duration>& own) {
                          if (own) own_timeouts_[name] = *own;
                          if (!own) own_timeouts_.erase(name);  // asked again at the next look
                        }));
  }
  Duration own{0};
  for (const auto& unit : own_timeouts_) own = std::min(own + unit.second, limits::duration_max);
  const Duration limit = unit_stop_limit(order_.timeout, own);
  const Duration elapsed = boot_now() - began_;
  if (is_at_work)
    timeout_ = std::clamp<Duration>(std::chrono::floor<std::chrono::seconds>(elapsed) + unit_stop_grace, order_.timeout,
                                    limit);
  deadline_.arm(began_ + timeout_);
  if (raised_ && elapsed >= long_stop) raised_(is_at_work ? limit : Duration{0});
}

void UnitOperation::take_error(const Error& error) {
  if (error.code == Errc::try_again) return again_.arm_in(retry_pause);
  if (error.code == Errc::not_found) {
    return finish(OpStatus::not_installed, code(OcfExit::installed), vouched(unit_ + " does not exist: " + error.what));
  }
  finish(OpStatus::done, code(OcfExit::generic), vouched(unit_ + ": " + error.what));
}

void UnitOperation::take_state(const Result<units::UnitState>& state) {
  if (!state) return take_error(state.error());
  switch (order_.action) {
    case Action::probe:
    case Action::monitor:
      return take_state_for_look(*state);
    case Action::start:
      return take_state_for_start(*state);
    case Action::stop:
      return;  // UnitStop reads the states itself
    case Action::promote:
    case Action::demote:
    case Action::notify:
      return take_error({Errc::invalid_argument, "a systemd unit has no roles and gets no notifications"});
    case Action::migrate_to:
    case Action::migrate_from:
    case Action::reload:
      return take_error({Errc::invalid_argument, "a systemd unit is neither migrated nor reloaded"});
  }
}

void UnitOperation::take_state_for_look(const units::UnitState& state) {
  // A monitor makes up for a start that found no space for it.
  if ((order_.action == Action::probe || state.is_up()) && !reloaded_) {
    reloaded_ = true;
    const auto drop_in = write_drop_in(settings_, unit_);
    owes_reload_ = drop_in && *drop_in == DropIn::written;
  }
  // Triggers are still paused if somebody else has started the unit.
  if (state.is_up()) paused_.resume(units_, unit_);
  if (state.is_up() || paused_.contains(unit_)) return finish(OpStatus::done, code(OcfExit::success), "");
  if (order_.action == Action::probe) return take_state_for_probe(state);
  take_state_for_monitor(state);
}

void UnitOperation::take_state_for_probe(const units::UnitState& state) {
  if (state.is_down()) {
    return read_family(units_, unit_, {},
                       guarded([this](const Result<UnitFamily>& family) { take_family_for_probe(family); }));
  }
  look_again_later(state);
  if (state.phase() == units::Phase::awaits_restart) {
    // Restart=no does not cancel a restart that is already scheduled. This job does, and there is no process to end.
    log::write(log::Level::notice, unit_ + " is in a restart loop: cancelling its next restart");
    return units_.begin_job(units::JobKind::stop_now, unit_, [](const Result<std::string>&) {});
  }
  // Without Restart=no in force, the unit might never stop changing.
  if (std::exchange(owes_reload_, false)) units_.reload([](const Result<void>&) {});
  if (state.active_state != "activating" || boot_now() - began_ < restart_loop_wait) return;
  units_.service_end(state.path, guarded([this](const Result<units::ServiceEnd>& end) {
                       if (!end || end->restarts == 0) return;
                       finish(OpStatus::done, code(OcfExit::generic),
                              vouched(unit_ + " is in a restart loop; see journalctl -u " + shell_word(unit_)));
                     }));
}

/// "Not running" lets the unit start elsewhere, so a probe waits for the end of a stop that is under way. A dependent
/// that simply runs may do so for its own sake, as a socket or as another resource.
void UnitOperation::take_family_for_probe(const Result<UnitFamily>& family) {
  if (!family || family->empty() || !family->front().state.is_down()) return again_.arm_in(retry_pause);
  const units::UnitState& own = family->front().state;
  for (const FamilyMember& member : *family) {
    if (member.has_remains || member.state.is_stopping()) {
      obstacle_ = why_not_gone(member);
      return again_.arm_in(retry_pause);
    }
    if (!member.is_gone() && std::ranges::contains(own.triggers, member.name)) {
      return finish(OpStatus::done, code(OcfExit::generic),
                    vouched(formatted("{} is {}, but {} still runs", unit_, own.active_state, member.name)));
    }
  }
  if (own.load_state == "masked")
    return finish(OpStatus::not_installed, code(OcfExit::installed), vouched(unit_ + " is masked"));
  finish(OpStatus::done, code(OcfExit::not_running), vouched(own.active_state));
}

void UnitOperation::take_state_for_monitor(const units::UnitState& state) {
  if (state.phase() == units::Phase::changing) {
    stopped_since_.reset();
    return look_again_later(state);
  }
  if (state.phase() != units::Phase::stopped) {
    return finish_with_journal(code(OcfExit::not_running), shortly_before_failure(state), "failed", "");
  }
  if (!stopped_since_) stopped_since_ = boot_now();
  const Instant due = *stopped_since_ + manual_start_wait;
  if (boot_now() < due && due + manual_start_wait < began_ + order_.timeout) return again_.arm(due);
  finish(OpStatus::done, code(OcfExit::not_running), vouched(state.active_state));
}

void UnitOperation::look_again_later(const units::UnitState& state) {
  pending_path_ = state.path;
  again_.arm_in(std::min<Duration>(2s, order_.timeout / 10));
}

void UnitOperation::take_state_for_start(const units::UnitState& state) {
  if (started_) return take_state_after_start(state);
  // It is there, and without its file systemd would not start it.
  if (!state.has_file()) return take_state_after_start(state);
  triggers_ = state.triggered_by;
  required_.clear();
  seen_required_.clear();
  add_requirements(state);
  const auto drop_in = write_drop_in(settings_, unit_);
  // Safe without it: systemd restarts the unit only here, and not after a stop.
  if (!drop_in) log::write(log::Level::warning, unit_ + " starts without its drop-in: " + drop_in.error().what);
  const bool due = drop_in == DropIn::written || state.needs_reload;
  if (!due || reloaded_) return begin_start();
  reloaded_ = true;  // once: a unit whose file somebody else has changed again must not keep us here
  units_.reload(guarded([this](const Result<void>& done) {
    if (!done && done.error().code != Errc::storage) return take_error(done.error());
    if (!done) log::write(log::Level::warning, unit_ + " starts as systemd last read it: " + done.error().what);
    begin_start();
  }));
}

/// A job that is done does not mean that the service runs: a condition of the unit may have failed, or the process has
/// ended at once.
void UnitOperation::take_state_after_start(const units::UnitState& state) {
  if (state.is_up()) return finish(OpStatus::done, code(OcfExit::success), "");
  if (state.phase() == units::Phase::changing) return look_again_later(state);
  if (state.phase() != units::Phase::stopped) {
    return finish_with_journal(code(OcfExit::generic), began_wall_, unit_ + " is failed right after starting",
                               "; see journalctl -u " + shell_word(unit_));
  }
  finish(OpStatus::done, code(OcfExit::generic), vouched(why_down_after_start(unit_, state)));
}

/// The triggers come first, because systemd refuses to start the socket of a service that runs.
void UnitOperation::begin_start() {
  if (!required_.empty()) return check_requirement();
  if (!triggers_.empty()) return revive_trigger();
  paused_.resume(units_, unit_, guarded([this](const Result<void>& resumed) {
                   if (!resumed) return take_error(resumed.error());
                   units_.begin_job(units::JobKind::start, unit_,
                                    guarded([this](const Result<std::string>& job) { take_job(job); }));
                 }));
}

void UnitOperation::add_requirements(const units::UnitState& state) {
  for (const std::string& name : state.required) {
    // Nearly every unit requires these, and a takeover should not wait for questions about them.
    const bool is_basic = name.ends_with(".slice") || name == "sysinit.target" || name == "-.mount";
    if (!is_basic && seen_required_.insert(name).second) required_.push_back(name);
  }
}

/// systemd counts a start that is held back as done. So this unit would run without what it requires, and might write
/// below an empty mount point.
void UnitOperation::check_requirement() {
  const std::string name = required_.back();
  required_.pop_back();
  units_.query(
      name, guarded([this, name](const Result<units::UnitState>& other) {
        if (!other && other.error().code == Errc::try_again) return take_error(other.error());
        if (!other || other->is_up()) return begin_start();
        if (!is_held_back(*other)) {
          add_requirements(*other);
          return begin_start();
        }
        if (boot_now() - began_ < std::min(required_wait, order_.timeout / 2)) return again_.arm_in(retry_pause);
        finish(
            OpStatus::done, code(OcfExit::generic),
            worded(
                "{} requires {}, which Duet has not started on this node; put its resource earlier in the same group",
                vouched(unit_), vouched(name)));
      }));
}

/// A socket or path unit that fires at the shut gate fires again at once, and so fails at systemd's limit for that.
void UnitOperation::revive_trigger() {
  const std::string name = triggers_.back();
  triggers_.pop_back();
  units_.query(name, guarded([this, name](const Result<units::UnitState>& trigger) {
                 if (!trigger || trigger->triggers.empty() || trigger->phase() != units::Phase::failed)
                   return begin_start();
                 // Until the limit's interval is over, it would fail again.
                 const std::int64_t age_ms = wall_now().unix_ms - static_cast<std::int64_t>(trigger->changed_us / 1000);
                 if (age_ms >= 0 && age_ms < trigger_limit_ms) return again_.arm_in(retry_pause);
                 paused_.add(name, unit_);
                 begin_start();
               }));
}

void UnitOperation::take_job(const Result<std::string>& job) {
  // The unit itself is there, so what is missing is a unit that it requires. No probe could see that.
  if (!job && job.error().code == Errc::not_found)
    return finish(OpStatus::done, code(OcfExit::installed), vouched(unit_ + " cannot start: " + job.error().what));
  if (!job) return take_error(job.error());
  job_ = *job;
}

void UnitOperation::take_end_of_job(const std::string& result) {
  job_.clear();
  if (result == "done") {
    started_ = true;
    return step();
  }
  if (result == "timeout") return finish(OpStatus::timed_out, code(OcfExit::generic), worded("systemd: job timed out"));
  finish_with_journal(code(OcfExit::generic), began_wall_, unit_ + " failed to start",
                      formatted(" (systemd: {}); see journalctl -u {}", result, shell_word(unit_)));
}

/// The result is settled; only its reason is open. `advice` takes the place of what the journal does not say in time.
void UnitOperation::finish_with_journal(int exit_code, WallTime since, const std::string& failure,
                                        const std::string& advice) {
  const auto conclude = [this, exit_code, failure, advice](const std::string& words) {
    finish(OpStatus::done, exit_code,
           words.empty() ? vouched(failure + advice) : worded("{}: {}", vouched(failure), quotation(words)));
  };
  if (!journal_) return conclude("");
  observer_.reset();
  again_.cancel();
  life_ = std::make_shared<int>(0);  // drops the answers to earlier questions
  finish_unexplained_ = [conclude] { conclude(""); };
  deadline_.arm_in(journal_wait);
  journal_(unit_, since, guarded(conclude));
}

void UnitOperation::time_out() {
  if (finish_unexplained_) return finish_unexplained_();
  if (!job_.empty()) units_.cancel_job(job_);
  const std::string obstacle = stop_ ? stop_->obstacle() : obstacle_;
  finish(OpStatus::timed_out, code(OcfExit::generic),
         vouched(formatted("systemd unit {} did not complete within {}{}{}", unit_, format_duration(timeout_),
                           obstacle.empty() ? "" : "; ", obstacle)));
}

void UnitOperation::cancel() {
  if (!job_.empty()) units_.cancel_job(job_);
  finish(OpStatus::cancelled, code(OcfExit::generic), "");
}

void UnitOperation::finish(OpStatus status, int exit_code, const Sentence& reason) {
  if (ended_) return;
  ended_ = true;
  again_.cancel();
  deadline_.cancel();
  observer_.reset();
  life_.reset();
  stop_.reset();
  // Not before: systemd answers nothing while it reloads. A later start looks whether one is due.
  if (owes_reload_) units_.reload([](const Result<void>&) {});
  OpOutcome outcome;
  outcome.status = status;
  outcome.exit_code = exit_code;
  outcome.reason = reason.escaped(500);
  outcome.unix_ms = wall_now().unix_ms;
  outcome.took_ms = std::chrono::duration_cast<std::chrono::milliseconds>(boot_now() - began_).count();
  const Done done = std::move(done_);
  done(std::move(outcome));
}

}  // namespace duet::execd
