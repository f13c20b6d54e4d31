// SPDX-License-Identifier: Apache-2.0
// What this machine finds out about itself for `duet doctor`.
#pragma once

#include "core/message/examination.hpp"
#include "daemon/admind/common/machine.hpp"
#include "daemon/admind/facts/unit_facts.hpp"

namespace duet::admind {

/// Blocks for some seconds at most. What cannot be found out is left as if there were nothing.
[[nodiscard]] Examination examine(const ExamineMachine& wanted, Machine& machine);
/// The same with another source than this machine's systemd.
[[nodiscard]] Examination examine(const ExamineMachine& wanted, Machine& machine, const UnitLookup& lookup);

}  // namespace duet::admind
