// SPDX-License-Identifier: Apache-2.0
// Refuses commands after which DLM, the lock manager of GFS2, would hang or have a healthy node fenced. Each check
// needs a running duetd, and --force skips it.
#pragma once

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::cli {

/// While DLM runs, refuses a configuration change that removes fencing, or the order between DLM or lvmlockd and a
/// resource that needs that daemon.
[[nodiscard]] Outcome<void> check_dlm_change(Shell& shell, const ClusterConfig& before, const ClusterConfig& after);

/// Refuses to stop corosync on nodes where the cluster would leave DLM running.
[[nodiscard]] Outcome<void> check_dlm_stops(Shell& shell, const ControlNodes& which);

/// Refuses a new cluster name in corosync.conf if DLM is configured, and new addresses for the first link if DLM runs.
[[nodiscard]] Outcome<void> check_dlm_follows(Shell& shell, const Invocation& call, const setup::ConfEntry& before,
                                              const setup::ConfEntry& after);

}  // namespace duet::cli
