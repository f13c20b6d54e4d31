// SPDX-License-Identifier: Apache-2.0
// Whether a pair may be put to a drill: only if it can be expected to survive one. Pure.
#pragma once

#include "cli/words/failure.hpp"
#include "core/message/ipc.hpp"

namespace duet::cli {

/// Exit 107 with the reason, unless the node of the view is another one than `target`, nothing is wrong, and that node
/// has proven that it can fence the target and could run all that runs.
[[nodiscard]] Outcome<void> check_pair(const ClusterView& view, NodeId target);

}  // namespace duet::cli
