// SPDX-License-Identifier: Apache-2.0
// See sbd.hpp.
#include "tests/sim/sbd.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "tests/sim/world.hpp"

namespace duet::sim {

namespace {

constexpr Duration sbd_loop = 1s;
constexpr Duration sbd_watchdog = 5s;
constexpr Duration sbd_io_timeout = 3s;

constexpr const char* sbd_metadata = R"(<?xml version="1.0"?>
<resource-agent name="fence_sbd" shortdesc="simulated"><parameters>
<parameter name="method"><content type="select" default="cycle"/></parameter>
<parameter name="port"><content type="string"/></parameter>
<parameter name="plug"><content type="string"/></parameter>
<parameter name="address"><content type="string"/></parameter>
</parameters><actions><action name="on"/><action name="off"/><action name="reboot"/><action name="status"/>
<action name="monitor"/><action name="metadata"/></actions></resource-agent>
)";

}  // namespace

SimSbd::SimSbd(World& world) : world_{world}, installed_{world.plan.option("sbd") != 0}, rng_{world.plan.seed, "sbd"} {
  if (!installed_) return;
  for (const int node : {0, 1}) world.scheduler.after(rng_.between(1ms, sbd_loop), [this, node] { loop(node); });
}

void SimSbd::request(int requester, int target, const std::string& action, bool broken, const SimFence::Done& done) {
  if (action == "metadata") return done(0, sbd_metadata);
  if (broken || !of(requester).reads()) return done(1, "");
  if (target < 0) return done(action == "monitor" ? 0 : 1, "");
  if (action == "off" || action == "reboot") return send(requester, target, action == "off", done);
  if (action == "on") of(target).slot.reset();
  done(action == "status" && of(target).slot ? 2 : 0, "");
}

void SimSbd::send(int requester, int target, bool stays_off, const SimFence::Done& done) {
  if (!of(requester).running || of(requester).slot) return done(1, "");  // duet-execd refuses
  of(target).slot = Message{formatted("fenced_by_n{}_boot_{}", requester + 1, world_.boot_of(requester)),
                            world_.scheduler.now(), stays_off};
  world_.scheduler.after(msgwait, [done] { done(0, ""); });
}

std::optional<SbdReport> SimSbd::report(int node) const {
  if (!installed_) return std::nullopt;
  const Daemon& daemon = daemons_.at(static_cast<std::size_t>(node));
  if (!daemon.running || daemon.ended) return SbdReport{};
  SbdReport made{true, "", "/dev/watchdog", (sbd_watchdog + sbd_loop + sbd_io_timeout) / 1s};
  for (std::size_t disk = 0; disk < SbdReport::disks_max; ++disk) {
    made.disks.push_back({formatted("/dev/disk{}", disk), disk < daemon.lost_disks ? "does not answer" : "",
                          formatted("uuid{}", disk), formatted("vm{}", node + 1), sbd_watchdog / 1s, msgwait / 1s});
  }
  return made;
}

bool SimSbd::busy() const {
  return std::ranges::any_of(daemons_, [](const Daemon& one) { return one.running && one.slot; });
}

void SimSbd::corosync_started(int node) {
  Daemon& daemon = of(node);
  if (!installed_ || daemon.running || daemon.ended || !daemon.reads()) return;
  daemon.running = true;
  daemon.fed = world_.scheduler.now();
  daemon.slot.reset();
}

/// systemd stops sbd with corosync, but only after duetd. docs/reference/sbd.md forbids that without duet-execd.
void SimSbd::corosync_stopped(int node) {
  SimNode& machine = world_.node(node);
  if (!of(node).running || machine.paused() || machine.duetd() != nullptr || !machine.exec()->running()) return;
  of(node).running = false;
  if (of(node).relied_on && machine.exec()->runs_resources())
    machine.in_boot(0ms, [&machine] { machine.reboot("sbd has ended while the other node relies on it"); });
}

void SimSbd::power_lost(int node) {
  of(node).running = of(node).relied_on = false;
}

/// An sbd exit that the peer cannot learn of is outside the fault model, so sbd works until the peer has the report.
bool SimSbd::peer_knows_of_end(int node) {
  const Driver* peer = world_.node(1 - node).duetd();
  if (peer == nullptr || peer->core().state().joined().size() < 2) return false;
  const auto& heard = peer->core().state().node(world_.node(node).id()).fitness.sbd;
  return heard && !heard->running;
}

void SimSbd::loop(int node) {
  world_.scheduler.after(sbd_loop, [this, node] { loop(node); });
  SimNode& machine = world_.node(node);
  Daemon& daemon = of(node);
  if (world_.corosync.running(node) && !machine.paused()) corosync_started(node);  // after a repair
  if (!daemon.running) return;
  if (machine.paused() || !daemon.reads()) {
    // The worst case: sbd feeds until a read has timed out, and the first expiry passes.
    const Duration longer = world_.plan.option("second_expiry") != 0 ? sbd_io_timeout + sbd_watchdog : 0s;
    if (world_.scheduler.now() - daemon.fed >= sbd_watchdog + longer) machine.reboot("watchdog");
    return;
  }
  daemon.fed = world_.scheduler.now();
  if (daemon.slot) return obey(node);
  if (daemon.ended && peer_knows_of_end(node)) daemon.running = false;
}

void SimSbd::obey(int node) {
  const Message& message = *of(node).slot;
  world_.cut_power(node, message.why, world_.scheduler.now() - message.ordered, Duration{0});
  if (!message.stays_off) world_.restore_power(node);
}

}  // namespace duet::sim
