// SPDX-License-Identifier: Apache-2.0
// What the health says of the services' files: a node that is behind with a roll-out, and certificates that expire.
#pragma once

#include <vector>

#include "core/message/ipc.hpp"

namespace duet {

/// The subject is a resource that reads the file, and the node is the one that is behind.
[[nodiscard]] std::vector<Finding> lagging_files(const ClusterView& view);
/// Whether a node in the cluster has yet to try a file that was rolled out without it.
[[nodiscard]] bool is_catching_up(const ClusterView& view);
[[nodiscard]] std::vector<Finding> expiring_certificates(const ClusterView& view);

}  // namespace duet
