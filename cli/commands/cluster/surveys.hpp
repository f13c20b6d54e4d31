// SPDX-License-Identifier: Apache-2.0
// What the nodes have in the places of their covered files, for init, rollout and the replacement of a node.
#pragma once

#include <map>
#include <string>

#include "cli/shell/shell.hpp"
#include "core/model/config/covered_files.hpp"

namespace duet::cli {

/// A node compares 64 files, so one resource must not take them all.
inline constexpr std::size_t ready_files_max = 24;

struct NodeSurvey : FileSurvey {
  std::map<std::string, CoveredFile> by_path = {};

  /// Null if the node has no such file.
  [[nodiscard]] const CoveredFile* find(const std::string& path) const;
};

[[nodiscard]] Outcome<NodeSurvey> survey_of(Shell& shell, const std::string& node);

}  // namespace duet::cli
