// SPDX-License-Identifier: Apache-2.0
// A node is its entry in corosync.conf, whatever its host name is. Each call reads the present state; none asks DNS.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/setup/corosync_conf.hpp"

namespace duet {

/// The name that hostname(1) prints.
[[nodiscard]] std::string host_name();

/// The node list of this machine's corosync.conf; empty if the machine is in no cluster.
[[nodiscard]] std::vector<setup::CorosyncNode> listed_nodes();

/// The position of this machine in `nodes`.
[[nodiscard]] std::optional<std::size_t> own_entry(const std::vector<setup::CorosyncNode>& nodes);

/// The name of this machine's entry; the host name if there is no entry, or one with only a numeric address.
[[nodiscard]] std::string local_node_name();

}  // namespace duet
