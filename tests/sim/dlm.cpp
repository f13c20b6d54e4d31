// SPDX-License-Identifier: Apache-2.0
// See dlm.hpp.
#include "tests/sim/dlm.hpp"

#include "core/base/invariant.hpp"
#include "tests/sim/requests.hpp"
#include "tests/sim/world.hpp"

namespace duet::sim {

SimDlm::SimDlm(World& world) : world_{world} {
  if (world.plan.option("dlm") != 0) world.scheduler.after(1s, [this] { tick(); });
}

void SimDlm::tick() {
  world_.scheduler.after(250ms, [this] { tick(); });
  for (const int node : {0, 1}) {
    if (!world_.node(node).paused()) act(node);
  }
}

void SimDlm::observe() {
  for (const int node : {0, 1}) {
    SimNode& one = world_.node(node);
    const std::string boot = one.booted() && one.exec()->is_up("web") ? one.boot_id() : "";
    if (boot != daemon(node).boot) daemon(node) = {boot, daemon(node).life + 1};
  }
}

void SimDlm::act(int node) {
  observe();
  Daemon& own = daemon(node);
  const Daemon& peer = daemon(1 - node);
  if (own.boot.empty() || !world_.corosync.running(node)) return;
  if (!world_.corosync.ring_has_peer(node)) {
    own.has_lost_partner = own.partner != 0;
  } else if (own.partner != peer.life && !peer.boot.empty()) {  // a new daemon has no locks, and needs no fencing
    own = {own.boot, own.life, peer.life};
  } else if (peer.boot.empty() && !own.has_lost_partner && world_.node(1 - node).booted()) {  // a clean leave
    own.partner = 0;
  }
  if (!own.has_lost_partner) return;
  const NodeId target = world_.node(1 - node).id();
  world_.admin.send(node, action_request(FenceForDlm{target}, "dlm_stonith"), "dlm", std::to_string(target.get()));
}

void SimDlm::answered(int node, const AdminReply& reply) {
  observe();
  Daemon& own = daemon(node);
  if (reply.error || !own.has_lost_partner) return;
  const bool lost_daemon_has_ended = daemon(1 - node).life != own.partner;
  DUET_INVARIANT(lost_daemon_has_ended);
  own = {own.boot, own.life};
}

}  // namespace duet::sim
