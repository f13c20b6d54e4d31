// SPDX-License-Identifier: Apache-2.0
// After a rollback, cleans up the failures that the undone commits caused. They would keep the service down.
#pragma once

#include <span>

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// `commits` begins with the restored commit, and continues with the undone ones. Failed stops, blocks and failures
/// that had a node fenced stay, because they need a person.
[[nodiscard]] Outcome<void> clear_undone_failures(Shell& shell, const Invocation& call, const ClusterView& before,
                                                  std::span<const HistoryItem> commits);

}  // namespace duet::cli
