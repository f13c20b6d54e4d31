// SPDX-License-Identifier: Apache-2.0
// See host_turn.hpp.
#include "core/node/members/host_turn.hpp"

#include <algorithm>
#include <utility>

#include "core/base/mutant.hpp"
#include "core/fencing/answer.hpp"
#include "core/fencing/schedule.hpp"
#include "core/model/features.hpp"
#include "core/xvm/challenge.hpp"

namespace duet::node {

namespace {

/// A promise outlasts its host by at most this, and costs the preferred survivor its slot 0 meanwhile.
constexpr Duration turn_routine = 10s;
/// After any other answer, the pause doubles within these limits.
constexpr Duration turn_retry_first = 2s;
constexpr Duration turn_retry_max = 5min;
constexpr Duration turn_renewal = 500ms;

bool has_answer(const OpOutcome& outcome, xvm::Answer answer) {
  return exited_with(outcome, std::to_underlying(answer));
}

}  // namespace

std::vector<DeviceStep> HostTurn::steps_of(NodeId node) const {
  std::vector<DeviceStep> steps;
  const Node* config = config_.effective().node(node);
  if (config == nullptr) return steps;
  for (DeviceLevel& level : device_levels(config_.effective(), *config, {}, state_, fencer_.agents())) {
    for (DeviceStep& step : level.steps) {
      const FenceAgent* agent = find_agent(fencer_.agents(), step.agent);
      if (agent != nullptr && agent->declares(xvm::turn_parameter)) steps.push_back(std::move(step));
    }
  }
  return steps;
}

void HostTurn::poll(NodeId peer) {
  // The next boot of a peer that is down knows of no promise.
  if (state_.node(peer).evidence) {
    report(TurnState::unknown);
    turns_.set_promised_outlet(0);
    routine_due_ = {};
    return cancel();
  }
  if (report_.state != TurnState::promised &&
      (heartbeat_.peer_knows_no_promise() || (report_.state != TurnState::unknown && mutant::active("TN9")))) {
    turns_.set_promised_outlet(0);
  }
  const bool is_bound = turns_.promised_outlet() != 0;
  if (!is_bound && heartbeat_.peer_turn().state != TurnState::promised && now() < routine_due_ &&
      !mutant::active("TN10"))
    return;
  const FenceRace race = turns_.race_against(peer);
  if (is_bound && wants_own_turn(peer, race)) {
    if (call_ && call_->kind == Kind::own) return;
    if (now() < renewal_due_) return step_.wake_at(renewal_due_);
    renewal_due_ = now() + turn_renewal;
    ask(Kind::own, self(), turns_.promised_outlet(), race);
  } else if (wants_peers_turn(peer)) {
    asked_for_ = race.loss->reported;
    ask(Kind::peer, peer,
        mutant::active("TN10") && !steps_of(peer).empty() ? outlet_digest(steps_of(peer).front())
                                                          : heartbeat_.peer_turn().outlet,
        race);
  } else if (!call_ && now() >= routine_due_ && fencer_.wanted() == nullptr && planner_.favoured() != NodeId{}) {
    ask_routinely(race);  // no timer is needed: each heartbeat polls
  }
}

bool HostTurn::wants_own_turn(NodeId peer, const FenceRace& race) {
  const FenceRequest* request = fencer_.wanted();
  const auto is_preferred = [this] { return planner_.favoured() == self() && !planner_.is_targeted(); };
  const bool are_joined = state_.joined().size() > 1;
  if (are_joined && request == nullptr) {
    const auto heard = peer_.last_heard(peer);
    if (heard) step_.wake_at(*heard + heartbeat_overdue);
    // In this order, because finding the preferred survivor weighs every resource.
    return heard && now() >= *heard + heartbeat_overdue && is_preferred();
  }
  if (are_joined ? !is_preferred() : race.favoured != true) return false;
  const bool is_lost = request == nullptr || request->race.contest == Contest::loss;
  if (is_lost && race.loss) return now() <= window_from_loss(race, now()).latest;
  return request != nullptr && !fencer_.backs_off() && (are_joined || !fencer_.begun());
}

bool HostTurn::wants_peers_turn(NodeId peer) {
  const FenceRequest* request = fencer_.wanted();
  if (request == nullptr || fencer_.begun() || request->is_urgent() || manual_.targets_this_node()) return false;
  if (heartbeat_.peer_turn().state != TurnState::promised && !mutant::active("TN10")) return false;
  if (!may_take_peers_turn(request->race, now()) || asked_for_ == request->race.loss->reported) return false;
  // The peer last heard this node before its next heartbeat failed to arrive. It asks when that is overdue, or at the
  // loss.
  Instant peer_asks = request->race.loss->reported;
  if (const auto heard = peer_.last_heard(peer)) {
    peer_asks = std::min(peer_asks, *heard + limits::tick_interval + heartbeat_overdue);
  }
  step_.wake_at(peer_asks + favoured_head_start);
  return now() >= peer_asks + favoured_head_start || mutant::active("TN11");
}

void HostTurn::ask_routinely(const FenceRace& race) {
  routine_due_ = now() + turn_routine;
  const auto steps = steps_of(self());
  if (steps.empty()) return report(TurnState::no_device);
  if (state_.level < host_turn_minor) return report(TurnState::older_peer);
  if (const auto obstacle = obstacle_to_turns(race)) return report(*obstacle);
  // Two hosts know nothing of each other's turns, so the outlet changes only while the peer relies on none.
  const std::uint64_t promised = turns_.promised_outlet();
  ask(Kind::ready, self(), promised != 0 ? promised : outlet_digest(steps[candidate_ % steps.size()]), race);
  if (call_) return;
  report(TurnState::host_is_silent);
  routine_due_ = now() + turn_retry_first;
}

void HostTurn::ask(Kind kind, NodeId about, std::uint64_t outlet, const FenceRace& race) {
  cancel();
  const auto steps = steps_of(about);
  const auto step = std::ranges::find(steps, outlet, outlet_digest);
  if (step == steps.end()) return;
  call_ = Call{runs_.take(), kind, now(), outlet};
  // The peer may not have seen a change of the delay yet.
  const Duration length = std::clamp(race.delay, limits::fence_delay_default, learnt_delay_max);
  RunFenceAgent call = agent_call(*step, name_of(about), "status",
                                  kind == Kind::ready ? turn_retry_first : limits::fence_status_timeout, call_->run);
  call.parameters[xvm::turn_parameter] = to_string(xvm::TurnQuestion{kind, static_cast<std::uint8_t>(length / 1s)});
  step_.execute(std::move(call));
}

void HostTurn::on_fence_agent_ended(const RunEnded& ended) {
  if (!call_ || call_->run != ended.run) return;
  const Call call = *std::exchange(call_, std::nullopt);
  if (call.kind == Kind::ready) return read_routine(call, ended.outcome);
  if (has_answer(ended.outcome, xvm::Answer::turn_given)) return turns_.got_turn(call.sent, call.kind == Kind::own);
  if (call.kind == Kind::peer && has_answer(ended.outcome, xvm::Answer::turn_taken)) {
    step_.log(Level::notice, "the preferred survivor has taken the turn from its host, so it is alive");
  }
}

void HostTurn::read_routine(const Call& call, const OpOutcome& outcome) {
  if (has_answer(outcome, xvm::Answer::turn_given)) {
    failures_ = 0;
    turns_.set_promised_outlet(call.outlet);
    return report(TurnState::promised, call.outlet);
  }
  const bool knows_turns = has_answer(outcome, xvm::Answer::turn_withheld);
  report(knows_turns                       ? TurnState::host_withholds
         : exited_with(outcome, status_on) ? TurnState::host_lacks_turns
                                           : TurnState::host_is_silent);
  failures_ = knows_turns ? 0 : std::min(failures_ + 1, 16U);
  if (!knows_turns && turns_.promised_outlet() == 0) ++candidate_;
  const Duration longest = report_.state == TurnState::host_is_silent ? 3 * turn_routine : turn_retry_max;
  routine_due_ = now() + std::min(turn_retry_first * (1 << failures_), longest);
}

void HostTurn::report(TurnState state, std::uint64_t outlet) {
  if (std::exchange(report_, {state, outlet}).state != state) step_.status_changed();
  heartbeat_.report_turn(state == TurnState::no_device ? TurnReport{} : report_);  // most pairs have nothing to tell
}

void HostTurn::cancel() {
  if (call_) step_.execute(CancelRun{std::exchange(call_, std::nullopt)->run});
}

void HostTurn::on_executor_connected(const ExecWelcome& /*welcome*/) {
  call_.reset();
}

void HostTurn::on_pause() {
  if (!mutant::active("TN7")) cancel();  // its answer may be of any age
}

}  // namespace duet::node
