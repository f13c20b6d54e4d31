// SPDX-License-Identifier: Apache-2.0
// Renames a node throughout the configuration. Pure.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "core/model/config/config.hpp"

namespace duet {

/// Renames the node, also in rules, generated constraint ids and fence devices; all else refers to it by id. Every
/// device keeps its targets and plugs. Resource parameters are kept, because a change would restart the resource.
[[nodiscard]] Result<ClusterConfig> with_node_name(ClusterConfig config, NodeId node, const std::string& name);

/// Why a rename cannot be part of a change with --confirm-within.
[[nodiscard]] Error rename_on_trial();

/// Whether the name stands in the text as a whole word.
[[nodiscard]] bool mentions_node(const std::string& text, std::string_view name);

}  // namespace duet
