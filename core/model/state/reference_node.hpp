// SPDX-License-Identifier: Apache-2.0
// Which node serves a resource's clients. Its files are the reference when those of the two nodes differ.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/state/state.hpp"

namespace duet {

/// The primitives of the clones without roles that the resource needs on its node. An optional colocation is no need.
[[nodiscard]] std::vector<ObjectId> followed_clones(const ClusterConfig& config, const ObjectId& id);

/// The only node that may run the resource; if both do, the only one that has a resource which prefers that clone.
[[nodiscard]] std::optional<NodeId> reference_node(const ClusterConfig& config, const ClusterState& state,
                                                   const ObjectId& id);

/// The readiness fault by which a node says that its file differs from that on `other`.
[[nodiscard]] std::string file_difference_text(std::string_view file, std::string_view other);
/// The file of such a fault; empty for any other fault.
[[nodiscard]] std::string differing_file_of(const ServiceNote& fault);

struct JudgedFault {
  std::string node;  ///< that needs the repair; empty if nothing shows which one does
  std::string text;
};
/// A fault is that of the node that reports it. A difference of files is that of the node that is not the reference.
[[nodiscard]] JudgedFault judge_fault(const ClusterConfig& config, const ClusterState& state, NodeId reporter,
                                      const ServiceNote& fault);

}  // namespace duet
