// SPDX-License-Identifier: Apache-2.0
// What duet-execd and duetd's watch of the disks find on a simulated node.
#pragma once

#include "core/model/state/fitness.hpp"

namespace duet::sim {

class SimNode;

[[nodiscard]] Fitness fitness_of_executor(SimNode& node);
[[nodiscard]] Fitness fitness_of_disks(SimNode& node);

}  // namespace duet::sim
