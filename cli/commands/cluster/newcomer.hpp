// SPDX-License-Identifier: Apache-2.0
// Prepares a freshly installed machine to join: stops the corosync ring and the services that its packages started.
#pragma once

#include <string>

#include "cli/shell/shell.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::cli {

/// Stops the packaged ring on the paired machine, and stops and disables the units of the managed resources. Its join
/// would otherwise find second copies, and restart the healthy ones. A machine that is refused is not changed.
[[nodiscard]] Outcome<void> prepare_newcomer(Shell& shell, const setup::CorosyncNode& node, const std::string& cluster);

}  // namespace duet::cli
