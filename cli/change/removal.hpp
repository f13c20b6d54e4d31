// SPDX-License-Identifier: Apache-2.0
// The one way of a change that deletes resources: check, ask, stop, commit. duetd deletes nothing that may run, because
// it could not be stopped any more.
#pragma once

#include <functional>

#include "cli/change/change.hpp"

namespace duet::cli {

/// Something is going on with one of these primitives, or it may be running: duetd refuses to delete it.
[[nodiscard]] bool may_run(const ClusterView& view, const std::vector<ObjectId>& primitives);

struct Removal {
  Change change;                       ///< of edits
  std::vector<ObjectId> going;         ///< the resources that must have stopped before it
  std::function<Outcome<void>()> ask;  ///< called after the checks, also in a dry run
};

/// As submit(). Each refusal that can be known comes before the first stop, and --dry-run ends there.
[[nodiscard]] Outcome<Exit> submit_removal(Shell& shell, const Invocation& call, Removal removal);

}  // namespace duet::cli
