// SPDX-License-Identifier: Apache-2.0
// The second half of --wait: the services that should be up after a command do serve.
#pragma once

#include "cli/change/guard/guard.hpp"
#include "cli/forecast/outlook.hpp"

namespace duet::cli {

/// Waits until each resource of Outlook::to_serve runs and has passed its check, unless it is meant to stop by now.
/// Errors: 1 if it will not, 124 after `limit`.
[[nodiscard]] Outcome<void> await_services(Shell& shell, const Invocation& call, const ClusterView& before,
                                           const Outlook& outlook, Duration limit);

/// Waits until each of `ids` that is meant to run has passed its check wherever it runs. The errors are the same.
[[nodiscard]] Outcome<void> await_checks(Shell& shell, const std::vector<ObjectId>& ids, Duration limit);

}  // namespace duet::cli
