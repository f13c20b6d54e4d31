// SPDX-License-Identifier: Apache-2.0
// The parts of a unit: those that are stopped together with it, such as the services of a target or the instances
// behind postgresql.service. The unit's own stop job ends before theirs, and says nothing about them.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "platform/units/unit_manager.hpp"

namespace duet::execd {

struct UnitPart {
  std::string name;
  units::UnitState state;
};
using UnitParts = std::vector<UnitPart>;

/// Those of `parts`, and of their parts in turn, that are not down. `done` may be called from within this call.
void find_live_parts(units::UnitManager& units, std::vector<std::string> parts,
                     std::function<void(const Result<UnitParts>&)> done);

/// Those that are not stopping yet and that no other one has to stop before.
[[nodiscard]] std::vector<std::string> parts_to_stop(const UnitParts& live);

}  // namespace duet::execd
