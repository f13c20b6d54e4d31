// SPDX-License-Identifier: Apache-2.0
// See fitness.hpp.
#include "tests/sim/fitness.hpp"

#include "tests/sim/world.hpp"

namespace duet::sim {

Fitness fitness_of_executor(SimNode& node) {
  Fitness fitness{.sbd = node.world().sbd.report(node.index())};
  if (node.world().plan.option("stateless") != 0 || node.world().plan.option("stonith") == 0)
    fitness.addresses.hardware = {node.id().get()};
  for (const AgentFault& fault : node.agent_faults) {
    if (fault.kind == AgentFault::Kind::not_started && node.world().scheduler.now() < fault.until)
      fitness.add({Ability::execute, "no agent can be launched"});
  }
  return fitness;
}

Fitness fitness_of_disks(SimNode& node) {
  const Duration now = node.world().scheduler.now();
  Fitness fitness;
  if (now < node.disk_broken_until) fitness.add({Ability::store, "/var/lib/duet is read-only"});
  if (now < node.disk_full_until) fitness.add({Ability::store, "/var/lib/duet is full", false, Shortage::space});
  if (now < node.run_full_until) fitness.add({Ability::start, "/run is full", false, Shortage::space});
  return fitness;
}

}  // namespace duet::sim
