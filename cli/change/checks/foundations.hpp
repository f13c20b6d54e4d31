// SPDX-License-Identifier: Apache-2.0
// Finds resources for corosync's addresses and for the cluster's daemons: stopping one would have a node fenced.
#pragma once

#include "cli/change/guard/guard.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::cli {

/// Objects to a change that makes a resource of an address of corosync, or of a daemon of the cluster.
[[nodiscard]] Objections check_foundations(Shell& shell, const ClusterConfig& before, const ClusterConfig& after);

/// Objects to a corosync.conf change that gives a link the address of a resource. The check needs a running duetd.
[[nodiscard]] Objections check_link_addresses(Shell& shell, const Invocation& call, const setup::ConfEntry& before,
                                              const setup::ConfEntry& after);

/// Empty if it is not set.
[[nodiscard]] std::string parameter_of(const Primitive& primitive, const std::string& name);

/// The floating address of an address resource, in its usual spelling; empty for any other resource.
[[nodiscard]] std::string managed_address(const Primitive& primitive);

}  // namespace duet::cli
