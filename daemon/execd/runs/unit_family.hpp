// SPDX-License-Identifier: Apache-2.0
// The family of a unit: the unit itself, and all units that must be down before it may start on the other node. The
// unit's own state and its stop job say nothing about the others.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "platform/units/unit_manager.hpp"

namespace duet::execd {

enum class Relation : std::uint8_t {
  self,
  dependent,  ///< systemd stops it together with another member
  triggered,  ///< another member starts it, and systemd would leave it running
  trigger,    ///< it would start another member again, and belongs to the family for no other reason
};

struct FamilyMember {
  std::string name;
  Relation relation = Relation::self;
  units::UnitState state = {};
  bool has_remains = false;  ///< the unit is down, but systemd could not kill all of its processes

  [[nodiscard]] bool is_gone() const { return state.is_down() && !has_remains; }
};
using UnitFamily = std::vector<FamilyMember>;

/// A device has no stop, and the cluster's daemons end only after the resources.
[[nodiscard]] bool can_stop_with_resource(const std::string& name);

/// Reads the present state of the family of `unit`, which is the first member if it exists. The members of `earlier`
/// stay members even if the unit that led to them has gone. `done` is called from the loop.
void read_family(units::UnitManager& units, const std::string& unit, const UnitFamily& earlier,
                 std::function<void(const Result<UnitFamily>&)> done);

/// Why the member is not gone, as a clause for the message of a timeout. Empty if the unit itself is merely slow.
[[nodiscard]] std::string why_not_gone(const FamilyMember& member);

}  // namespace duet::execd
