// SPDX-License-Identifier: Apache-2.0
// Turns the NAME arguments of `rollout` into the names that the nodes know, and finds the resources that read the
// files.
#pragma once

#include <string>
#include <vector>

#include "cli/commands/cluster/surveys.hpp"

namespace duet::cli {

struct RolloutTarget {
  std::string name;
  std::string path;  ///< on this node; empty if that is not known
  std::vector<ObjectId> readers;
};

/// `word` is a path, a name of readiness.conf or of a place, or the base name of one covered file. Without a survey,
/// only a name in a resource's ready-files is found.
[[nodiscard]] Outcome<RolloutTarget> find_target(const Outcome<NodeSurvey>& own, const ClusterConfig& config,
                                                 const std::string& word);

/// Only the name travels, and each node finds the path in its own places. Refuses a target whose name leads to another
/// path on `node`, unless `word` names a line that readiness.conf has on both nodes.
[[nodiscard]] Outcome<void> check_same_file(const NodeSurvey& own, const NodeSurvey& theirs, const std::string& node,
                                            const RolloutTarget& target, const std::string& word);

}  // namespace duet::cli
