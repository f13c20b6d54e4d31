// SPDX-License-Identifier: Apache-2.0
// Mounts a dedicated tmpfs on a directory of records, so that a full /run cannot keep an operation from running.
#pragma once

#include <string>

#include "core/base/result.hpp"

namespace duet::execd {

/// Mounts a tmpfs on `directory`, unless it is a mount point. Its files move to the tmpfs atomically. Errors: busy (it
/// has a subdirectory, in which a supervisor may still write), storage.
[[nodiscard]] Result<void> give_own_space(const std::string& directory);
/// Mounts a tmpfs for the agents' temporary files, but only while there are none: other processes may have them open.
[[nodiscard]] Result<void> give_agents_own_space();

}  // namespace duet::execd
