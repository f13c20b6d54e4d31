// SPDX-License-Identifier: Apache-2.0
// Power, boots and processes of a simulated node.
#include "tests/sim/node.hpp"

#include <utility>

#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "tests/sim/requests.hpp"
#include "tests/sim/world.hpp"

namespace duet::sim {

namespace {

constexpr Duration restart_pause = 200ms;  ///< RestartSec of the unit
constexpr Duration events_synced_within = 5s;

}  // namespace

SimNode::SimNode(World& world, int index)
    : rng{world.plan.seed, index == 0 ? "node-n1" : "node-n2"},
      lateness{world.plan.seed, index == 0 ? "late-n1" : "late-n2"},
      admin_channel{world.plan.seed, index == 0 ? "admind-n1" : "admind-n2"},
      minor{static_cast<std::uint16_t>(world.plan.option(index == 0 ? "minor_n1" : "minor_n2"))},
      world_{world},
      scheduler_{world.scheduler},
      index_{index} {}

SimNode::~SimNode() = default;

// ---- power ----------------------------------------------------------------------------------------------------------

void SimNode::power_on(Duration boot_time) {
  if (powered_) return;
  powered_ = true;
  world_.fence.holds().observe(index_, fencehost::Activity::active);
  const std::uint64_t generation = ++power_generation_;
  world_.scheduler.after(boot_time, [this, generation] {
    if (powered_ && power_generation_ == generation) kernel_up();
  });
}

void SimNode::kernel_up() {
  ++boot_number_;
  boot_id_ = to_hex(sha256(as_bytes(formatted("{}/{}/{}", world_.plan.seed, index_, boot_number_))));
  boot_at_ = world_.scheduler.now();
  clock_offset_ = rng.between(1s, 1000s);
  emit(TraceEvent{TraceKind::boot, 0, {}, 0, {}});
  exec_ =
      std::make_unique<SimExec>(world_.scheduler, world_.plan, *this, world_.fence, index_, boot_number_, agent_faults);
  exec_->set_running(false);
  in_boot(rng.between(20ms, 200ms), [this] { exec_->set_running(true); });
  in_boot(rng.between(200ms, 1500ms), [this] { start_corosync(); });
  in_boot(rng.between(300ms, 2s), [this] { start_duetd(); });
}

std::string SimNode::peer_boot() {
  const SimNode& peer = world_.node(1 - index_);
  return peer.booted() ? peer.boot_id() : std::string{};
}

/// With the option service_net, the addresses are on corosync's network (1), where n1 also loses its carrier (2).
bool SimNode::is_split() {
  return !(world_.corosync.path(0) && world_.corosync.path(1));
}

bool SimNode::lacks_carrier() {
  return index_ == 0 && is_split() && world_.plan.option("service_net") == 2;
}

/// service_net says what a cut of corosync's link cuts too. 0: nothing. 1: the service network, between the nodes.
/// 2: the cable of n1. 3: all packets of n1. 4: all but ARP between the nodes.
AddressHeard SimNode::ask_network(const std::string& resource, bool of_neighbours) {
  const std::int64_t cut = is_split() ? world_.plan.option("service_net") : 0;
  if (lacks_carrier()) return {resource, Hearing::unsent, {}, InterfaceFault::no_carrier};
  if (of_neighbours) return {resource, cut == 3 && index_ == 0 ? Hearing::silent : Hearing::answered, {}};
  SimNode& peer = world_.node(1 - index_);
  const bool has_kernel = peer.booted() && (!peer.paused() || world_.plan.option("paused_kernel_answers") != 0);
  if ((cut != 0 && cut != 4) || !has_kernel || !peer.exec()->is_up(resource)) return {resource, Hearing::silent, {}};
  return {resource, Hearing::answered, {}, InterfaceFault::none, {peer.id().get()}};
}

bool SimNode::misses_peers_admind() {
  const bool is_frozen = world_.plan.option("paused_kernel_answers") != 0 && world_.node(1 - index_).paused();
  return is_frozen || (world_.plan.option("service_net") != 0 && is_split());
}

bool SimNode::send_to_peer(const std::string& resource, const std::string& boot, const std::function<void()>& release) {
  SimNode& peer = world_.node(1 - index_);
  if (!peer.booted() || peer.paused() || peer.boot_id() != boot) return false;
  release();
  peer.exec()->start_behind_the_back(resource);
  return true;
}

void SimNode::power_off(const std::string& why, TraceText details) {
  if (!powered_) return;
  if (exec_ != nullptr) {
    details["why"] = why;
    emit(TraceEvent{TraceKind::power_off, 0, {}, 0, std::move(details)});
    exec_->power_lost();
  }
  powered_ = false;
  world_.notices.ended(index_);
  world_.fence.holds().observe(index_, fencehost::Activity::off);
  world_.sbd.power_lost(index_);
  ++power_generation_;
  paused_ = false;
  stopping_ = false;
  start_wanted_ = false;
  frozen_.clear();
  handover.clear();
  while (!event_file.empty() && event_file.back().first > scheduler_.now() - events_synced_within)
    event_file.pop_back();
  if (driver_ != nullptr) driver_->die();
  world_.corosync.kill(index_);
  exec_.reset();
  if (driver_ == nullptr) return;
  driver_.reset();
  world_.admin.daemon_ended(index_);
}

void SimNode::reboot(const std::string& why) {
  power_off(why);
  power_on(world_.plan.ms("boot_ms"));
}

void SimNode::pause() {
  if (!booted() || paused_) return;
  paused_ = true;
  emit(TraceEvent{TraceKind::pause, 0, {}, 0, {}});
  world_.corosync.pause(index_, true);
}

void SimNode::resume() {
  if (!paused_) return;
  paused_ = false;
  world_.fence.holds().observe(index_, fencehost::Activity::active);
  emit(TraceEvent{TraceKind::resume, 0, {}, 0, {}});
  world_.corosync.pause(index_, false);
  for (Scheduler::Task& task : std::exchange(frozen_, {})) in_boot(Duration{0}, std::move(task));
}

// ---- processes ------------------------------------------------------------------------------------------------------

/// While a stop of the unit goes on, systemd keeps the request and starts it afterwards.
void SimNode::start_duetd() {
  start_wanted_ = stopping_ && driver_ != nullptr;
  if (!booted() || driver_ != nullptr) return;
  stopping_ = false;
  // duetd has no core, and stays out of the group, until duet-execd has answered.
  if (!exec()->running()) {
    in_boot(100ms, [this] { start_duetd(); });
    return;
  }
  driver_ = std::make_shared<Driver>(*this, ++pids_);
  driver_->start();
}

void SimNode::kill_duetd(Duration restart_after) {
  if (driver_ == nullptr) return;
  duetd_ended(false, "killed");
  restart_duetd(restart_after);
}

void SimNode::start_duetd_later() {
  restart_duetd(restart_pause);
}

/// Like systemd's own restart of a unit: a stop that is asked for in the meantime takes it away.
void SimNode::restart_duetd(Duration pause) {
  in_boot(pause, [this, stops = stops_] {
    if (stops == stops_) start_duetd();
  });
}

void SimNode::stop_duetd() {
  ++stops_;
  if (driver_ == nullptr || stopping_) return;
  stopping_ = true;
  start_wanted_ = false;
  driver_->want_stop();
}

void SimNode::duetd_ended(bool clean, const std::string& why) {
  if (driver_ == nullptr) return;
  const std::shared_ptr<Driver> ended = std::exchange(driver_, nullptr);
  ended->die();
  if (exec_ != nullptr) exec_->disconnect();
  world_.corosync.detach(index_, clean ? SimCorosync::Goodbye::leave : SimCorosync::Goodbye::crash);
  emit(TraceEvent{
      TraceKind::proc_exit, 0, {}, 0, {{"process", "duetd"}, {"why", why}, {"clean", clean ? "yes" : "no"}}});
  world_.admin.daemon_ended(index_);
  if (std::exchange(start_wanted_, false)) in_boot(restart_pause, [this] { start_duetd(); });
}

void SimNode::start_corosync() {
  if (!booted() || world_.corosync.running(index_)) return;
  emit(TraceEvent{TraceKind::proc_start, 0, {}, 0, {{"process", "corosync"}}});
  world_.corosync.start(index_);
  world_.sbd.corosync_started(index_);
}

void SimNode::kill_corosync() {
  if (!world_.corosync.running(index_)) return;
  emit(TraceEvent{TraceKind::proc_exit, 0, {}, 0, {{"process", "corosync"}}});
  world_.corosync.kill(index_);
}

void SimNode::stop_corosync() {
  if (!world_.corosync.running(index_)) return;
  emit(TraceEvent{TraceKind::proc_exit, 0, {}, 0, {{"process", "corosync"}, {"clean", "yes"}}});
  world_.corosync.stop(index_);
  world_.sbd.corosync_stopped(index_);
}

// ---- Machine --------------------------------------------------------------------------------------------------------

void SimNode::emit(TraceEvent event) {
  event.node = id().get();
  event.boot = boot_id_;
  world_.record(std::move(event));
}

void SimNode::write_attribute(AttributeKind kind, const std::string& name, std::optional<std::string> value) {
  constexpr std::uint64_t no_administrator = 1ULL << 40U;  // a client number that SimAdmin never reaches
  if (driver_ == nullptr) return;
  driver_->ask(no_administrator, action_request(WriteAttribute{{kind, id(), name}, std::move(value)}, "crm_attribute"));
}

void SimNode::rely_on_sbd(bool relied_on) {
  world_.sbd.rely_on(index_, relied_on);
}

Instant SimNode::clock() const {
  return Instant{world_.scheduler.now() - boot_at_ + clock_offset_};
}

Duration SimNode::world_time(Instant at) const {
  return at.since_origin() - clock_offset_ + boot_at_;
}

}  // namespace duet::sim
