// SPDX-License-Identifier: Apache-2.0
// Patterns for resources and nodes, in a CIB and in pcs's TYPE%VALUE words.
#pragma once

#include <optional>

#include "cli/words/failure.hpp"
#include "core/model/config.hpp"

namespace duet::cli {

/// By the POSIX extended expression, as in Pacemaker; empty if that is invalid.
[[nodiscard]] std::optional<bool> matches_pattern(const std::string& pattern, const std::string& text);
/// Of those that are in no group or clone. A leading '!' inverts the pattern.
[[nodiscard]] std::optional<std::vector<ObjectId>> resources_matching(const ClusterConfig& config,
                                                                      const std::string& pattern);

/// ID, resource%ID or regexp%PATTERN. Error: it names none.
[[nodiscard]] Outcome<std::vector<ObjectId>> resources_named(const ClusterConfig& config, const std::string& word);
/// NAME, node%NAME, regexp%PATTERN or attrib%NAME=VALUE. Error: it names none.
[[nodiscard]] Outcome<std::vector<NodeId>> nodes_named(const ClusterConfig& config, const std::string& word);

}  // namespace duet::cli
