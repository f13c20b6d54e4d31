// SPDX-License-Identifier: Apache-2.0
// The part of `init` that looks after the services' files.
#pragma once

#include "cli/commands/cluster/init_plan.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Adds the steps by which the nodes compare the files that they have in common, and notes about the others. That is
/// for the service that `call` names; if it names no resource, for all.
void plan_files(Shell& shell, const Invocation& call, const ClusterView& view, InitPlan& plan);

}  // namespace duet::cli
