// SPDX-License-Identifier: Apache-2.0
// Messages that their receiver cannot read, by way of the real codec: damaged on the way (F12), or of a duetd with
// another major version (F54).
#pragma once

#include <cstdint>

#include "core/node/services/events.hpp"

namespace duet::sim {

/// One bit is another, or the end is missing; `chance` says which.
[[nodiscard]] MessageRefused damaged(const StreamMessage& message, std::uint64_t chance);
/// The same bytes with the next major version, and a checksum that is right. A duetd that reads them all the same (M29)
/// ends the run.
[[nodiscard]] MessageRefused of_other_version(const StreamMessage& message);

}  // namespace duet::sim
