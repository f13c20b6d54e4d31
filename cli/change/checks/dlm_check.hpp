// SPDX-License-Identifier: Apache-2.0
// Objects to commands after which DLM, the lock manager of GFS2, would hang or have a healthy node fenced. Each check
// needs a running duetd.
#pragma once

#include "cli/change/guard/guard.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::cli {

/// While DLM runs, objects to a configuration change that removes fencing, or the order between DLM or lvmlockd and a
/// resource that needs that daemon.
[[nodiscard]] Objections check_dlm_change(Shell& shell, const ClusterConfig& before, const ClusterConfig& after);

/// Objects to a stop of corosync on nodes where the cluster would leave DLM running.
[[nodiscard]] Objections check_dlm_stops(Shell& shell, const ControlNodes& which);

/// Objects to a new cluster name if DLM is configured, and to new addresses for the first link if DLM runs.
[[nodiscard]] Objections check_dlm_follows(Shell& shell, const Invocation& call, const setup::ConfEntry& before,
                                           const setup::ConfEntry& after);

}  // namespace duet::cli
