// SPDX-License-Identifier: Apache-2.0
// The variables, arguments and account that systemd would give to a unit's program.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/model/config/config.hpp"
#include "platform/process/child.hpp"
#include "platform/units/inspection.hpp"

namespace duet::execd {

/// Reads the unit's environment files.
[[nodiscard]] Attributes variables_of(const units::UnitDescription& unit);
/// $NAME is split into words, and ${NAME} is not. Pure.
[[nodiscard]] std::vector<std::string> expanded_arguments(const units::UnitDescription& unit, Attributes variables);
/// Absent if the user or a group is not known on this machine.
[[nodiscard]] std::optional<Account> account_of(const units::UnitDescription& unit);

}  // namespace duet::execd
