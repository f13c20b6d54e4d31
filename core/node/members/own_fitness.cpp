// SPDX-License-Identifier: Apache-2.0
// See own_fitness.hpp. The node is polled twice a second, so these times need no timers.
#include "core/node/members/own_fitness.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/policy/leaving.hpp"
#include "core/policy/unfit_nodes.hpp"
#include "core/replica/membership.hpp"

namespace duet::node {

namespace {

constexpr Duration executor_restart = 3s;  ///< far more than systemd needs to restart duet-execd
constexpr Duration executor_silence = 3500ms;
constexpr Duration executor_deadline = 15s;
constexpr int executor_loop_ends = 10;
constexpr Duration executor_loop_time = 30s;
constexpr Duration join_deadline = 10s;
constexpr Duration report_deadline = 30s;

}  // namespace

void OwnFitness::executor_reported(const Fitness& fitness) {
  of_executor_ = fitness;
  sbd_.reported(fitness.sbd);
  readiness_.reported(fitness.readiness);
  executor_heard_ = now();
}

void OwnFitness::poll() {
  if (state_.node(self()).membership != Membership::present) {
    joining_since_.reset();
  } else if (!joining_since_) {
    joining_since_ = now();
  }
  if (const Fitness fitness = judge(); fitness != heartbeat_.fitness()) {
    log_changes(heartbeat_.fitness(), fitness);
    heartbeat_.report_fitness(fitness);
    step_.status_changed();
  }
  // The next duetd stays out of the group until duet-execd is back, and a peer of any version fences it for that (S4).
  if (executor_lost_ && now() - *executor_lost_ >= executor_deadline && holds_up_peer()) {
    step_.end_process("duet-execd has not returned: leaving the group, so that the other node can take over");
  }
  const bool loops =
      interruptions_.count >= executor_loop_ends && interruptions_.last - interruptions_.first >= executor_loop_time;
  if (executor_lost_ && loops && !step_.is_stopped() && holds_up_peer()) {
    step_.end_process(
        "duet-execd keeps ending during operations: leaving the group, so that the other node can take over", true);
  }
  // A member that has not reported blocks every start. One that is absent blocks only what it may run.
  const bool overdue =
      joining_since_ && now() - *joining_since_ >= report_deadline && heartbeat_.fitness().lacks(Ability::join);
  if (overdue && !state_.node(self()).reported && !state_.joined().empty() && !step_.is_stopped()) {
    step_.end_process("the disk takes no writes: leaving the group, so that the other node can continue");
  }
}

Fitness OwnFitness::judge() const {
  Fitness fitness;
  const bool gone = executor_lost_ && now() - *executor_lost_ >= executor_restart;
  const bool silent = executor_heard_ && now() - *executor_heard_ >= executor_silence;
  if (gone || silent) {
    fitness.add({Ability::execute, executor_lost_ ? "duet-execd is not running" : "duet-execd does not answer"});
  }
  fitness.add_all(of_executor_);
  fitness.add_all(of_disks_);
  fitness.copy_checks(of_executor_);
  if (!gone && !silent) {
    fitness.long_stops = of_executor_.long_stops;
    fitness.hung = of_executor_.hung;
  }
  fitness.readiness = readiness_.report();
  fitness.addresses = of_executor_.addresses;
  fitness.dlm = dlm_.report();
  if (const std::string fault = writes_.fault(); !fault.empty()) {
    fitness.add({Ability::store, fault});
    if (joining_since_ && now() - *joining_since_ >= join_deadline && !writes_.is_empty()) {
      fitness.add({Ability::join, fitness.lack_of(Ability::store)->why});
    }
  }
  sbd_.judge(fitness);
  if (config_.options().stonith_enabled) judge_devices(fitness);
  return fitness;
}

void OwnFitness::judge_devices(Fitness& fitness) const {
  const ClusterConfig& config = config_.effective();
  bool any_fails = false;
  for (const FenceDevice& device : config.devices) {
    any_fails = any_fails || fails(device);
    if (const Sentence error = unfencer_.error_of(device.id); !error.empty()) {
      fitness.add({Ability::unfence, worded("{}: {}", vouched(device.id), error)});
    }
  }
  const auto other = config_.peer();
  if (!any_fails || !other) return;
  ObjectId failing;
  for (const DeviceLevel& level : device_levels(config, *config.node(*other), {}, state_, fencer_.agents())) {
    const auto step =
        std::ranges::find_if(level.steps, [&](const DeviceStep& one) { return fails(*config.device(one.device)); });
    if (step == level.steps.end()) return;
    failing = step->device;
  }
  if (!failing.empty()) fitness.add({Ability::fence, formatted("{} fails, and no other device works", failing)});
}

bool OwnFitness::fails(const FenceDevice& device) const {
  return devices_.fails_here(device.id) || sbd_.is_useless(device);
}

void OwnFitness::log_changes(const Fitness& before, const Fitness& after) {
  for (const Impairment& one : after.impairments) {
    if (std::ranges::contains(before.impairments, one)) continue;
    step_.log(Level::warning, impairment_text(name_of(self()), {one.ability, "", one.imminent}), reason_of(one));
  }
  const std::vector<ServiceNote> known = before.readiness.value_or(Readiness{}).faults;
  const std::vector<ServiceNote> found = after.readiness.value_or(Readiness{}).faults;
  for (const ServiceNote& fault : found) {
    if (!std::ranges::contains(known, fault))
      step_.log(Level::warning, unready_text(name_of(self()), {fault.resource}), fault.text);
  }
  if (found.empty() && !known.empty()) step_.log(Level::notice, formatted("{} is ready again", name_of(self())));
  if (after.impairments.empty() && !before.impairments.empty()) {
    step_.log(Level::notice, formatted("{} is fit again", name_of(self())));
  }
}

/// Whether resources may run here unmonitored or the peer waits for an operation here, and the peer could take over.
bool OwnFitness::holds_up_peer() const {
  const PolicyInput input{config_.effective(), state_, view_.may_decide(), {}};
  return policy::can_be_replaced(input, self()) && may_run_anything(state_, self(), left_running(input, self()));
}

void OwnFitness::on_executor_connected(const ExecWelcome& /*welcome*/) {
  executor_lost_.reset();
  executor_heard_.reset();
  of_executor_ = {};
}

void OwnFitness::on_executor_lost() {
  executor_lost_ = now();
  const bool interrupts = executor_.awaits_result();
  if (!interrupts || now() - interruptions_.last >= executor_deadline) interruptions_.count = 0;
  if (interrupts && interruptions_.count++ == 0) interruptions_.first = now();
  interruptions_.last = now();
}

/// The whole machine may have been paused, and duet-execd with it.
void OwnFitness::on_pause() {
  if (executor_lost_) executor_lost_ = now();
  if (executor_heard_) executor_heard_ = now();
}

}  // namespace duet::node
