// SPDX-License-Identifier: Apache-2.0
// Notices of hosts (S4(g), protocol.md 7). "Its machine has ended" is a reason to ask the fence device, and nothing
// else: only "off" from every supply is a cause, and only the verified off that follows is evidence. Who forges notices
// gets one question a second.
#include <fmt/core.h>

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/base/same_word.hpp"
#include "core/fencing/answer.hpp"
#include "core/model/fence_cover.hpp"
#include "core/node/impl.hpp"

namespace duet {

namespace {

constexpr Duration notice_rest = 1s;   ///< between two that are looked into, whoever sends how many
constexpr Duration notice_holds = 1s;  ///< "off" is no news after that: the machine may have been started again

}  // namespace

void NodeCore::Impl::follow_notices() {
  if (!plan_is_new_) return;  // what changes the configuration changes the plan
  std::vector<Attributes> wanted;
  for (const FenceDevice& device : effective_.devices) {
    if (sends_notices(device)) wanted.push_back(device.parameters);
  }
  if (wanted == followed_) return;
  followed_ = wanted;
  out_.emplace_back(FollowNotices{std::move(wanted)});
}

/// What is to be asked about the machine that the notice names: every supply of the level in which its device is, for a
/// node with two of them is off when both are. Nothing if no device knows the peer by that name.
std::vector<DeviceStep> NodeCore::Impl::noticed_steps(const Node& target, const xvm::Notice& notice) const {
  const auto is_named = [&](const DeviceStep& step) {
    const FenceDevice* device = effective_.device(step.device);
    return device != nullptr && sends_notices(*device) &&
           (same_word(step.plug, notice.domain) || same_word(step.plug, notice.uuid));
  };
  for (DeviceLevel& level : device_levels(effective_, target, {}, state_, fencer_.agents())) {
    if (std::any_of(level.steps.begin(), level.steps.end(), is_named)) return std::move(level.steps);
  }
  return {};
}

void NodeCore::Impl::handle(const HostNoticed& event) {
  if (event.notice.running_in_lane) {
    if (host_proof_) host_proof_->heard(event.notice);
    return;
  }
  const auto target = peer();
  const Node* config = target ? effective_.node(*target) : nullptr;
  if (config == nullptr) return;
  auto steps = noticed_steps(*config, event.notice);
  if (steps.empty()) return;  // another machine of that host
  const std::string text = fmt::format("{}, reported by its host", xvm::to_string(event.notice.how));
  next_notice_ = HostNotice{*target, state_.nodes[*target].incarnation.boot, text, now_, std::move(steps)};
}

/// That boot is down by evidence, as after a leave in order, or another one is there; or it is being switched off just
/// now, which its host tells as well.
bool NodeCore::Impl::is_settled(const HostNotice& notice) const {
  const NodeState& node = state_.nodes.at(notice.target);
  return notice.boot.get().empty() || node.incarnation.boot != notice.boot || node.evidence || evidence_pending_;
}

void NodeCore::Impl::maintain_notice() {
  const bool is_cause = notice_ && notice_->steps.empty();
  if (is_cause && fencer_.begun()) notice_->acted_on = true;
  // Nothing could be done about it while it was true, for want of quorum perhaps; or its fencing was cancelled, and the
  // device may have said "on" in that (S4).
  const bool stale = is_cause && !fencer_.begun() && (notice_->acted_on || now_ > notice_->came + notice_holds);
  // Once corosync has lost the peer, the fencer needs the device. A host's notice is newer than the open question.
  const bool overtaken =
      notice_ && notice_->by_silence && !is_cause && (!in_view(notice_->target) || fencer_.begun() || next_notice_);
  if (notice_ && (stale || overtaken || is_settled(*notice_))) {
    if (notice_->run != 0) execute(CancelRun{notice_->run});
    notice_.reset();
  }
  if (next_notice_ && (is_settled(*next_notice_) || fencer_.begun())) next_notice_.reset();
  if (!notice_ && next_notice_) {
    if (now_ < notice_rest_ && !mutant::active("PM5")) return wake_at(notice_rest_);
    notice_rest_ = now_ + notice_rest;
    look_into(*std::exchange(next_notice_, std::nullopt));
  }
  if (notice_ && notice_->run == 0 && !notice_->steps.empty()) ask_about_notice();
}

void NodeCore::Impl::look_into(HostNotice notice) {
  notice_ = std::move(notice);
  notice_->tick = tick_number_ + 1;
  tick_due_ = now_;
  maintain_ticks();
  ask_about_notice();
}

/// One supply after the other.
void NodeCore::Impl::ask_about_notice() {
  const DeviceStep& step = notice_->steps.front();
  notice_->run = fence_run_++;
  const Duration timeout = notice_->by_silence ? step.status_timeout : limits::fence_status_timeout;
  execute(agent_call(step, name_of(notice_->target), step.status_action, timeout, notice_->run));
}

bool NodeCore::Impl::notice_answered(std::uint64_t run, const RunEnded& ended) {
  if (!notice_ || notice_->run != run) return false;
  notice_->run = 0;
  if (!exited_with(ended.outcome, status_off) && !mutant::active(notice_->by_silence ? "PM14" : "PM4")) {
    drop_notice(exited_with(ended.outcome, status_on) ? "its fence device reports it as on"
                                                      : "its fence device does not report it as off");
    return true;
  }
  notice_->steps.erase(notice_->steps.begin());
  if (!notice_->steps.empty()) return true;
  const NodeId target = notice_->target;
  log(Level::warning, fmt::format("{} {}", name_of(target), notice_->text));
  story_.nodes[target].lost = tell({.took_ms = (now_ - notice_->came) / 1ms, .kind = EventKind::node, .node = target},
                                   {EventAction::power, EventResult::lost, notice_->text});
  notice_->came = now_;
  return true;
}

/// A message of ours needs corosync's token, and with both machines in the ring that comes from the peer's. One message
/// may still have had it; a second one, sent after the first had come back, has it from a machine that lives. Then the
/// device speaks of another machine: its host map is wrong, or it lies.
void NodeCore::Impl::notice_outlived(std::uint64_t tick) {
  if (!notice_ || tick < notice_->tick || solo_stream_) return;
  // Its duetd may be away while its machine, and what runs there, goes on.
  const bool in_ring = quorum_members_.contains(notice_->target) && !quorum_is_behind_;
  if (!in_view(notice_->target) && !in_ring) return;
  if (notice_->tick_came) return drop_notice("its corosync is still responding");
  notice_->tick_came = true;
  notice_->tick = tick_number_ + 1;
  tick_due_ = now_;
}

void NodeCore::Impl::drop_notice(const std::string& why) {
  const std::string name = name_of(notice_->target);
  log(Level::notice, notice_->by_silence ? fmt::format("the heartbeat of {} was overdue, but {}", name, why)
                                         : fmt::format("ignoring a notice that {} {}: {}", name, notice_->text, why));
  if (notice_->run != 0) execute(CancelRun{notice_->run});
  notice_.reset();
}

std::optional<FenceRequest> NodeCore::Impl::notice_cause() const {
  if (!notice_ || !notice_->steps.empty()) return std::nullopt;
  return FenceRequest{notice_->target, name_of(notice_->target), notice_->boot, CauseKind::notice, notice_->text};
}

}  // namespace duet
