// SPDX-License-Identifier: Apache-2.0
// The one way of a change that deletes resources: check, ask, stop, commit. duetd deletes nothing that may run, because
// it could not be stopped any more.
#pragma once

#include <functional>

#include "cli/change/change.hpp"

namespace duet::cli {

/// Whether any of `primitives` may be running or has a pending operation. duetd refuses to delete such a resource.
[[nodiscard]] bool may_run(const ClusterView& view, const std::vector<ObjectId>& primitives);

struct Removal {
  Change change;                       ///< its body must be a list of edits
  std::vector<ObjectId> going;         ///< the resources that must stop before the change is committed
  std::function<Outcome<void>()> ask;  ///< called after the checks, also in a dry run
};

/// Like submit(). All predictable refusals come before the first resource is stopped, and --dry-run ends there.
[[nodiscard]] Outcome<Exit> submit_removal(Shell& shell, const Invocation& call, Removal removal);

}  // namespace duet::cli
