// SPDX-License-Identifier: Apache-2.0
// Reconnects a resource set after a member is deleted. A set is stored as constraints between neighbouring members.
#pragma once

#include <vector>

#include "core/message/admin.hpp"

namespace duet::cli {

/// The constraints that tie the neighbours of the members that `after` no longer has. Constraints belong to one set if
/// their ids differ only in a final "-NUMBER", and they have the same score or kind.
[[nodiscard]] std::vector<ConfigEdit> edits_closing_sets(const ClusterConfig& before, const ClusterConfig& after);

}  // namespace duet::cli
