// SPDX-License-Identifier: Apache-2.0
// What commands write into the configuration beside a file: the operating state, the values that remain when it has
// ended (such as maintenance-mode=false), and ready-files. A file undoes none of these unseen.
#pragma once

#include <vector>

#include "cli/shell/shell.hpp"
#include "core/model/operating_state.hpp"

namespace duet::cli {

/// Each item of the operating state that `config` has.
[[nodiscard]] std::vector<KeptState> operating_state_of(const ClusterConfig& config);

/// Without the values that mean normal operation and override nothing. In a file, they would end a later state.
[[nodiscard]] ClusterConfig without_leftovers(ClusterConfig config);

/// Copies the leftovers of `now` into `asked`, so that an export without them is no change. None of them overrides a
/// state that the file, `written`, sets itself.
void keep_leftovers(const ClusterConfig& now, const ClusterConfig& written, ClusterConfig& asked);

/// Copies into `file` the operating state and the ready-files that it does not mention, and returns them.
[[nodiscard]] std::vector<KeptState> keep_others_work(const ClusterConfig& now, ClusterConfig& file);

/// Says which operating state `asked` ends or begins, and which files it no longer compares.
void tell_of_others_work(Shell& shell, const ClusterConfig& now, const ClusterConfig& asked);

}  // namespace duet::cli
