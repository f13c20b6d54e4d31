// SPDX-License-Identifier: Apache-2.0
// See devices.hpp.
#include "core/node/fencing/devices.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/fencing/answer.hpp"
#include "core/fencing/device.hpp"
#include "core/fencing/device_use.hpp"
#include "core/fencing/target_list.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/virt_agent.hpp"

namespace duet::node {

namespace {

/// A device that did not answer is asked again after 2, 4, 8 ... s until its own interval is reached: a host that was
/// busy for a moment is not shown as unproven for a minute.
constexpr Duration check_again_first = 2s;

/// A check that ended before its result could be evaluated is repeated after this time.
constexpr Duration check_repeated_after = 1s;

std::int64_t age_ms(Instant now, Instant then) {
  return std::max<std::int64_t>((now - then) / 1ms, 0);
}

/// A failed monitor says more than what follows from it.
DeviceHealth with_verdict(DeviceHealth health, const PlugVerdict& verdict) {
  if (health.known && !health.healthy) return health;
  if (verdict.awaits_status) health.known = health.healthy = false;
  if (verdict.fault.empty()) return health;
  health.known = true;
  health.healthy = false;
  health.detail = verdict.fault;
  return health;
}

/// Any host answers a plain monitor, also one that does not have the peer's machine. With a plug, the agent fails
/// unless a host lists that machine. A peer that is away may rightly be in no list.
RunFenceAgent check_call(const ClusterConfig& config, const ClusterState& state, NodeId self, const FenceDevice& device,
                         std::uint64_t run) {
  RunFenceAgent call = monitor_call(config, device, run);
  if (call.action != "monitor" || !may_reach_duet_virtd(device)) return call;
  for (const NodeId id : state.joined()) {
    const Node* peer = config.node(id);
    if (id == self || peer == nullptr || !device_names(device, *peer) || asks_for_targets(device)) continue;
    if (const auto steps = device_steps(config, device, *peer); !steps.empty()) call.parameters = steps[0].parameters;
  }
  return call;
}

}  // namespace

void DeviceMonitor::load(StateWriter& writer, const StoreImage& stored) {
  for (const ObjectId& device : stored.verified_devices) {
    const bool exists = config_.committed().device(device) != nullptr;
    const bool is_record =
        RefutedDevices::is_record(device) || LearntDelay::is_record(device) || KnownHosts::is_record(device);
    if (exists || !is_record) stored_verified_.insert(device);
    if (exists) writer.verify_device(device);
  }
}

/// A device that was added or changed is checked at once, and its last result is void. The others keep their times.
void DeviceMonitor::on_config_changed() {
  std::erase_if(reports_, [this](const auto& item) { return !state_.devices.contains(item.first.first); });
  const ClusterConfig& effective = config_.effective();
  std::erase_if(devices_, [&](const auto& item) {
    const FenceDevice* config = effective.device(item.first);
    if (config != nullptr && device_fingerprint(effective, *config) == item.second.fingerprint) return false;
    if (item.second.run != 0) step_.execute(CancelRun{item.second.run});
    return true;
  });
  for (const FenceDevice& device : effective.devices) {
    devices_.try_emplace(device.id, Device{device_fingerprint(effective, device), now()});
  }
}

void DeviceMonitor::poll() {
  // What a node found before it left says nothing once it is back.
  std::erase_if(reports_, [this](const auto& item) {
    const auto sender = state_.nodes.find(item.first.second);
    return sender == state_.nodes.end() || sender->second.membership == Membership::absent;
  });
  plugs_.poll();
  begin_checks();
  update_verdicts();
  send_reports();
  store_verified();
}

/// A check never stands in the way of a fencing: it is killed when that begins. A device that does not know the target
/// is still checked, because only its list can show that it does by now.
void DeviceMonitor::begin_checks() {
  const auto progress = fencer_.progress(now());
  const Node* target = progress ? config_.effective().node(progress->target) : nullptr;
  for (auto& [id, device] : devices_) {
    const FenceDevice* config = config_.effective().device(id);
    if (config == nullptr || !device_enabled(*config)) continue;
    const bool needed = target != nullptr && !lists_without(*config, *target, state_);
    if (needed && device.run != 0) {
      step_.execute(CancelRun{std::exchange(device.run, 0)});
      device.call = Call::monitor;
    }
    // Only an "on" lets a stale level fence again, so it is still asked between the attempts.
    if (needed) fencer_.backs_off() && plugs_.is_stale(id) ? plugs_.advance(id) : plugs_.cancel(id);
    if (needed || device.run != 0) continue;
    if (now() < device.due) {
      step_.wake_at(device.due);
      if (knows_targets(id, device)) plugs_.advance(id);
    } else if (!device.health.healthy || !plugs_.is_asking(id)) {
      plugs_.cancel(id);  // a query from the time of an outage must not hide its end
      device.run = runs_.take();
      step_.execute(check_call(config_.effective(), state_, self(), *config, device.run));
    }
  }
}

/// A device is not asked about a machine that its list lacks, and that list counts once its report has been applied.
bool DeviceMonitor::knows_targets(const ObjectId& id, const Device& device) const {
  if (!device.listed) return device.health.known;
  const auto known = state_.devices.find(id);
  return known != state_.devices.end() && known->second.seen.contains(self()) && known->second.seen.at(self()).listed;
}

void DeviceMonitor::note_order(const FencerNote& result) {
  const auto found = devices_.find(result.device);
  if (found == devices_.end()) return;
  Device& device = found->second;
  if (result.ok && result.step == "off") device.order_fault.clear();
  if (!result.device_failed) return;
  device.order_fault = worded("the power-off of {} {}: {}", vouched(result.request.target_name),
                              vouched(result.step == "off" ? "failed" : "was not confirmed"), result.text);
  device.checked = now();
  device.due = std::min(device.due, now() + check_again_first);
}

void DeviceMonitor::note_failed_test(const ObjectId& id, const TrialFinding& finding) {
  const auto found = devices_.find(id);
  if (found == devices_.end()) return;
  Device& device = found->second;
  device.due = now();
  if (finding.fault != TrialFault::no_answer || !device.order_fault.empty()) return;
  hosts_.note_error(id, finding.said);
  device.order_fault = worded("it did not answer a test");
  device.checked = now();
}

void DeviceMonitor::note_passed_test(const ObjectId& id) {
  const auto found = devices_.find(id);
  if (found == devices_.end()) return;
  Device& device = found->second;
  if (device.verdict.fault.empty() && (device.health.healthy || !device.health.known)) return;
  // A check that began before the repair would wait out its timeout.
  if (device.run != 0) step_.execute(CancelRun{std::exchange(device.run, 0)});
  device.call = Call::monitor;
  plugs_.cancel(id);
  device.due = now();
}

void DeviceMonitor::update_verdicts() {
  for (auto& [id, device] : devices_) {
    PlugVerdict verdict = plugs_.verdict(id);
    if (verdict.fault.empty()) verdict.fault = device.order_fault;
    if (verdict == device.verdict) continue;
    if (!verdict.fault.empty() && device.verdict.fault.empty() && device.order_fault.empty()) {
      step_.log(Level::error, formatted("fence device {} is not usable: ", id), verdict.fault);
    }
    device.verdict = std::move(verdict);
    device.reported = false;
    step_.status_changed();
  }
}

void DeviceMonitor::check_now(const ObjectId& id) {
  if (const auto device = devices_.find(id); device != devices_.end()) device->second.due = now();
}

bool DeviceMonitor::fails_here(const ObjectId& id) const {
  const auto device = devices_.find(id);
  return plugs_.is_stale(id) ||
         (device != devices_.end() && device->second.health.known && !device->second.health.healthy);
}

void DeviceMonitor::check_unverified_now() {
  for (auto& [id, device] : devices_) {
    const auto known = state_.devices.find(id);
    if (known == state_.devices.end() || !known->second.verified) device.due = now();
  }
}

void DeviceMonitor::on_fence_agent_ended(const RunEnded& ended) {
  for (auto& [id, device] : devices_) {
    const FenceDevice* config = config_.effective().device(id);
    if (device.run != ended.run || config == nullptr) continue;
    device.run = 0;
    const Call call = std::exchange(device.call, Call::monitor);
    if (call == Call::host) return static_cast<void>(hosts_.status_ended(id, ended));
    return call == Call::list ? list_ended(*config, device, ended) : check_ended(*config, device, ended);
  }
}

/// A device that answers may still be unusable.
std::optional<Sentence> DeviceMonitor::fault_of(const FenceDevice& config, const OpOutcome& monitor) const {
  if (const auto flaw = device_flaw(config_.effective(), config, find_agent(fencer_.agents(), config.agent))) {
    return vouched(flaw->text_with_fix());
  }
  if (const Sentence error = unfencer_.error_of(config.id); !error.empty()) {
    return worded("unfencing failed, so no resource starts on this node: {}", error);
  }
  if (exited_with(monitor, 0)) return std::nullopt;
  return monitor.reason;
}

void DeviceMonitor::check_ended(const FenceDevice& config, Device& device, const RunEnded& ended) {
  // The monitor of fence_scsi fails until this node is unfenced.
  if (agents_.awaits(config.agent) || (unfencer_.is_pending(config.id) && !exited_with(ended.outcome, 0))) {
    device.due = now() + check_repeated_after;
    return;
  }
  const ObjectId& id = config.id;
  OpOutcome outcome = ended.outcome;
  const auto peer = config_.peer();
  const bool peer_is_away = peer && state_.node(*peer).membership != Membership::joined;
  if (!exited_with(outcome, 0) && !hosts_.of_peer(id).address.empty()) {
    outcome.reason = hosts_.failed(id, agent_failure_text(outcome));
  } else if (!peer_is_away) {
    hosts_.passed(id);
  }
  const auto fault = fault_of(config, outcome);
  const bool healthy = !fault;
  device.checked = now();
  device.retry = healthy ? Duration{0} : std::max(2 * device.retry, check_again_first);
  const Duration interval = monitor_interval(config);
  device.due = now() + (healthy ? interval : std::min(device.retry, interval));
  if (device.health.known && device.health.healthy != healthy) {
    step_.log(healthy ? Level::notice : Level::error,
              formatted("fence device {} is {}", id, healthy ? "healthy again" : "not usable: "), fault.value_or(""));
  }
  const bool changed = !device.health.known || device.health.healthy != healthy;
  device.health = DeviceHealth{id, self(), true, healthy, fault.value_or(""), 0};
  device.reported = false;
  device.order_fault.clear();
  plugs_.read_levels();
  if (healthy) plugs_.ask_again(id);
  if (changed) step_.status_changed();
  if (healthy && changed) {
    fencer_.retry_now(now());
    step_.trace(
        TraceKind::decision,
        {{"rule", "device_answered"}, {"action", "monitor"}, {"device", id}, {"run", std::to_string(ended.run)}});
  }
  if (healthy) fencer_.power_states().know_answer_time(id, std::chrono::milliseconds{ended.outcome.took_ms});
  if (healthy) ask_for_list(config, device);
  if (healthy && peer_is_away && device.run == 0) ask_for_host(id, device, *peer);
}

/// Any host may have answered the check, so it says nothing about the one that ran the peer.
void DeviceMonitor::ask_for_host(const ObjectId& id, Device& device, NodeId peer) {
  const auto step = hosts_.step_of(id);
  if (!step || hosts_.of_peer(id).address.empty()) return;
  device.run = runs_.take();
  device.call = Call::host;
  step_.execute(quick_status_call(*step, name_of(peer), device.run));
}

/// Until all nodes have been in a list: then there is nothing more to learn.
void DeviceMonitor::ask_for_list(const FenceDevice& config, Device& device) {
  const bool complete = device.listed && device.listed->size() == config_.effective().nodes.size();
  if (complete || !asks_for_targets(config) || !fencer_.offers(config.agent, "list")) return;
  device.run = runs_.take();
  device.call = Call::list;
  step_.execute(list_call(config_.effective(), config, device.run));
}

/// An empty list is no answer: a host that has just started may not know its machines yet.
void DeviceMonitor::list_ended(const FenceDevice& config, Device& device, const RunEnded& ended) {
  const auto targets = parse_target_list(ended.output);
  if (!exited_with(ended.outcome, 0) || targets.empty()) return;
  const bool first = !device.listed;
  if (first) device.listed.emplace();
  for (const Node& node : config_.effective().nodes) {
    const auto steps = device_steps(config_.effective(), config, node);
    if (std::ranges::all_of(steps, [&](const DeviceStep& step) { return lists(targets, step.plug); })) {
      device.listed->insert(node.id);
    } else if (first) {
      step_.log(Level::warning, formatted("fence device {} does not list {}: it is not used for {}", config.id,
                                          steps.front().plug, node.name));
    }
  }
}

/// After each check, so that the peer knows its age, and again in each epoch.
void DeviceMonitor::send_reports() {
  if (!channel_.can_send() || channel_.is_merging()) return;
  for (auto& [id, device] : devices_) {
    if (refuted_.contains(id) && !std::exchange(device.refuted, true)) {
      device.reported = false;
      plugs_.ask_again(id);  // a test or the peer may have found it out
    }
    if (const auto host = hosts_.of_peer(id); std::exchange(device.host, host) != host) device.reported = false;
    if (device.reported || device.call == Call::list || !device.health.known) continue;
    if (config_.committed().device(id) == nullptr) continue;  // an emergency override does not concern the peer yet
    DeviceReport report{
        id, {device.health.healthy, device.fingerprint, device.health.detail, {}}, age_ms(now(), device.checked)};
    report.awaits_status = device.verdict.awaits_status;
    report.fault = device.verdict.fault;
    report.host = device.host.address;
    report.host_is_silent = device.host.silent;
    report.seen.refuted = device.refuted && device.health.healthy;
    if (device.listed) report.seen.listed.emplace(device.listed->begin(), device.listed->end());
    device.reported = channel_.send(std::move(report));
  }
}

void DeviceMonitor::apply(StateWriter& writer, NodeId sender, const DeviceReport& report) {
  if (config_.committed().device(report.device) == nullptr) return;
  const auto own = devices_.find(report.device);
  const bool same = own != devices_.end() && own->second.fingerprint == report.seen.fingerprint;
  if (same && report.seen.refuted) refuted_.refute(report.device);
  if (sender != self()) hosts_.reported(report.device, {report.host, report.host_is_silent});
  writer.note_device_seen(report.device, sender, report.seen);
  reports_[{report.device, sender}] = {now() - report.age_ms * 1ms, {report.awaits_status, report.fault}};
  if (report.seen.listed) plugs_.read_levels();
  if (!report.seen.healthy || !writer.verify_device(report.device)) return;
  step_.log(Level::notice, formatted("fence device {} has answered {}", report.device, name_of(sender)));
}

/// "At least once" holds over restarts too: a fence host that is away when both nodes boot stops nothing.
void DeviceMonitor::store_verified() {
  if (!plan_status_.is_new()) return;
  std::vector<StoreRecord> records;
  for (const auto& [id, device] : state_.devices) {
    if (device.verified && stored_verified_.insert(id).second) records.emplace_back(StoreDevice{id, true});
  }
  std::erase_if(stored_verified_, [&](const ObjectId& id) {
    const auto known = state_.devices.find(id);
    if (known != state_.devices.end() && known->second.verified) return false;
    records.emplace_back(StoreDevice{id, false});
    return true;
  });
  if (!records.empty()) writes_.enqueue(std::move(records));
}

std::vector<DeviceHealth> DeviceMonitor::health(Instant now) const {
  std::vector<DeviceHealth> all;
  for (const auto& [id, device] : devices_) {
    for (const Node& node : config_.effective().nodes) {
      const auto member = state_.nodes.find(node.id);
      if (node.id == self()) {
        const DeviceHealth& own = device.health;
        const std::int64_t age = device.checked == Instant{} ? 0 : age_ms(now, device.checked);
        all.push_back(with_verdict({id, node.id, own.known, own.healthy, own.detail, age}, device.verdict));
      } else if (member != state_.nodes.end() && member->second.membership != Membership::absent) {
        all.push_back(health_on_peer(id, device, node.id, now));
      }
    }
  }
  return all;
}

DeviceHealth DeviceMonitor::health_on_peer(const ObjectId& id, const Device& device, NodeId node, Instant now) const {
  DeviceHealth unknown{id, node, false, false, "", 0};
  const auto known = state_.devices.find(id);
  const auto checked = reports_.find({id, node});
  if (known == state_.devices.end() || !known->second.seen.contains(node) || checked == reports_.end()) return unknown;
  const DeviceSeen& seen = known->second.seen.at(node);
  if (seen.fingerprint != device.fingerprint) return unknown;
  const Reported& report = checked->second;
  return with_verdict({id, node, true, seen.healthy, seen.detail, age_ms(now, report.checked)}, report.verdict);
}

void DeviceMonitor::on_executor_connected(const ExecWelcome& /*welcome*/) {
  for (auto& [id, device] : devices_) {
    device.run = 0;
    device.call = Call::monitor;
  }
}

void DeviceMonitor::on_new_epoch() {
  for (auto& [id, device] : devices_) device.reported = false;
}

void DeviceMonitor::check() const {
  for (const auto& [id, device] : devices_) {
    DUET_INVARIANT((device.call == Call::monitor || device.run != 0) && (!device.reported || device.health.known));
  }
}

}  // namespace duet::node
