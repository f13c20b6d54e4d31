// SPDX-License-Identifier: Apache-2.0
// Examines a change of the configuration before a running service is stopped for it.
#pragma once

#include "cli/change/change.hpp"

namespace duet::cli {

/// If the change endangers a service that it does not mean to stop, this applies the rule of raise_objections().
[[nodiscard]] Outcome<void> guard_edits(Shell& shell, const Invocation& call, const Change& change);

/// A preview that allows for the nodes on which a resource could not start. Absent if there is no such node.
[[nodiscard]] std::optional<std::string> examined_preview(Shell& shell, const Invocation& call, const ClusterView& view,
                                                          const Change& change);

}  // namespace duet::cli
