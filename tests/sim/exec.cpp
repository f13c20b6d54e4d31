// SPDX-License-Identifier: Apache-2.0
// Operations of the simulated executor: begin, effect on the truth, end, time-out.
#include "tests/sim/exec.hpp"

#include <algorithm>
#include <utility>

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/message/run_event.hpp"
#include "core/model/state/node_attributes.hpp"
#include "tests/checker/model.hpp"
#include "tests/sim/reader_check.hpp"

namespace duet::sim {

namespace {

constexpr int ocf_ok = 0;
constexpr int ocf_error = 1;
constexpr int ocf_unimplemented = 3;
constexpr int ocf_not_running = 7;
constexpr int ocf_promoted = 8;

bool asks_only(Action action) {
  return action == Action::probe || action == Action::monitor || action == Action::notify;
}

/// Agent faults are drawn for start and stop, and hit the change of a role and a migration in the same way.
Action without_role(Action action) {
  return action == Action::promote ? Action::start : action == Action::demote ? Action::stop : local_effect(action);
}

}  // namespace

SimExec::SimExec(Scheduler& scheduler, const Plan& plan, Machine& machine, SimFence& fence, int node,
                 std::uint64_t boot, const std::vector<AgentFault>& faults)
    : scheduler_{scheduler},
      plan_{plan},
      machine_{machine},
      fence_{fence},
      node_{node},
      faults_{faults},
      rng_{plan.seed + boot * 1000003, node == 0 ? "agents-n1" : "agents-n2"} {}

// ---- connection -----------------------------------------------------------------------------------------------------

std::optional<ExecWelcome> SimExec::connect(ExecClient& client, std::uint32_t pid) {
  if (!running_) return std::nullopt;
  client_ = &client;
  ++connection_;
  if (pid != last_pid_) {
    last_pid_ = pid;
    ++starts_;
  }
  ExecWelcome welcome;
  welcome.boot = BootId{machine_.boot_id()};
  welcome.duetd_start = starts_;
  for (const auto& [number, run] : table_) {
    const RunAgent& order = run.order;
    welcome.runs.push_back(KeptRun{number, order.op, order.resource, order.action, order.interval, run.outcome});
  }
  fence_runs_.clear();
  return welcome;
}

void SimExec::request(const ExecRequest& request) {
  if (!running_) return;  // the socket is dead: duetd hears of it
  std::visit([this](const auto& one) { handle(one); }, request);
}

void SimExec::set_running(bool running) {
  if (std::exchange(running_, running) != running) {
    machine_.emit(
        TraceEvent{running ? TraceKind::proc_start : TraceKind::proc_exit, 0, {}, 0, {{"process", "duet-execd"}}});
  }
  if (running) return;
  fence_runs_.clear();
  if (ExecClient* client = std::exchange(client_, nullptr); client != nullptr) client->exec_lost();
}

void SimExec::reply(const ExecReply& reply) {
  if (running_ && client_ != nullptr) client_->exec_reply(reply, rng_.between(20us, 300us));
}

void SimExec::handle(const ExecHello&) {}

void SimExec::handle(const AckResult& ack) {
  const auto found = table_.find(ack.run);
  if (found == table_.end() || !found->second.outcome) return;
  const Run& run = found->second;
  if (run.begun && run.order.action == Action::stop) trace_run(TraceKind::exec_drop, run);
  table_.erase(found);
}

void SimExec::handle(const WatchResource& watch) {
  if (watch.stopped) return handle(UnwatchResource{watch.resource});
  watched_.insert(watch.resource);
}

void SimExec::handle(const UnwatchResource& unwatch) {
  watched_.erase(unwatch.resource);
}

void SimExec::handle(const ForgetResource& forget) {
  watched_.erase(forget.resource);
}

void SimExec::handle(const RebootNow& reboot) {
  machine_.in_boot(1ms, [this, why = reboot.reason] { machine_.reboot("self-fence: " + why); });
}

void SimExec::handle(const QueryMetadata& query) {
  machine_.in_boot(rng_.between(1ms, 10ms), [this, run = query.run] {
    reply(RunEnded{run, OpOutcome{}, "<resource-agent name=\"Dummy\"><actions/></resource-agent>"});
  });
}

void SimExec::handle(const AskForAddresses& ask) {
  machine_.in_boot(70ms, [this, ask, connection = connection_] {
    AddressesHeard heard{ask.question, {}};
    for (const FloatingAddress& one : ask.addresses)
      heard.addresses.push_back(machine_.ask_network(one.resource, ask.of_neighbours));
    if (connection == connection_) reply(heard);
  });
}

// ---- fence agents ---------------------------------------------------------------------------------------------------

void SimExec::handle(const RunFenceAgent& run) {
  DUET_INVARIANT(run.timeout > Duration{0});
  fence_runs_.insert(run.run);
  const auto end = [this, number = run.run, connection = connection_, is_timed = run.action == "off",
                    began = machine_.clock()](OpStatus status, int code, std::string output) {
    if (connection != connection_ || fence_runs_.erase(number) == 0) return;
    OpOutcome outcome;
    outcome.status = status;
    outcome.exit_code = code;
    if (code == 1) outcome.reason = agent_complaint();
    if (is_timed) outcome.took_ms = (machine_.clock() - began) / 1ms;
    reply(RunEnded{number, std::move(outcome), std::move(output)});
  };
  reply(RunBegun{run.run});
  machine_.in_boot(run.timeout, [end] { end(OpStatus::timed_out, 0, {}); });
  // duet-execd kills the agent when it is cancelled, at its timeout, and when duetd disconnects.
  const auto in_agent = [this, number = run.run, connection = connection_](Duration delay, std::function<void()> task) {
    machine_.in_boot(delay, [this, number, connection, task = std::move(task)] {
      if (connection == connection_ && client_ != nullptr && fence_runs_.contains(number)) task();
    });
  };
  const auto done = [this, end, alive = std::weak_ptr{alive_}](int code, const std::string& output) {
    if (alive.expired()) return;
    machine_.in_boot(Duration{100us}, [end, code, output] { end(OpStatus::done, code, output); });
  };
  fence_.request(node_, run, done, in_agent);
}

// ---- resource agents ------------------------------------------------------------------------------------------------

void SimExec::handle(const RunAgent& order) {
  DUET_INVARIANT(order.timeout > Duration{0});
  DUET_INVARIANT(!table_.contains(order.run));
  table_[order.run].order = order;
  machine_.in_boot(rng_.between(30us, 1ms), [this, number = order.run] { begin(number); });
}

void SimExec::handle(const CancelRun& cancel) {
  if (fence_runs_.erase(cancel.run) != 0) {
    OpOutcome outcome;
    outcome.status = OpStatus::cancelled;
    return reply(RunEnded{cancel.run, std::move(outcome), {}});
  }
  const auto found = table_.find(cancel.run);
  if (found != table_.end() && !found->second.outcome) finish(cancel.run, OpStatus::cancelled, 0);
}

void SimExec::begin(std::uint64_t number) {
  const auto found = table_.find(number);
  if (found == table_.end() || found->second.outcome) return;  // cancelled before it began
  Run& run = found->second;
  const RunAgent& order = run.order;
  if (order.not_after && machine_.clock() > *order.not_after) return finish(number, OpStatus::voided, 0);
  run.begun = true;
  if (order.action == Action::migrate_to) run.target_boot = machine_.peer_boot();
  trace_run(TraceKind::exec_begin, run);
  reply(RunBegun{number});

  const AgentFault* const wrong = fault(order);
  if (wrong != nullptr && wrong->kind == AgentFault::Kind::not_started) return finish(number, OpStatus::error, 0);
  const Behaviour how = behaviour(order);
  const auto still_runs = [this, number] {
    const auto it = table_.find(number);
    return it != table_.end() && !it->second.outcome;
  };
  if (how.has_effect && !asks_only(order.action)) {
    machine_.in_boot(how.effect_at, [this, still_runs, number] {
      if (still_runs()) take_effect(table_.at(number));
    });
  }
  if (how.hangs || how.ends_at > order.timeout) {
    machine_.in_boot(order.timeout, [this, still_runs, number] {
      if (still_runs()) finish(number, OpStatus::timed_out, 0);
    });
    return;
  }
  machine_.in_boot(how.ends_at, [this, still_runs, number, how] {
    if (!still_runs()) return;
    const RunAgent& ended = table_.at(number).order;
    if (asks_only(ended.action)) write_score(ended);
    finish(number, OpStatus::done, how.exit_code == ocf_ok ? true_code(table_.at(number), how.blind) : how.exit_code);
  });
}

void SimExec::take_effect(Run& run) {
  const RunAgent& order = run.order;
  if (order.action == Action::migrate_to && is_up(order.resource)) {
    run.has_sent = machine_.send_to_peer(order.resource, run.target_boot, [&] { set_truth(order.resource, false); });
  }
  if (order.action >= Action::migrate_to) return;
  if (order.action == Action::start || order.action == Action::stop) {
    set_truth(order.resource, order.action == Action::start);
  } else {
    set_truth(checker::promoted_role(order.resource), order.action == Action::promote && is_up(order.resource));
  }
  write_score(order);
}

int SimExec::true_code(const Run& run, bool blind) const {
  const RunAgent& order = run.order;
  if (order.action == Action::migrate_to) return run.has_sent ? ocf_ok : ocf_error;
  if (order.action == Action::reload && order.run % 2 == 0) return ocf_unimplemented;
  const bool looks = order.action == Action::probe || order.action == Action::monitor;
  if (looks && is_up(checker::promoted_role(order.resource))) return ocf_promoted;
  const bool needs_instance =
      order.action != Action::start && order.action != Action::stop && order.action != Action::notify;
  return needs_instance && !blind && !is_up(order.resource) ? ocf_not_running : ocf_ok;
}

void SimExec::write_score(const RunAgent& order) {
  if (!order.meta.contains("promoted_max")) return;
  std::optional<std::string> score;
  if (is_up(order.resource)) score = is_up(checker::promoted_role(order.resource)) ? "1001" : "1000";
  const bool permanent = plan_.option("permanent_scores") != 0;
  machine_.write_attribute(permanent ? AttributeKind::permanent : AttributeKind::transient,
                           promotion_score_name(order.resource), score);
}

SimExec::Behaviour SimExec::behaviour(const RunAgent& order) {
  Behaviour how;
  const Duration usual = plan_.ms("agent_ms");
  how.ends_at = asks_only(order.action) ? rng_.between(1ms, 30ms) : usual / 2 + rng_.between(1ms, usual);
  how.effect_at = how.ends_at / 2;
  const AgentFault* wrong = fault(order);
  if (wrong == nullptr) return how;
  switch (wrong->kind) {
    case AgentFault::Kind::slow:
      how.ends_at += rng_.between(1s, 15s);
      break;
    case AgentFault::Kind::blind:
      how.blind = true;
      break;
    case AgentFault::Kind::starved:
      how.ends_at *= 4;
      how.effect_at *= 4;
      break;
    case AgentFault::Kind::not_started:
      break;
    case AgentFault::Kind::fails:
      how.exit_code = wrong->exit_code;
      how.has_effect = rng_.chance(1, 8);
      break;
    case AgentFault::Kind::hangs:
      how.hangs = true;
      how.has_effect = activates(order.action) && rng_.chance(1, 2);
      break;
  }
  return how;
}

const AgentFault* SimExec::fault(const RunAgent& order) const {
  for (const AgentFault& each : faults_) {
    if (each.until <= scheduler_.now()) continue;
    if (each.action && *each.action != without_role(order.action)) continue;
    if (each.resource.empty() || each.resource == order.resource) return &each;
  }
  return nullptr;
}

void SimExec::finish(std::uint64_t number, OpStatus status, int exit_code) {
  Run& run = table_.at(number);
  OpOutcome outcome;
  outcome.status = status;
  outcome.exit_code = exit_code;
  if (exit_code != 0) outcome.reason = agent_complaint();
  run.outcome = outcome;
  if (run.begun) trace_run(TraceKind::exec_end, run);
  reply(RunEnded{number, std::move(outcome), {}});
}

void SimExec::trace_run(TraceKind kind, const Run& run) {
  const RunAgent& order = run.order;
  TraceEvent event = run_event(kind, {order.run, order.op, order.resource, order.action, order.interval, run.outcome});
  event.start = starts_;
  if (kind == TraceKind::exec_begin) event.text["kept"] = formatted("{}", table_.size());
  machine_.emit(std::move(event));
}

// ---- truth ----------------------------------------------------------------------------------------------------------

bool SimExec::is_up(const ObjectId& resource) const {
  const auto found = truth_.find(resource);
  return found != truth_.end() && found->second;
}

bool SimExec::idle() const {
  return std::all_of(table_.begin(), table_.end(), [](const auto& entry) { return entry.second.outcome.has_value(); });
}

bool SimExec::runs_resources() const {
  return !idle() || std::ranges::any_of(truth_, [](const auto& entry) { return entry.second; });
}

void SimExec::set_truth(const ObjectId& resource, bool up) {
  if (is_up(resource) == up) return;
  if (!up) set_truth(checker::promoted_role(resource), false);
  truth_[resource] = up;
  machine_.emit(TraceEvent{up ? TraceKind::truth_up : TraceKind::truth_down, 0, {}, 0, {{"resource", resource}}});
}

void SimExec::kill_agent() {
  for (const auto& [number, run] : table_) {
    if (run.outcome || !run.begun) continue;
    return finish(number, OpStatus::error, 0);
  }
}

void SimExec::kill_resource() {
  std::vector<ObjectId> candidates;
  for (const auto& [resource, up] : truth_) {
    if (up) candidates.push_back(resource);
  }
  if (candidates.empty()) return;
  const ObjectId victim = candidates[rng_.below(candidates.size())];
  set_truth(victim, false);
  const ObjectId resource = victim.substr(0, victim.find(':'));  // also of an instance that only lost its role
  if (!watched_.contains(resource) || plan_.option("hints") == 0) return;
  machine_.in_boot(rng_.between(1ms, 20ms), [this, resource] {
    reply(ResourceHint{resource, worded("unit inactive")});
  });
}

void SimExec::power_lost() {
  for (auto& [resource, up] : truth_) {
    if (std::exchange(up, false)) {
      machine_.emit(TraceEvent{TraceKind::truth_down, 0, {}, 0, {{"resource", resource}}});
    }
  }
}

}  // namespace duet::sim
