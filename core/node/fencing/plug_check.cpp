// SPDX-License-Identifier: Apache-2.0
// See plug_check.hpp.
#include "core/node/fencing/plug_check.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/fencing/answer.hpp"

namespace duet::node {

namespace {

/// After any answer but "on", the pause between two queries doubles within these limits.
constexpr Duration plug_pause_first = 2s;
constexpr Duration plug_pause_max = 60s;
/// The level of a stale outlet cannot fence, so its repair must be noticed sooner.
constexpr Duration stale_pause_max = 10s;

}  // namespace

void PlugCheck::poll() {
  const auto other = config_.peer();
  if (!other) return;
  const NodeState& peer = state_.node(*other);
  const bool is_member = peer.membership != Membership::absent && !peer.evidence;
  const bool same_boot = peer.incarnation.boot == boot_;
  if (same_boot && is_member == is_member_) return;
  is_member_ = is_member;
  boot_ = peer.incarnation.boot;
  for (auto& [id, outlet] : outlets_) {
    cancel(outlet);
    outlet.wanted = true;
    outlet.ended.reset();  // each join needs an answer of its own
    outlet.off.reset();
  }
  if (!same_boot) outlets_.clear();
  read_levels();
}

void PlugCheck::read_levels() {
  const auto other = config_.peer();
  const Node* peer = other ? config_.effective().node(*other) : nullptr;
  levels_.clear();
  if (peer != nullptr) {
    peer_name_ = peer->name;
    levels_ = device_levels(config_.effective(), *peer, {}, state_, fencer_.agents());
  }
  auto former = std::exchange(outlets_, {});
  for (DeviceLevel& level : levels_) {
    std::erase_if(level.steps, [](const DeviceStep& step) { return !step.is_supply(); });
    for (const DeviceStep& step : level.steps) {
      // Without its metadata, the agent may be that of a fabric device.
      const FenceAgent* agent = find_agent(fencer_.agents(), step.agent);
      if (agent == nullptr || !agent->offers("status") || step.agent == sbd_agent) continue;
      outlets_.insert(former.extract(id_of(step)));
      outlets_[id_of(step)].step = step;
    }
  }
  for (auto& [id, outlet] : former) cancel(outlet);
}

void PlugCheck::ask_again(const ObjectId& device) {
  for (auto& [id, outlet] : outlets_) outlet.wanted = outlet.wanted || id.first == device;
}

std::optional<Instant> PlugCheck::due(const Outlet& outlet) const {
  if (!outlet.ended) return Instant{};
  if (outlet.wanted) return outlet.ended;
  if (fencer_.power_states().is_stale(outlet.step)) {
    return *outlet.ended + std::clamp(outlet.pause, plug_pause_first, stale_pause_max);
  }
  return outlet.pause > Duration{0} ? std::optional{*outlet.ended + outlet.pause} : std::nullopt;
}

void PlugCheck::advance(const ObjectId& device) {
  if (!is_member_ || is_asking(device)) return;
  Outlet* next = nullptr;
  for (auto& [id, outlet] : outlets_) {
    if (id.first == device && due(outlet) && (next == nullptr || *due(outlet) < *due(*next))) next = &outlet;
  }
  if (next == nullptr) return;
  if (now() < *due(*next)) return step_.wake_at(*due(*next));
  next->run = runs_.take();
  step_.trace(TraceKind::decision, {{"rule", "plug_check"}, {"device", device}, {"run", std::to_string(next->run)}});
  step_.execute(agent_call(next->step, peer_name_, next->step.status_action, next->step.status_timeout, next->run));
}

void PlugCheck::cancel(Outlet& outlet) {
  if (outlet.run != 0) step_.execute(CancelRun{std::exchange(outlet.run, 0)});
}

void PlugCheck::cancel(const ObjectId& device) {
  for (auto& [id, outlet] : outlets_) {
    if (id.first == device) cancel(outlet);
  }
}

bool PlugCheck::is_asking(const ObjectId& device) const {
  return std::ranges::any_of(outlets_,
                             [&](const auto& item) { return item.second.run != 0 && item.first.first == device; });
}

void PlugCheck::on_fence_agent_ended(const RunEnded& ended) {
  for (auto& [id, outlet] : outlets_) {
    if (outlet.run == ended.run) return read(outlet, ended);
  }
}

void PlugCheck::read(Outlet& outlet, const RunEnded& ended) {
  const OpOutcome& outcome = ended.outcome;
  const bool on = exited_with(outcome, status_on);
  const bool off = exited_with(outcome, status_off);
  outlet.run = 0;
  outlet.wanted = false;
  outlet.ended = now();
  outlet.pause = on ? Duration{0} : std::clamp(2 * outlet.pause, plug_pause_first, plug_pause_max);
  outlet.error = hosts_.status_ended(outlet.step.device, ended);
  if (on) refuted_.said_on(outlet.step, boot_);
  if (!off) return outlet.off.reset();
  if (!outlet.off) {
    step_.log(Level::warning, formatted("fence device {} reports the plug '{}' of {} as off", outlet.step.device,
                                        escape_line(outlet.step.plug, 64), peer_name_));
  }
  outlet.off = OffSpan{outlet.off ? outlet.off->first : now(), now()};
  for (const DeviceLevel& level : levels_) {
    if (std::ranges::contains(level.steps, id_of(outlet.step), id_of)) judge(level);
  }
}

/// When the last of the level's supplies was first reported as off. Empty unless "off" is the newest answer of each.
std::optional<Instant> PlugCheck::off_since(const DeviceLevel& level) const {
  std::optional<Instant> since;
  for (const DeviceStep& step : level.steps) {
    const auto outlet = outlets_.find(id_of(step));
    if (outlet == outlets_.end() || !outlet->second.off) return std::nullopt;
    since = std::max(since.value_or(Instant{}), outlet->second.off->first);
  }
  return since;
}

/// A machine survives if its supplies are switched off in turn, so an older "off" must be repeated before it counts.
void PlugCheck::judge(const DeviceLevel& level) {
  const auto since = off_since(level);
  bool all_off = since.has_value();
  for (const DeviceStep& step : level.steps) {
    if (!since || outlets_.at(id_of(step)).off->last >= *since) continue;
    outlets_.at(id_of(step)).wanted = true;
    all_off = false;
  }
  if (!all_off) return;
  refuted_.said_off({boot_, level.steps});
  heartbeat_.send_now();  // the peer's messages refute the answer only after this node's next heartbeat
  heartbeat_.poll();
}

const DeviceStep* PlugCheck::stale_step(const ObjectId& device) const {
  for (const DeviceLevel& level : levels_) {
    const auto step = std::ranges::find(level.steps, device, &DeviceStep::device);
    if (step != level.steps.end() && fencer_.power_states().is_stale(level, boot_)) return &*step;
  }
  return nullptr;
}

PlugVerdict PlugCheck::verdict(const ObjectId& device) const {
  if (const DeviceStep* step = stale_step(device)) return {false, vouched(stale_plug_text(*step, peer_name_))};
  PlugVerdict found;
  if (!is_member_) return found;
  bool any_off = false;
  for (const auto& [id, outlet] : outlets_) {
    if (id.first != device) continue;
    if (!outlet.error.empty()) return {false, worded("no power state of {}: {}", vouched(peer_name_), outlet.error)};
    found.awaits_status = found.awaits_status || !outlet.ended;
    any_off = any_off || outlet.off;
  }
  // Either the peer has just lost its power, or its next message makes the level stale.
  const auto is_off = [this](const DeviceLevel& level) {
    return off_since(level) && !fencer_.power_states().is_stale(level, boot_);
  };
  if (any_off && std::ranges::any_of(levels_, is_off)) found.awaits_status = true;
  return found;
}

void PlugCheck::on_executor_connected(const ExecWelcome& /*welcome*/) {
  for (auto& [id, outlet] : outlets_) outlet.run = 0;
}

}  // namespace duet::node
