// SPDX-License-Identifier: Apache-2.0
// Under maintenance a human stops a service where it runs and starts it on the other node, by hand. Nothing watches
// over it then; when maintenance ends duetd looks at everything before it does anything (S11).
#include "core/model/options/options.hpp"
#include "tests/sim/world.hpp"

namespace duet::sim {

namespace {
constexpr Duration in_force = 5s;  // what was ordered before his word has ended by then, or he leaves it
}  // namespace

void World::work_by_hand(const Fault& fault) {
  const int to = fault.target == "n2" ? 1 : 0;
  admin.command(to, "property maintenance-mode true");
  scheduler.after(in_force, [this, to, salt = fault.salt, healed = healed_] {
    if (healed == healed_ && rests(0) && rests(1)) move_by_hand(to, salt);
  });
  scheduler.after(in_force + fault.length, [this, to, healed = healed_] {
    if (healed == healed_) admin.command(to, "property maintenance-mode");
  });
}

/// Under maintenance by its own word, a member that stays, and no agent is at work. What he starts on a node that has
/// left nobody can know (O3).
bool World::rests(int index) {
  SimNode& one = node(index);
  if (one.duetd() == nullptr || one.paused() || one.stopping() || !one.exec()->idle()) return false;
  const NodeCore& core = one.duetd()->core();
  return core.state().joined().size() == 2 && cluster_options(core.committed().config).maintenance_mode;
}

void World::move_by_hand(int to, std::uint64_t salt) {
  std::vector<ObjectId> there;
  for (const Primitive& primitive : node(to).duetd()->core().committed().config.primitives) {
    if (node(1 - to).exec()->is_up(primitive.id)) there.push_back(primitive.id);
  }
  if (there.empty()) return;
  const ObjectId& chosen = there[Rng{plan.seed + salt, "by-hand"}.below(there.size())];
  node(1 - to).exec()->stop_behind_the_back(chosen);
  node(to).exec()->start_behind_the_back(chosen);
}

}  // namespace duet::sim
