// SPDX-License-Identifier: Apache-2.0
// See operations.hpp. Files of an operation, besides those of duet-run: "order" (the encoded order) and "ended" (the
// encoded result, for outcomes that do not follow from duet-run's result file).
#include "daemon/execd/runs/operations.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>

#include "core/agentapi/agent_name.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/codec/exec_codec.hpp"
#include "core/model/options/stop_time.hpp"
#include "core/model/reports/outcome_text.hpp"
#include "core/model/reports/public_text.hpp"
#include "daemon/execd/runs/agent_limits.hpp"
#include "daemon/execd/runs/kernel_probe.hpp"
#include "daemon/execd/runs/run_protocol.hpp"
#include "platform/clock/clock.hpp"
#include "platform/log/log.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/process/cgroup.hpp"
#include "platform/process/read_file.hpp"
#include "platform/units/journal.hpp"

namespace duet::execd {

namespace {

constexpr const char* order_file = "/order";
constexpr const char* ended_file = "/ended";
// OCF exit codes.
constexpr int wrong_arguments = 2;
constexpr int not_installed = 5;
constexpr int not_running = 7;

constexpr Duration launch_pause = 500ms;
constexpr int launch_attempts = 3;
/// A node that has just returned gets its secrets at about the time of its first probes.
constexpr Duration secret_wait = 3s;

bool says_down(Action action, const OpOutcome& outcome) {
  if (outcome.status != OpStatus::done) return false;
  return action == Action::stop ? outcome.exit_code == 0 : action == Action::probe && outcome.exit_code == not_running;
}

std::string_view text_of(const Bytes& bytes) {
  return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

std::optional<RunAgent> read_order(const Place& place) {
  const auto text = read_file(place.directory + order_file);
  if (!text) return std::nullopt;
  auto request = decode_exec_request(as_bytes(*text));
  if (!request) return std::nullopt;
  RunAgent* order = std::get_if<RunAgent>(&*request);
  return order == nullptr ? std::nullopt : std::optional{std::move(*order)};
}

std::optional<OpOutcome> read_outcome(const Place& place) {
  const auto text = read_file(place.directory + ended_file);
  if (!text) return std::nullopt;
  auto reply = decode_exec_reply(as_bytes(*text));
  if (!reply) return std::nullopt;
  const RunEnded* ended = std::get_if<RunEnded>(&*reply);
  return ended == nullptr ? std::nullopt : std::optional{ended->outcome};
}

UnitOperation::Journal journal_reader(Loop& loop) {
  static WorkerPool* const worker = new WorkerPool{2, 16};  // never taken down: a read may hang with the disk
  return [&loop](const std::string& unit, WallTime since, const std::function<void(const std::string&)>& done) {
    static_cast<void>(worker->run(
        [&loop, unit, since, done] { loop.post([done, words = units::last_words_of(unit, since)] { done(words); }); }));
  };
}

std::string title(const RunAgent& order) {
  return formatted("{} of {} ({}, run {})", to_string(order.action), order.resource, order.agent.text(), order.run);
}

void log_end(const RunAgent& order, const OpOutcome& outcome) {
  const bool expected = !has_failed(order.action, outcome);
  // A probe is repeated only for a fault that has been logged.
  const bool quiet = (expected || order.action == Action::probe) && order.interval > Duration{0};
  log_with_reason(quiet ? log::Level::debug : (expected ? log::Level::info : log::Level::warning),
                  formatted("{}: {}, exit code {}, {} ms", title(order), op_status_words(outcome.status),
                            outcome.exit_code, outcome.took_ms),
                  outcome.reason);
}

}  // namespace

Operations::Operations(Loop& loop, const Settings& settings, Places& places, LastStarts& starts,
                       units::UnitManager* units, FitnessWatch& fitness, OperationHooks hooks)
    : loop_{loop},
      settings_{settings},
      places_{places},
      starts_{starts},
      units_{units},
      fitness_{fitness},
      hooks_{std::move(hooks)},
      resume_{loop, [this] { resume_postponed(); }},
      queue_{loop,
             {.launch = [this](const std::vector<std::uint64_t>& runs) { launch(runs); },
              .skip = [this](std::uint64_t run) { skip(operations_.at(run)); }}} {}

void Operations::adopt(const Place& place) {
  auto order = read_order(place);
  const auto carrier =
      order ? carrier_of(starts_.in_force(*order).agent, settings_) : Result<Carrier>{fail(Errc::malformed, "order")};
  if (!order || !carrier || operations_.count(order->run) != 0) {
    log::write(log::Level::warning,
               "cannot read the operation in " + place.directory + ": killing its remaining processes");
    return places_.kill(place, [this, place](bool) { places_.discard(place); });
  }
  Operation& operation = operations_[order->run];
  operation.order = std::move(*order);
  operation.place = place;
  operation.carrier = *carrier;
  operation.adopted = true;
  operation.outcome = read_outcome(place);
  if (operation.outcome) return;
  const std::uint64_t run = operation.order.run;
  hooks_.began(operation.order);
  if (operation.carrier == Carrier::unit) return begin_unit_again(operation);
  if (rejoin_batch(operation)) return;
  auto process = Supervised::adopt(loop_, place.directory,
                                   [this, run](const std::optional<RunResult>& result) { take_result(run, result); });
  if (!process) return clear_up_lost(run);
  operation.process = std::move(*process);
  if (only_looks(operation.order)) ++looks_;
}

void Operations::run(const RunAgent& order, const std::string& spelling) {
  if (const auto known = operations_.find(order.run); known != operations_.end()) {
    // The same order again, after a connection that was lost: it is not begun twice.
    if (known->second.outcome) return hooks_.reply(RunEnded{order.run, *known->second.outcome, {}});
    return hooks_.reply(RunBegun{order.run});
  }
  Operation fresh;
  fresh.order = order;
  fresh.spelling = spelling;
  if (is_late(order)) return hooks_.reply(RunEnded{order.run, voided_outcome("the request arrived too late"), {}});
  const auto carrier = carrier_of(starts_.in_force(order).agent, settings_);
  if (!carrier) return hooks_.reply(RunEnded{order.run, refusal(carrier.error()), {}});
  fresh.gathers = spelling.empty() && may_share_process(order);
  auto place = make_place(fresh);
  if (!place) {
    fitness_.test_execution();
    return hooks_.reply(RunEnded{order.run, excused(order, refusal(place.error())), {}});
  }
  if (local_effect(order.action) == Action::start) {
    if (auto kept = starts_.remember(order, place->cgroup); !kept) {
      places_.discard(*place);
      return hooks_.reply(RunEnded{order.run, refusal(kept.error()), {}});
    }
  }
  if (order.action == Action::stop) starts_.shut_gate(order.resource);
  fresh.carrier = *carrier;
  fresh.place = *place;
  Operation& operation = operations_.emplace(order.run, std::move(fresh)).first->second;
  if (!must_wait(operation)) return begin(operation);
  waiting_.push_back(order.run);
}

bool Operations::must_wait(const Operation& operation) const {
  const bool has_own_process = operation.carrier != Carrier::unit && !operation.gathers;
  return only_looks(operation.order) && has_own_process && looks_ >= agent_limits::parallel_looks;
}

void Operations::begin_waiting() {
  while (!waiting_.empty() && looks_ < agent_limits::parallel_looks) {
    const std::uint64_t run = waiting_.front();
    waiting_.pop_front();
    begin(operations_.at(run));
  }
}

void Operations::drop_process(Operation& operation) {
  if (!operation.process) return;
  operation.process.reset();
  if (only_looks(operation.order)) --looks_;
}

void Operations::begin(Operation& operation) {
  hooks_.began(operation.order);
  // On a busy machine its cgroup and files take longer than what was left of the order's time (S12).
  if (is_late(operation.order)) return conclude(operation, voided_outcome("the request expired while it was prepared"));
  hooks_.reply(RunBegun{operation.order.run});
  log::write(operation.order.interval > Duration{0} ? log::Level::debug : log::Level::info,
             title(operation.order) + " begins");
  if (operation.carrier == Carrier::unit) return begin_unit(operation);
  operation.began = boot_now();
  if (operation.gathers) return gather(operation, false);
  if (operation.order.action == Action::stop) {
    const RunAgent order = starts_.in_force(operation.order);
    keep_secondaries_of(order.agent, order.parameters);
    remove_dead_interface_of(order.agent, order.parameters);
  }
  begin_agent(operation);
}

void Operations::begin_agent(Operation& operation) {
  const RunAgent order = starts_.in_force(operation.order);
  auto command = agent_command(order, operation.carrier, settings_, operation.spelling);
  if (!command) {
    const bool may_wait = boot_now() - operation.began < std::min(secret_wait, order.timeout);
    if (may_wait && !with_secrets(order.parameters, settings_)) return postpone(operation, command.error());
    return conclude(operation, resource_refusal(command.error()));
  }
  auto process = Supervised::start(
      loop_, settings_.supervisor, operation.place.directory, operation.place.cgroup, *command,
      [this, run = operation.order.run](const std::optional<RunResult>& result) { take_result(run, result); });
  if (!process && Supervised::never_began(operation.place.directory)) return postpone(operation, process.error());
  if (!process) {
    fitness_.test_execution();
    return conclude(operation, excused(order, refusal(process.error())));
  }
  operation.process = std::move(*process);
  if (only_looks(operation.order)) ++looks_;
}

/// `obstacle` is backend if the launch has failed; otherwise a secret is missing.
void Operations::postpone(Operation& operation, Error obstacle) {
  drop_process(operation);
  if (obstacle.code == Errc::backend) fitness_.test_execution();
  operation.obstacle = std::move(obstacle);
  if (!resume_.armed()) resume_.arm_in(launch_pause);
}

void Operations::resume_postponed() {
  for (auto& [run, operation] : operations_) {
    if (const auto obstacle = std::exchange(operation.obstacle, std::nullopt)) resume(operation, *obstacle);
  }
}

void Operations::resume(Operation& operation, const Error& obstacle) {
  const RunAgent& order = operation.order;
  const OpOutcome failure = resource_refusal(obstacle);
  const bool unable = fitness_.doubts_execution();
  if (operation.cancelled) return conclude(operation, cancelled_outcome());
  // Nothing was started, so it is no failure of the resource and needs no stop.
  if (unable && order.not_after) return conclude(operation, voided_outcome(failure.reason));
  if (is_late(order)) return conclude(operation, failure);
  if (unable && boot_now() - operation.began >= order.timeout) return conclude(operation, excused(order, failure));
  if (must_wait(operation)) return postpone(operation, obstacle);
  if (!unable && obstacle.code == Errc::backend && ++operation.failed_launches >= launch_attempts) {
    return conclude(operation, failure);
  }
  begin_agent(operation);
}

/// A monitor that could not look has seen no failure. If it reported one, the stop would fail for the same cause and
/// have the node fenced. That is right only if there is another sign that the service is down.
OpOutcome Operations::excused(const RunAgent& order, OpOutcome failure) const {
  const bool recurs = order.action == Action::monitor && order.interval > Duration{0};
  if (recurs && !suspects_.contains(order.resource)) failure.status = OpStatus::cancelled;
  return failure;
}

void Operations::begin_unit(Operation& operation) {
  if (units_ == nullptr) return conclude(operation, refusal({Errc::backend, "systemd is not running on this node"}));
  operation.unit = UnitOperation::begin(
      loop_, *units_, settings_, starts_.in_force(operation.order),
      [this, run = operation.order.run](OpOutcome outcome) {
        const auto found = operations_.find(run);
        if (found == operations_.end()) return;
        if (outcome.status == OpStatus::timed_out && fitness_.fitness().lacks(Ability::reach_systemd)) {
          outcome.reason += worded("; systemd does not answer");
          outcome = excused(found->second.order, outcome);
        }
        conclude(found->second, std::move(outcome));
      },
      journal_reader(loop_),
      [this, resource = operation.order.resource](Duration timeout) { fitness_.set_long_stop(resource, timeout); });
}

/// To look, to stop and to start again is the same as to wait for the end of what the last process had begun. Only a
/// start that is too old by now is left as it is (S12).
void Operations::begin_unit_again(Operation& operation) {
  if (is_late(operation.order)) return clear_up_lost(operation.order.run);
  begin_unit(operation);
}

void Operations::take_result(std::uint64_t run, std::optional<RunResult> result) {
  const auto found = operations_.find(run);
  if (found == operations_.end()) return;
  Operation& operation = found->second;
  if (!result && !operation.adopted && !operation.cancelled && Supervised::never_began(operation.place.directory)) {
    return postpone(operation, {Errc::backend, Supervised::early_end});
  }
  if (!result) return clear_up_lost(run);
  if (result->survivors && activates(operation.order.action))
    starts_.note_undead(operation.order.resource, operation.place.cgroup);
  settle(operation, std::move(*result));
}

void Operations::settle(Operation& operation, RunResult result) {
  const RunAgent& order = operation.order;
  // The agent got the parameters of its start, which may have been changed since.
  for (const Attributes& parameters : {starts_.in_force(order).parameters, order.parameters}) {
    if (result.err.empty() && result.out.empty()) break;
    const auto secrets = secrets_of(parameters, settings_);
    result.err = hide_secrets(std::move(result.err), secrets);
    result.out = hide_secrets(std::move(result.out), secrets);
  }
  OpOutcome outcome = agent_outcome(order, operation.carrier, result);
  if (!outcome.reason.empty() && result.how == How::exited && runs_own_address_agent(order.agent, settings_)) {
    outcome.reason = words_of_own_agent(outcome.reason, starts_.in_force(order).parameters);
  }
  const bool failed = has_failed(order.action, outcome);
  agent_log_.write({order.resource, std::string{to_string(order.action)}, order.interval > Duration{0}, failed},
                   failed ? result.out + '\n' + result.err : result.err, boot_now());
  if (failed && order.action == Action::stop && !result.survivors && has_left_nothing(operation)) {
    log_end(order, outcome);
    outcome.status = OpStatus::done;
    outcome.exit_code = 0;
    outcome.reason = worded("the agent has failed, but a query of the kernel finds nothing left (E2)");
  }
  const bool is_cut_short = operation.carrier == Carrier::init_script && outcome.status == OpStatus::timed_out;
  if (is_cut_short && order.action == Action::stop) return continue_as_unit(operation, outcome);
  conclude(operation, std::move(outcome));
}

/// Most init scripts only ask systemd to stop the unit of their name, and systemd goes on after the script was killed.
void Operations::continue_as_unit(Operation& stop, const OpOutcome& timed_out) {
  const auto unit = unit_name(starts_.in_force(stop.order).agent.type);
  // duetd cannot know that an agent of the class service is a script, for which another timeout is proposed.
  stop.order.follows_unit = stop.order.follows_unit || stop.order.timeout == proposed_script_timeout;
  if (!stop.order.follows_unit || !unit || units_ == nullptr) return conclude(stop, timed_out);
  drop_process(stop);
  units_->query(*unit, [this, run = stop.order.run, timed_out](const Result<units::UnitState>& state) {
    Operation& operation = operations_.at(run);  // it stays until it has an outcome
    if (!state || !state->is_stopping() || operation.cancelled) return conclude(operation, timed_out);
    operation.carrier = Carrier::unit;
    begin_unit(operation);
  });
}

/// The processes come first: one that still ran could add the address after the query.
bool Operations::has_left_nothing(const Operation& stop) const {
  if (stop.place.cgroup.empty() || !CgroupTree::is_empty(stop.place.cgroup)) return false;
  const LastStarts::Start* const start = starts_.find(stop.order.resource);
  if (start != nullptr && !start->cgroup.empty() && !CgroupTree::is_empty(start->cgroup)) return false;
  const RunAgent order = starts_.in_force(stop.order);
  return is_gone_from_kernel(order.agent, order.parameters);
}

void Operations::clear_up_lost(std::uint64_t run) {
  Operation& operation = operations_.at(run);
  drop_process(operation);
  if (!operation.cancelled) {
    log::write(log::Level::warning, title(operation.order) + ": its result was lost, killing its remaining processes");
  }
  places_.kill(operation.place, [this, run](bool died) { after_loss(run, died); });
}

void Operations::after_loss(std::uint64_t run, bool died) {
  const auto found = operations_.find(run);
  if (found == operations_.end()) return;
  Operation& operation = found->second;
  if (!died && activates(operation.order.action)) starts_.note_undead(operation.order.resource, operation.place.cgroup);
  if (operation.cancelled) return conclude(operation, cancelled_outcome());
  // Lost with an earlier process of ours: what a start has done, or what there is to see, a probe tells. That is not a
  // failure (replication.md 9). An agent that ends its supervisor before our eyes is one.
  const bool stop = operation.order.action == Action::stop;
  if (operation.adopted && !stop) return conclude(operation, unknown_outcome());
  if (!stop || operation.repeated) return conclude(operation, lost_outcome());
  // A stop that may have been half done is done again: that is always allowed, and a failure only if it fails again.
  operation.repeated = true;
  // In a place of its own: Linux (seen with 6.18) kills what is born into a cgroup that was killed before.
  const Place old = operation.place;
  auto place = make_place(operation);
  if (!place) return conclude(operation, refusal(place.error()));
  operation.place = *place;
  places_.discard(old);
  begin(operation);
}

/// Written before anything begins: a process that starts without a trace of its order could never be adopted.
Result<Place> Operations::make_place(const Operation& operation) {
  const RunAgent& order = operation.order;
  auto place = operation.gathers ? places_.make_directory('r', order.run) : places_.make('r', order.run);
  if (!place) return place;
  auto written = replace_file(AT_FDCWD, place->directory + order_file, text_of(encode(ExecRequest{order})));
  if (written) return place;
  places_.discard(*place);
  return std::unexpected{written.error()};
}

Sentence Operations::doubt(const Operation& operation, const OpOutcome& outcome) const {
  const RunAgent& order = operation.order;
  // A mount that hangs in its system call may still be done when the other node has long mounted the same disk (S1).
  if (says_down(order.action, outcome) && starts_.has_undead(order.resource)) {
    return worded("processes left by its start operation cannot be killed");
  }
  if (says_unpromoted(order, outcome) && starts_.has_undead(order.resource)) {
    return worded("processes left by its start or promote operation cannot be killed");
  }
  // "Not installed" is as good as "not running" where it was never started. Here it was, and nobody has looked.
  const bool unseen = outcome.status == OpStatus::not_installed ||
                      (outcome.status == OpStatus::done &&
                       (outcome.exit_code == not_installed || outcome.exit_code == wrong_arguments));
  const bool probe = order.action == Action::probe && operation.carrier != Carrier::unit;
  if (!probe || !unseen || starts_.find(order.resource) == nullptr) return {};
  return worded("it was started here, but its agent cannot check its state: {}",
                outcome.reason.empty() ? worded("exit code {}", outcome.exit_code) : outcome.reason);
}

void Operations::conclude(Operation& operation, OpOutcome outcome) {
  drop_process(operation);
  operation.batch.reset();
  if (operation.unit) {
    // It may be the caller: let it end first.
    loop_.post([ended = std::shared_ptr<UnitOperation>{std::move(operation.unit)}] {});
  }
  const Action action = operation.order.action;
  if (action == Action::stop) fitness_.set_long_stop(operation.order.resource, Duration{0});
  const Sentence why = doubt(operation, outcome);
  if (!why.empty()) {
    outcome = refusal({Errc::backend, ""});
    outcome.reason = why.escaped(500);
  }
  if (action == Action::probe || action == Action::monitor) {
    outcome.other_parameters = starts_.differs(operation.order);
    if (says_running(action, outcome)) starts_.adopt(operation.order);
  } else if (action == Action::promote || action == Action::demote || action == Action::notify) {
    starts_.follow(operation.order.resource, operation.place.cgroup);
  } else if (action == Action::reload && says_running(action, outcome)) {
    starts_.note_reload(operation.order);
    starts_.follow(operation.order.resource, operation.place.cgroup);
  }
  if (outcome.status == OpStatus::done) suspects_.erase(operation.order.resource);
  const bool overruled = hooks_.overrule && hooks_.overrule(operation.order, outcome);
  log_end(operation.order, outcome);
  operation.outcome = outcome;
  const RunEnded ended{operation.order.run, outcome, {}};
  const bool follows = why.empty() && operation.carrier != Carrier::unit &&
                       access((operation.place.directory + '/' + run::result_file).c_str(), F_OK) == 0;
  if (!follows || overruled) {
    const auto kept = replace_file(AT_FDCWD, operation.place.directory + ended_file, text_of(encode(ExecReply{ended})));
    if (!kept) log::write(log::Level::warning, "a result will not survive a restart: " + kept.error().what);
  }
  // After its result is kept: if we are killed in between, the stop is repeated as it was.
  const bool never_begun =
      action == Action::start && (outcome.status == OpStatus::not_installed || outcome.status == OpStatus::voided);
  if (never_begun || says_down(action, outcome)) starts_.forget(operation.order.resource);
  queue_.ended(operation.order.run, outcome.status == OpStatus::done && outcome.exit_code == 0);
  hooks_.ended(operation.order, outcome);
  hooks_.reply(ended);
  // From the loop: a refusal of the next one would come back here.
  if (!waiting_.empty()) loop_.post([this] { begin_waiting(); });
}

bool Operations::cancel(std::uint64_t run) {
  const auto found = operations_.find(run);
  if (found == operations_.end()) return false;
  found->second.cancelled = true;
  if (const auto waiting = std::find(waiting_.begin(), waiting_.end(), run); waiting != waiting_.end()) {
    waiting_.erase(waiting);
    conclude(found->second, cancelled_outcome());
    return true;
  }
  if (queue_.holds(run)) conclude(found->second, cancelled_outcome());
  if (found->second.batch) cancel_in_batch(found->second);
  if (found->second.process) found->second.process->cancel();
  if (found->second.unit) found->second.unit->cancel();
  return true;
}

bool Operations::acknowledge(std::uint64_t run) {
  const auto found = operations_.find(run);
  if (found == operations_.end()) return false;
  if (!found->second.outcome) return true;  // still running: there is nothing to forget yet
  const Place place = found->second.place;
  operations_.erase(found);
  places_.discard(place);
  return true;
}

std::vector<KeptRun> Operations::kept() const {
  std::vector<KeptRun> runs;
  for (const auto& [run, operation] : operations_) {
    const RunAgent& order = operation.order;
    runs.push_back({run, order.op, order.resource, order.action, order.interval, operation.outcome});
  }
  return runs;
}

}  // namespace duet::execd
