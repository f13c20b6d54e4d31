// SPDX-License-Identifier: Apache-2.0
// Whether a boot starts a unit: because it is enabled, or through a generator or another unit.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "platform/units/inspection.hpp"

namespace duet::units {

/// As UnitInspector::describe().
using UnitLookup = std::function<std::optional<UnitDescription>(const std::string& unit)>;

/// Whether a boot gets to this unit. udev starts devices.
[[nodiscard]] bool starts_at_boot(const std::string& unit, const UnitLookup& lookup);
/// Whether the unit has the condition of systemd/duet-gate, and so starts only where Duet runs it.
[[nodiscard]] bool is_gated(const UnitDescription& unit);
/// The unit through which a boot starts this one; empty if there is none.
[[nodiscard]] std::string starter_at_boot(const UnitDescription& unit, const UnitLookup& lookup);
/// The file or unit that starts `unit` at boot; empty if `systemctl disable` would help; absent if no boot starts it.
[[nodiscard]] std::optional<std::string> boot_cause(const UnitDescription& unit, const UnitLookup& lookup);
[[nodiscard]] bool is_init_script(const UnitDescription& unit);

}  // namespace duet::units
