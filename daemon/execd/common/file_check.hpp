// SPDX-License-Identifier: Apache-2.0
// Which contents may become a file of this machine. Pure.
#pragma once

#include "core/base/result.hpp"
#include "core/message/machine.hpp"

namespace duet::execd {

/// What the program that reads the file needs to work with it, and nothing by which its sender could do more. Errors,
/// with no byte of a key in them: malformed, limit (no corosync.conf), invalid_config.
[[nodiscard]] Result<void> check_content(const NodeFile& file);

}  // namespace duet::execd
