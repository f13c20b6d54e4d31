// SPDX-License-Identifier: Apache-2.0
// What the fence host does with a request, and what can go wrong with it.
#include "tests/sim/fence.hpp"

#include <algorithm>
#include <utility>

#include "core/base/format.hpp"
#include "core/xvm/host_mark.hpp"
#include "tests/sim/sbd.hpp"

namespace duet::sim {

namespace {

// Exit codes of fence agents (agents.md 4): 0 done or on, 1 failed, 2 off (status).
constexpr int code_ok = 0;
constexpr int code_failed = 1;
constexpr int code_off = 2;
constexpr int code_held = 4;
constexpr int code_rejoining = 5;

/// ipmitool repeats an unanswered request for about this long.
constexpr Duration suspect_for = 45s;  // longer than a loss takes to be fenced
constexpr Duration agent_gives_up = 20s;

constexpr const char* metadata = R"(<?xml version="1.0"?>
<resource-agent name="fence_xvm" shortdesc="simulated"><parameters>
<parameter name="action"><content type="string" default="reboot"/></parameter>
<parameter name="port"><content type="string"/></parameter>
<parameter name="plug"><content type="string"/></parameter>
<parameter name="address"><content type="string"/></parameter>
<parameter name="report_hold"><content type="boolean"/></parameter>
</parameters><actions><action name="on"/><action name="off"/><action name="reboot"/><action name="status"/>
<action name="list"/><action name="monitor"/><action name="metadata"/></actions></resource-agent>
)";

std::string value(const Attributes& attributes, const std::string& key) {
  const auto found = attributes.find(key);
  return found == attributes.end() ? std::string{} : found->second;
}

/// The node that a request names, by whichever key: 0, 1, or -1.
int target_of(const Attributes& parameters) {
  for (const char* key : {"port", "plug", "nodename"}) {
    const std::string name = value(parameters, key);
    if (name == "n1" || name == "vm1") return 0;
    if (name == "n2" || name == "vm2") return 1;
  }
  return -1;
}

}  // namespace

SimFence::SimFence(Scheduler& scheduler, const Plan& plan, Recorder& recorder, PowerGrid& grid, SimSbd& sbd)
    : scheduler_{scheduler},
      plan_{plan},
      recorder_{recorder},
      grid_{grid},
      sbd_{sbd},
      holds_{scheduler, plan},
      rng_{plan.seed, "fence"},
      routine_rng_{plan.seed, "plug checks"},
      turn_rng_{plan.seed, "turn questions"},
      slow_off_{plan.ms("slow_off_ms")} {}

void SimFence::request(int requester, const RunFenceAgent& run, Done done, const InAgent& in_agent) {
  Request request{requester,
                  grid_.boot_of(requester),
                  value(run.parameters, "address"),
                  run.action,
                  target_of(run.parameters),
                  run.run,
                  scheduler_.now(),
                  0,
                  run.agent == sbd_agent};
  request.routine = plug_checks_.erase({request.requester_boot, run.run}) > 0;
  if (request.through_sbd) return ask_sbd(request, done);
  if (request.action == "metadata") {
    std::string text = metadata;
    if (plan_.option("turns") != 0) text.insert(text.find("</parameters>"), R"(<parameter name="turn"/>)");
    scheduler_.after(2ms, [done = std::move(done), text] { done(code_ok, text); });
    return;
  }
  if (const auto question = xvm::parse_turn_question(value(run.parameters, xvm::turn_parameter)))
    return ask_for_turn(request, *question, done, in_agent);
  send(std::move(request), std::move(done), in_agent);
}

void SimFence::send(Request request, Done done, const InAgent& in_agent) {
  Rng& rng = request.routine ? routine_rng_ : rng_;
  request.deaths = deaths_[request.device];
  request.retried = scheduler_.now() - request.asked;
  const DeviceFault wrong = fault(request.device);
  const bool unreachable = !network(request.requester) || wrong == DeviceFault::host_down;
  if (unreachable && plan_.option("agent_retries") != 0) {
    if (request.retried >= agent_gives_up) return answer(request, done, code_failed, "");
    return in_agent(rng.between(300ms, 1s), [this, request, done, in_agent] { send(request, done, in_agent); });
  }
  if (unreachable) {  // the agent waits for an answer that never comes: killed at its time-out
    if (rng.chance(1, 3)) scheduler_.after(3s, [this, request, done] { answer(request, done, code_failed, ""); });
    return;
  }
  if (wrong == DeviceFault::hangs) {  // some do it in the end, when nobody waits any more
    if (rng.chance(1, 3)) {
      ++open_;
      scheduler_.after(rng.between(5s, 100s), [this, request] {
        --open_;
        static_cast<void>(act(request));
      });
    }
    return;
  }
  if (wrong == DeviceFault::none && answers_held(request, done)) return;
  Duration time = plan_.ms("fence_ms") + rng.between(1ms, 50ms);
  const bool asks_only = request.action == "status" || request.action == "monitor" || request.action == "list";
  if (asks_only) time = rng.between(2ms, 40ms);
  if (request.action == "off" && slow_off_ > Duration{0} && request.target >= 0 && !is_off(request)) {
    time += slow_off_;
    request.slowly_ends = grid_.boot_of(request.target);
  }
  if (wrong == DeviceFault::slow) {
    time = rng.between(3s, 70s);
    if (request.action == "off" && request.target >= 0) request.slowly_ends = grid_.boot_of(request.target);
  }
  ++open_;
  scheduler_.after(time, [this, request, done = std::move(done)] {
    --open_;
    execute(request, done);
  });
}

