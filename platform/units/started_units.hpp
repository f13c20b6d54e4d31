// SPDX-License-Identifier: Apache-2.0
// Which other units the start of a unit starts, and which of them outlast its stop.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "platform/units/boot_start.hpp"

namespace duet::units {

/// Whether a program of a service does no work of its own, as `true` and `systemctl`.
[[nodiscard]] bool only_delegates(const std::string& program);
/// Whether the unit is a target, or a service that only starts other units and has no command that could stop them.
[[nodiscard]] bool only_wraps(const std::string& name, const UnitDescription& unit);
/// The units that a wrapper starts, also through other wrappers, and that outlast its stop. Those that a boot starts
/// anyway are left out.
[[nodiscard]] std::vector<std::string> strays_of(const std::string& name, const UnitDescription& wrapper,
                                                 const UnitLookup& lookup);

using UnitTest = std::function<bool(const std::string& name, const UnitDescription& unit)>;
struct Reached {
  std::string unit = {};    ///< empty: there is none
  bool is_complete = true;  ///< false: systemd did not answer, or there are too many units
};
/// A loaded unit that passes the test, and that systemd would start with this one unless it is active already.
[[nodiscard]] Reached find_started_with(const std::string& name, const UnitLookup& lookup, const UnitTest& test);

}  // namespace duet::units
