// SPDX-License-Identifier: Apache-2.0
// A tmpfs of its own for a directory of records, so that nothing that fills /run keeps an operation from running.
#pragma once

#include <string>

#include "core/base/result.hpp"

namespace duet::execd {

/// Does nothing if `directory` is a mount point. Its files move along, in one step. Errors: busy (it has a
/// subdirectory, in which a supervisor may still write), storage.
[[nodiscard]] Result<void> give_own_space(const std::string& directory);
/// The same for the temporary files of agents, but only while there are none: others may have them open.
[[nodiscard]] Result<void> give_agents_own_space();

}  // namespace duet::execd
