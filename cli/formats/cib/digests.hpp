// SPDX-License-Identifier: Apache-2.0
// Whether a resource's parameters have changed since an operation, by the digests in Pacemaker's record of it.
#pragma once

#include <cstdint>

#include "cli/formats/cib/xml_tree.hpp"

namespace duet::cli {

enum class ParameterChange : std::uint8_t { none, reloadable, needs_restart };

/// `record` is an <lrm_rsc_op> of a start, or of another operation that is not recurring.
[[nodiscard]] ParameterChange change_since(const XmlElement& record, const Primitive& primitive);

/// Pacemaker reloads by the agent's metadata alone, and Duet needs the operation. Adds it to each resource that the
/// status section records as reloadable.
void add_recorded_reloads(const XmlElement& status, ClusterConfig& config);

}  // namespace duet::cli
