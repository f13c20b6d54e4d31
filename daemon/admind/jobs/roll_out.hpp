// SPDX-License-Identifier: Apache-2.0
// `duet rollout`: a file is replaced on both nodes or on neither. Its installation on the last node is the decision,
// and the first node follows that, also after an interruption. While one node is away, the other decides alone, and
// owes it the content (catch_up.hpp).
#pragma once

#include "daemon/admind/commands.hpp"

namespace duet::admind {

struct Rollout {
  Nodes& nodes;
  std::string first;
  std::string last;  ///< empty: it is away
  std::string change = {};
  std::vector<ListedContent> files = {};
  std::vector<std::string> digests = {};  ///< of the new contents

  /// An error names the node.
  [[nodiscard]] Result<FileState> step(const std::string& node, FileStep what,
                                       const std::vector<ObjectId>& guarded = {}) const;
  /// Returns whether the last node has the new file. After `drop`, no installation can follow there.
  [[nodiscard]] Result<bool> settle() const;
};

/// For the title of a job: "site.crt and site.key"
[[nodiscard]] std::string base_names(const std::vector<ListedContent>& files);

[[nodiscard]] SetupResult roll_out(Nodes& nodes, Progress& progress, const RollOutFile& wanted);
/// Ends a roll-out that is unfinished on this node. `marker` is the content of unfinished_rollout_file.
[[nodiscard]] Result<void> finish_rollout(Nodes& nodes, const std::string& marker);

}  // namespace duet::admind
