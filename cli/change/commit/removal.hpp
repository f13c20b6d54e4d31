// SPDX-License-Identifier: Apache-2.0
// The steps of every change that deletes resources: check, confirm, stop, commit. duetd deletes no resource that may
// be running, because it could no longer be stopped.
#pragma once

#include <functional>

#include "cli/change/change.hpp"

namespace duet::cli {

/// Whether any of `primitives` may be running or has a pending operation. duetd refuses to delete such a resource.
[[nodiscard]] bool may_run(const ClusterView& view, const std::vector<ObjectId>& primitives);

enum class Staying { none, one_instance };

/// Refuses the edits of `stopping` if the resources of its goal would keep running, as unmanaged and blocked ones do.
[[nodiscard]] Outcome<void> check_that_they_stop(ClusterView view, const Change& stopping, Staying staying);

/// The edits that stop the second instance, which has to happen before a clone ends.
[[nodiscard]] std::vector<ConfigEdit> one_instance_of(const Clone& clone);

struct Removal {
  Change change;                       ///< its body must be a list of edits
  std::vector<ObjectId> going;         ///< the resources that must stop before the change is committed
  std::function<Outcome<void>()> ask;  ///< called after the checks, also in a dry run
};

/// Like submit(). All predictable refusals come before the first resource is stopped, and --dry-run ends there.
[[nodiscard]] Outcome<Exit> submit_removal(Shell& shell, const Invocation& call, Removal removal);

}  // namespace duet::cli
