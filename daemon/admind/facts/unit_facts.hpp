// SPDX-License-Identifier: Apache-2.0
// Derives the facts that doctor checks from systemd's description of a unit and of related units.
#pragma once

#include <optional>
#include <string>

#include "core/message/examination.hpp"
#include "platform/units/boot_start.hpp"

namespace duet::admind {

using units::UnitLookup;

/// Empty if systemd does not answer.
[[nodiscard]] std::optional<UnitFact> unit_fact(const std::string& name, const UnitLookup& lookup);

}  // namespace duet::admind
