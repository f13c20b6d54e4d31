// SPDX-License-Identifier: Apache-2.0
// The promise of --safe --wait: the services that ran before the command serve after it.
#pragma once

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Waits until each resource that ran in `before`, and is still meant to, runs and has passed its check. Errors: 1 if
/// it will not, 124 after `limit`. Without both options it does nothing.
[[nodiscard]] Outcome<void> await_services(Shell& shell, const Invocation& call, const ClusterView& before,
                                           Duration limit);

/// Waits until each of `ids` that is meant to run has passed its check wherever it runs. The errors are the same.
[[nodiscard]] Outcome<void> await_checks(Shell& shell, const std::vector<ObjectId>& ids, Duration limit);

}  // namespace duet::cli
