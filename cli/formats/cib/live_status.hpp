// SPDX-License-Identifier: Apache-2.0
// The shared state as the status section of a CIB.
#pragma once

#include "cli/formats/cib/xml_writer.hpp"
#include "core/message/ipc.hpp"

namespace duet::cli {

/// Duet keeps no history of operations, so each resource has one record that stands for its state on the node.
void write_live_status(const ClusterView& view, XmlWriter& out);

/// The configuration plus the cluster name and the agents' permanent attributes, which Pacemaker stores there.
[[nodiscard]] ClusterConfig with_agents_values(const ClusterView& view);

}  // namespace duet::cli
