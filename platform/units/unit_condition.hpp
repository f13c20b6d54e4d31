// SPDX-License-Identifier: Apache-2.0
// The conditions of a unit, and the one among them that is Duet's gate.
#pragma once

#include <string>
#include <vector>

namespace duet::units {

struct UnitCondition {
  std::string name;  ///< such as ConditionPathExists or AssertFileNotEmpty
  std::string value;
  bool is_negated = false;
};

/// The pattern of the condition from systemd/duet-gate; empty if the unit has no gate.
[[nodiscard]] inline std::string gate_pattern(const std::vector<UnitCondition>& conditions) {
  for (const UnitCondition& one : conditions) {
    if (one.value.starts_with("/run/duet/{gate-open,")) return one.value;
  }
  return {};
}

}  // namespace duet::units
