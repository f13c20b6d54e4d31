// SPDX-License-Identifier: Apache-2.0
// A node's new name in all parts of the configuration. Pure.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "core/model/config.hpp"

namespace duet {

/// Rules, generated constraint ids and fence devices follow; all else refers to the node by its id. Every device
/// keeps its targets and their plugs. The parameters of resources stay, because a change would restart them.
[[nodiscard]] Result<ClusterConfig> with_node_name(ClusterConfig config, NodeId node, const std::string& name);

/// Why a rename cannot be part of a change with --confirm-within.
[[nodiscard]] Error rename_on_trial();

/// Whether the name stands in the text as a whole word.
[[nodiscard]] bool mentions_node(const std::string& text, std::string_view name);

}  // namespace duet
