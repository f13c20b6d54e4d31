// SPDX-License-Identifier: Apache-2.0
// `duet rollout`: a file is replaced on both nodes or on neither. Its installation on the last node is the decision,
// and the first node follows that, also after an interruption.
#pragma once

#include "daemon/admind/commands.hpp"

namespace duet::admind {

[[nodiscard]] SetupResult roll_out(Nodes& nodes, Progress& progress, const RollOutFile& wanted);
/// Ends a roll-out that is unfinished on this node. `marker` is the content of unfinished_rollout_file.
[[nodiscard]] Result<void> finish_rollout(Nodes& nodes, const std::string& marker);

}  // namespace duet::admind
