// SPDX-License-Identifier: Apache-2.0
// Patterns for resources and nodes, in a CIB and in pcs's TYPE%VALUE words.
#pragma once

#include <optional>

#include "cli/words/failure.hpp"
#include "core/model/config/config.hpp"

namespace duet::cli {

/// Matches `text` against a POSIX extended expression, as Pacemaker does; nullopt if that is invalid or too complex.
[[nodiscard]] std::optional<bool> matches_pattern(const std::string& pattern, const std::string& text);
/// The matching resources among those that are in no group or clone. A leading '!' inverts the pattern.
[[nodiscard]] std::optional<std::vector<ObjectId>> resources_matching(const ClusterConfig& config,
                                                                      const std::string& pattern);

/// `word` is ID, resource%ID or regexp%PATTERN. Fails if no resource matches.
[[nodiscard]] Outcome<std::vector<ObjectId>> resources_named(const ClusterConfig& config, const std::string& word);
/// `word` is NAME, node%NAME, regexp%PATTERN or attrib%NAME=VALUE. Fails if no node matches.
[[nodiscard]] Outcome<std::vector<NodeId>> nodes_named(const ClusterConfig& config, const std::string& word);

}  // namespace duet::cli
