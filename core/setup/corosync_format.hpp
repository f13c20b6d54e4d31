// SPDX-License-Identifier: Apache-2.0
// Recognizes a corosync.conf that has valid syntax, but that corosync 3 cannot run.
#pragma once

#include "core/setup/corosync_tree.hpp"

namespace duet::setup {

/// Error invalid_config: the file has no option, or is written for corosync 1.
[[nodiscard]] Result<void> check_conf_format(const ConfEntry& conf);

}  // namespace duet::setup
