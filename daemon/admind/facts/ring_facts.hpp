// SPDX-License-Identifier: Apache-2.0
// What the running corosync of this machine has loaded.
#pragma once

#include <optional>

#include "core/message/examination.hpp"
#include "daemon/admind/common/machine.hpp"

namespace duet::admind {

/// Absent if corosync does not run, refuses the connection or hangs.
[[nodiscard]] std::optional<RingFact> describe_ring(Machine& machine);

}  // namespace duet::admind
