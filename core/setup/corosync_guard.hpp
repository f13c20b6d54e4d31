// SPDX-License-Identifier: Apache-2.0
// Whether a corosync.conf that another machine sent may be installed as root's. corosync runs as root and does what the
// file says: without this, a hostile peer could have it write to any path or run a command (security.md P0). Pure.
#pragma once

#include <string_view>

#include "core/setup/corosync_tree.hpp"

namespace duet::setup {

/// One or two nodes, each with name, id and the same links; logs below /var/log, key and state where corosync has them,
/// no commands. Error: invalid_config with the line.
[[nodiscard]] Result<void> check_installable(const ConfEntry& conf);

}  // namespace duet::setup
