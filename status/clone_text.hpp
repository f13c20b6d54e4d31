// SPDX-License-Identifier: Apache-2.0
// The lines of a clone in the status.
#pragma once

#include <span>
#include <string>

#include "core/health/status_model.hpp"

namespace duet::cli {

/// Formats a clone in the layout of Pacemaker 2.1, or of Pacemaker 1.1 if `classic` is set.
[[nodiscard]] std::string clone_text(std::span<const GroupStatus> instances, bool color, bool classic);

}  // namespace duet::cli
