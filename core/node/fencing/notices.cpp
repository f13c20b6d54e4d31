// SPDX-License-Identifier: Apache-2.0
// See notices.hpp.
#include "core/node/fencing/notices.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"
#include "core/base/text.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/xvm/host_mark.hpp"

namespace duet::node {

namespace {

constexpr Duration off_holds = 1s;  ///< after that the machine may have been started again

}  // namespace

void PowerStateCheck::follow_hosts() {
  if (!plan_status_.is_new()) return;
  std::vector<Attributes> wanted;
  for (const FenceDevice& device : config_.effective().devices) {
    if (sends_notices(device)) wanted.push_back(device.parameters);
  }
  if (wanted == followed_) return;
  followed_ = wanted;
  step_.emit(FollowNotices{std::move(wanted)});
}

/// Every supply of the level that has the notice's device, because a node with two supplies is off when both are.
/// Empty if no device knows the peer by that name, or if the answer would not be trusted.
std::vector<DeviceStep> PowerStateCheck::noticed_steps(const Node& target, const xvm::Notice& notice) const {
  const auto is_named = [&](const DeviceStep& step) {
    const FenceDevice* device = config_.effective().device(step.device);
    return device != nullptr && sends_notices(*device) &&
           (same_word(step.plug, notice.domain) || same_word(step.plug, notice.uuid));
  };
  for (DeviceLevel& level : device_levels(config_.effective(), target, {}, state_, fencer_.agents())) {
    if (std::ranges::none_of(level.steps, is_named)) continue;
    // Only duet-virtd sends notices, also in the versions that do not mark their answers.
    for (DeviceStep& step : level.steps) {
      if (is_named(step) && step.off_trust != OffTrust::none) step.off_trust = OffTrust::full;
    }
    if (states_.trusts_off(level)) return std::move(level.steps);
  }
  return {};
}

void PowerStateCheck::noticed(const xvm::Notice& notice) {
  const auto target = config_.peer();
  const Node* config = target ? config_.effective().node(*target) : nullptr;
  if (config == nullptr) return;
  auto steps = noticed_steps(*config, notice);
  if (steps.empty()) return;
  const std::string text = formatted("{}, reported by its host", xvm::to_string(notice.how));
  next_ = Suspicion{*target, state_.node(*target).incarnation.boot, text, now(), std::move(steps)};
}

/// That boot is down by evidence, as after a clean leave, or another boot is there. Or it has just been fenced, which
/// its host reports as well.
bool PowerStateCheck::is_settled(const Suspicion& suspicion) const {
  const NodeState& node = state_.node(suspicion.target);
  return suspicion.boot.get().empty() || node.incarnation.boot != suspicion.boot || node.evidence ||
         evidence_.is_pending();
}

bool PowerStateCheck::is_over(const Check& check) const {
  if (is_settled(check)) return true;
  if (check.steps.empty()) {
    const auto begun = fencer_.begun();
    if (!begun && check.acted_on) return true;  // it was cancelled, and the device may have said "on" during it (S4)
    // Only a fencing for this cause keeps the answer. Beside another one, it would take over when the peer returns.
    return now() > check.since + off_holds && !(begun && begun->cause == CauseKind::notice);
  }
  // Once corosync has lost the peer, the fencer needs the device. A host's notice is newer than the open question.
  return check.by_silence && (!view_.in_group(check.target) || fencer_.begun() || next_);
}

void PowerStateCheck::poll() {
  follow_hosts();
  if (check_ && check_->steps.empty() && fencer_.begun()) check_->acted_on = true;
  if (check_ && is_over(*check_)) end_check();
  if (next_ && (is_settled(*next_) || fencer_.begun())) next_.reset();
  if (!check_ && next_) {
    const Instant allowed = states_.next_allowed(PowerStates::Reason::notice);
    if (now() < allowed && !mutant::active("PM5")) return step_.wake_at(allowed);
    begin(*std::exchange(next_, std::nullopt));
  }
  if (check_ && !states_.is_asking(reason()) && !check_->steps.empty()) ask_next_supply();
}

void PowerStateCheck::begin(Suspicion suspicion) {
  DUET_INVARIANT(!check_ && !suspicion.steps.empty());
  check_ = Check{std::move(suspicion), heartbeat_.next_number()};
  states_.spend(reason(), now());
  heartbeat_.send_now();
  heartbeat_.poll();
  ask_next_supply();
}

void PowerStateCheck::ask_next_supply() {
  step_.execute(states_.ask(reason(), check_->steps.front(), name_of(check_->target), runs_.take()));
}

void PowerStateCheck::on_fence_agent_ended(const RunEnded& ended) {
  using Reading = PowerStates::Reading;
  if (!check_) return;
  const auto reading = states_.read(reason(), ended.run, ended.outcome, xvm::names_duet_virtd(ended.output));
  if (!reading) return;
  const bool says_off = reading == Reading::off || reading == Reading::untrusted_off;
  if (!says_off && !mutant::active(check_->by_silence ? "PM14" : "PM4")) {
    return dismiss(reading == Reading::on ? "its fence device reports it as on"
                                          : "its fence device does not report it as off");
  }
  if (reading == Reading::untrusted_off && !mutant::active("PM22")) {
    return dismiss("the answer 'off' of its fence device is not known to be exact");
  }
  check_->off.push_back(std::move(check_->steps.front()));
  check_->steps.erase(check_->steps.begin());
  if (!check_->steps.empty()) return;
  refuted_.said_off({check_->boot, check_->off});
  step_.log(Level::warning, formatted("{} {}", name_of(check_->target), check_->text));
  events_.reported_off(check_->target, now() - check_->since, check_->text);
  check_->since = now();
}

/// A message needs corosync's token, and with both machines in the ring that comes from the peer. One message may still
/// have had it. A second one, sent after the first came back, has it from a machine that is alive. Then the device
/// speaks of another machine: its host map is wrong, or it lies.
void PowerStateCheck::own_tick_delivered(std::uint64_t number) {
  if (!check_ || number < check_->tick || channel_.is_solo()) return;
  // Its duetd may be away while its machine and its resources run.
  const bool in_ring = view_.knows_machines() && view_.has_machine(check_->target);
  if (!view_.in_group(check_->target) && !in_ring) return;
  if (check_->one_tick_back) return dismiss("its corosync is still responding");
  check_->one_tick_back = true;
  check_->tick = heartbeat_.next_number();
  heartbeat_.send_now();
}

void PowerStateCheck::dismiss(const std::string& why) {
  const std::string name = name_of(check_->target);
  step_.log(Level::notice, check_->by_silence ? formatted("the heartbeat of {} was overdue, but {}", name, why)
                                              : formatted("ignoring a notice that {} {}: {}", name, check_->text, why));
  end_check();
}

void PowerStateCheck::end_check() {
  for (const std::uint64_t run : states_.drop(reason())) step_.execute(CancelRun{run});
  check_.reset();
}

std::optional<FenceRequest> PowerStateCheck::cause() const {
  if (!check_ || !check_->steps.empty()) return std::nullopt;
  return FenceRequest{check_->target, name_of(check_->target), check_->boot, CauseKind::notice, vouched(check_->text)};
}

void PowerStateCheck::on_executor_connected(const ExecWelcome& /*welcome*/) {
  if (check_) states_.drop(reason());
}

void PowerStateCheck::on_pause() {
  if (check_) dismiss("this node was paused, so the answer of the fence device may be stale");
}

void PowerStateCheck::check() const {
  DUET_INVARIANT(!check_ || (check_->steps.empty() ? !states_.is_asking(reason()) : !check_->acted_on));
  DUET_INVARIANT(!next_ || (!next_->steps.empty() && !next_->by_silence));
}

}  // namespace duet::node
