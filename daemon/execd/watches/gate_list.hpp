// SPDX-License-Identifier: Apache-2.0
// The list of gated units, /etc/duet/gate. systemd/duet-gate turns it into conditions, also at boot, when no daemon of
// Duet runs yet. A line has a unit, its resource, and the marks of which one must exist for the unit to start.
#pragma once

#include <map>
#include <string>

#include "core/base/result.hpp"
#include "core/model/ids.hpp"
#include "platform/units/boot_start.hpp"

namespace duet::execd {

/// The resource of each unit.
using UnitOwners = std::map<std::string, ObjectId>;

/// Lists these units and their parts. A start that is held back still pulls in other units, so without its parts a
/// wrapper such as postgresql.service would not be held. Empty if there is no unit.
[[nodiscard]] std::string gate_list(const UnitOwners& owners, const units::UnitLookup& lookup);

/// An empty list removes the file. Returns whether the file has changed. Blocks as long as the disk does.
[[nodiscard]] Result<bool> store_gate_list(const std::string& etc_directory, const std::string& list);

}  // namespace duet::execd