bool SimFence::is_off(const Request& request) const {
  const auto supply = supply_off_.find({request.target, request.device});
  return two_supplies() ? supply != supply_off_.end() && supply->second : !grid_.has_power(request.target);
}

/// A second level or a power supply knows nothing of the host's jobs.
bool SimFence::is_hypervisor(const std::string& device) const {
  return !two_supplies() && (device == "d1" || plan_.option("topology") == 2);
}

bool SimFence::answers_held(const Request& request, const Done& done) {
  if (!is_hypervisor(request.device) || plan_.option("inexact_off") != 0 || request.target < 0) return false;
  if (request.action == "status") holds_.asked(request.requester, request.target);
  if (request.action != "off") return false;
  const fencehost::Hold hold = holds_.decide(request.requester, request.target);
  if (hold == fencehost::Hold::none) return false;
  const int code = hold == fencehost::Hold::paused ? code_held : code_rejoining;
  scheduler_.after(rng_.between(2ms, 40ms), [this, request, done, code] { answer(request, done, code, ""); });
  return true;
}

/// A host answers only an agent that is still there. The option `turns` is 1 for a quick network, 2 if questions and
/// answers are often late or lost, and 3 if the host of n1 knows no turns.
void SimFence::ask_for_turn(const Request& request, const xvm::TurnQuestion& question, const Done& done,
                            const InAgent& in_agent) {
  const auto way = [this] {
    return plan_.option("turns") == 2 && turn_rng_.chance(1, 6) ? turn_rng_.between(1ms, 1500ms)
                                                                : turn_rng_.between(1ms, 10ms);
  };
  in_agent(way(), [this, request, question, done, in_agent, back = way()] {
    const DeviceFault wrong = fault(request.device);
    if (!network(request.requester) || wrong == DeviceFault::host_down || wrong == DeviceFault::hangs ||
        request.target < 0)
      return;
    if (loses_turns_[static_cast<std::size_t>(request.requester)]) return;
    const bool knows_turns = is_hypervisor(request.device) && (plan_.option("turns") != 3 || request.target != 0);
    const int code = knows_turns ? std::to_underlying(holds_.turn(request.target, question)) : code_ok;
    in_agent(back, [done, code] { done(code, ""); });
  });
}

/// duet-execd reads the message back, so every fault of this device is a plain failure.
void SimFence::ask_sbd(const Request& request, const Done& done) {
  scheduler_.after(rng_.between(2ms, 40ms), [this, request, done] {
    if (grid_.boot_of(request.requester) != request.requester_boot) return;
    const Done traced = [this, request, done](int code, const std::string& output) {
      answer(request, done, code, output);
    };
    sbd_.request(request.requester, request.target, request.action, fault(request.device) != DeviceFault::none,
                 request.action == "metadata" ? done : traced);
  });
}

void SimFence::execute(const Request& request, const Done& done) {
  const DeviceFault wrong = fault(request.device);
  const bool died = deaths_[request.device] != request.deaths;
  if (wrong == DeviceFault::host_down && !died) return;
  const bool requester_gone = grid_.boot_of(request.requester) != request.requester_boot;
  if (requester_gone && plan_.option("serial_host") != 0) return;  // replication.md 8: dropped
  const bool asks_only = request.action == "status" || request.action == "monitor" || request.action == "list";
  if (died) {
    if (!asks_only && rng_.chance(1, 2)) static_cast<void>(act(request));
    return answer(request, done, code_failed, "");
  }
  if (wrong == DeviceFault::fails && !asks_only) return answer(request, done, code_failed, "");
  if (wrong == DeviceFault::lies && request.target >= 0) return lie(request, done);
  const int code = act(request);
  const bool hides = wrong == DeviceFault::done_but_failed && !asks_only;
  answer(request, done, hides ? code_failed : code, request.action == "list" ? "n1\nn2\n" : "");
}

