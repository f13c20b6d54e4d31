// SPDX-License-Identifier: Apache-2.0
// A resource set is stored as constraints between neighbours, so deleting a member would cut it in two.
#pragma once

#include <vector>

#include "core/message/admin.hpp"

namespace duet::cli {

/// The constraints that tie the neighbours of the members that `after` no longer has. Constraints belong to one set if
/// their ids differ only in a final "-NUMBER", and they have the same score or kind.
[[nodiscard]] std::vector<ConfigEdit> edits_closing_sets(const ClusterConfig& before, const ClusterConfig& after);

}  // namespace duet::cli
