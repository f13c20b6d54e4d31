// SPDX-License-Identifier: Apache-2.0
// See known_config.hpp.
#include "cli/commands/configuration/known_config.hpp"

#include <fmt/core.h>

namespace duet::cli {

Outcome<const ClusterView*> view_with_known_config(Shell& shell) {
  auto found = shell.view();
  if (!found || shell.is_file()) return found;
  const ClusterView& view = **found;
  const auto self = view.state.nodes.find(view.self);
  if (self != view.state.nodes.end() && self->second.membership == Membership::joined) return found;
  const bool never_changed = view.committed.position.index <= 1 && view.effective == view.committed.config;
  if (never_changed && view.effective.primitives.empty() && view.effective.devices.empty()) {
    return failure({.code = Exit::not_running,
                    .what = fmt::format("the configuration is not available on {}", view.node_name),
                    .why = "this node has stored no configuration and has not joined the cluster yet",
                    .fix = "run the command on the other node, or see what this one waits for: duet status"});
  }
  shell.warn(
      fmt::format("{} is not in the cluster now: this is its stored commit {}, the other node may have a newer one",
                  view.node_name, view.committed.position.index));
  return found;
}

}  // namespace duet::cli
