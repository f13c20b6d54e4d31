// SPDX-License-Identifier: Apache-2.0
// The steps of every change that deletes resources: check, confirm, stop, commit. duetd deletes no resource that may
// be running, because it could no longer be stopped.
#pragma once

#include "cli/change/change.hpp"

namespace duet::cli {

/// Whether any of `primitives` may be running or has a pending operation. duetd refuses to delete such a resource.
[[nodiscard]] bool may_run(const ClusterView& view, const std::vector<ObjectId>& primitives);

enum class Staying { none, one_instance };

/// Refuses the edits of `stopping` if the resources of its goal would keep running, as unmanaged and blocked ones do.
[[nodiscard]] Outcome<void> check_that_they_stop(const ClusterView& now, const Change& stopping, Staying staying);

/// The edits that stop the second instance, which has to happen before a clone ends.
[[nodiscard]] std::vector<ConfigEdit> one_instance_of(const Clone& clone);

/// Like submit(), for edits before which the resources `going` must stop. All predictable refusals come before the
/// first resource is stopped, and --dry-run ends there.
[[nodiscard]] Outcome<Exit> submit_removal(Shell& shell, const Invocation& call, const Change& change,
                                           const std::vector<ObjectId>& going);

}  // namespace duet::cli
