// SPDX-License-Identifier: Apache-2.0
// Refuses resources for corosync's addresses and for the cluster's daemons: stopping one would have a node fenced.
#pragma once

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::cli {

/// Refuses a change that makes a resource of an address of corosync, or of a daemon of the cluster.
[[nodiscard]] Outcome<void> check_foundations(Shell& shell, const Invocation& call, const ClusterConfig& before,
                                              const ClusterConfig& after);

/// Refuses a corosync.conf change that gives a link the address of a resource. The check needs a running duetd.
[[nodiscard]] Outcome<void> check_link_addresses(Shell& shell, const Invocation& call, const setup::ConfEntry& before,
                                                 const setup::ConfEntry& after);

/// The floating address of an address resource, in its usual spelling; empty for any other resource.
[[nodiscard]] std::string managed_address(const Primitive& primitive);

}  // namespace duet::cli
