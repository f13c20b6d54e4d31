// SPDX-License-Identifier: Apache-2.0
// What commands write into the configuration beside a file: the operating state and ready-files. A file undoes neither
// of them unseen.
#pragma once

#include <vector>

#include "cli/shell/shell.hpp"
#include "core/model/config/operating_state.hpp"

namespace duet::cli {

/// Copies into `file` the operating state and the ready-files that it does not mention, and returns them.
[[nodiscard]] std::vector<KeptState> keep_others_work(const ClusterConfig& now, ClusterConfig& file);

/// Says which operating state `asked` ends or begins, and which files it no longer compares.
void tell_of_others_work(Shell& shell, const ClusterConfig& now, const ClusterConfig& asked);

}  // namespace duet::cli