/// Says that the machine is off, and does nothing.
void SimFence::lie(const Request& request, const Done& done) {
  const std::string boot = grid_.boot_of(request.target);
  if (request.action == "off" && !boot.empty()) {
    has_lied_ = true;
    TraceEvent event{TraceKind::fault, 0, {}, 0, {{"fault", "lie"}, {"target", request.device}, {"about", boot}}};
    recorder_.record(scheduler_.now(), event);
  }
  answer(request, done, request.action == "status" ? code_off : code_ok, request.action == "list" ? "n1\nn2\n" : "");
}

/// Does what is asked for; returns the exit code of the agent.
int SimFence::act(const Request& request) {
  if (request.action == "monitor" || request.action == "list") return code_ok;
  if (request.target < 0) return code_failed;
  if (request.target == stale_plug_) {
    switched_stale_plug_ = switched_stale_plug_ || request.action != "status";
    return request.action == "status" ? code_off : code_ok;
  }
  if (request.action == "status") {
    // An inexact host does most harm if it passes the routine queries.
    return is_off(request) || (plan_.option("inexact_off") == 2 && !request.routine) ? code_off : code_ok;
  }
  if (request.action == "off" || request.action == "reboot") switch_off(request);
  if (request.action == "on" || request.action == "reboot") switch_on(request);
  return request.action == "off" || request.action == "on" || request.action == "reboot" ? code_ok : code_failed;
}

void SimFence::switch_off(const Request& request) {
  supply_off_[{request.target, request.device}] = true;
  const bool other_supply_on = two_supplies() && !supply_off_[{request.target, request.device == "d1" ? "d2" : "d1"}];
  if (other_supply_on || !grid_.has_power(request.target)) return;
  ++switched_off_;
  // An order that has outlasted one of the two boots is F32 for the count of fencings. S5 judges it all the same.
  if (request.slowly_ends && (request.slowly_ends != grid_.boot_of(request.target) ||
                              request.requester_boot != grid_.boot_of(request.requester))) {
    recorder_.record(scheduler_.now(),
                     TraceEvent{TraceKind::fault, 0, {}, 0, {{"fault", "fence-slow"}, {"target", request.device}}});
    suspect_until_ = scheduler_.now() + suspect_for;
  }
  grid_.cut_power(request.target, formatted("fenced_by_n{}_boot_{}", request.requester + 1, request.requester_boot),
                  scheduler_.now() - request.asked, request.retried);
}

void SimFence::switch_on(const Request& request) {
  supply_off_[{request.target, request.device}] = false;
  if (!grid_.has_power(request.target)) grid_.restore_power(request.target);
}

void SimFence::answer(const Request& request, const Done& done, int code, const std::string& output) {
  if (request.action == "status" && code == code_ok && request.target >= 0 && !request.through_sbd)
    said_on(request.requester, request.target);
  if (request.action == "off" && code == code_ok && !request.through_sbd)
    longest_off_ = std::max(longest_off_, scheduler_.now() - request.asked);
  const bool exact = plan_.option("inexact_off") == 0 && !request.through_sbd;
  // The checkers take each status for one about the other node.
  const bool about_itself = request.action == "status" && request.target == request.requester;
  if (request.action != "list" && !about_itself) {
    TraceEvent event{TraceKind::dev_result, static_cast<std::uint32_t>(request.requester + 1), {}, 0, {}};
    event.boot = request.requester_boot;
    event.text = {{"device", request.device},
                  {"action", request.routine ? "monitor" : request.action},
                  {"rc", formatted("{}", code)},
                  {"target", formatted("{}", request.target + 1)},
                  {"run", formatted("{}", request.run)},
                  {"took_ms", formatted("{}", (scheduler_.now() - request.asked) / 1ms)}};
    if (code == code_off && fault(request.device) == DeviceFault::lies && grid_.has_power(request.target))
      event.text["lie"] = "yes";
    if (!exact) event.text["exact"] = "no";
    recorder_.record(scheduler_.now(), event);
  }
  done(code, exact && request.action != "list" ? xvm::host_line_text : output);
}

DeviceFault SimFence::fault(const std::string& device) const {
  const auto found = faults_.find(device);
  return found == faults_.end() ? DeviceFault::none : found->second;
}

void SimFence::repair() {
  faults_.clear();
  network_ = {true, true};
  loses_turns_ = {};
}

void SimFence::reset_switches(int node, bool on) {
  for (const char* device : {"d1", "d2"}) supply_off_[{node, device}] = !on;
}

}  // namespace duet::sim
