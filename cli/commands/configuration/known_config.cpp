// SPDX-License-Identifier: Apache-2.0
// See known_config.hpp.
#include "cli/commands/configuration/known_config.hpp"

#include "cli/shell/forming.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

namespace {

bool has_itself_joined(const ClusterView& view) {
  return view.state.node(view.self).membership == Membership::joined;
}

bool lacks_configuration(const ClusterView& view) {
  const bool never_changed = view.committed.position.index <= 1 && view.effective == view.committed.config;
  return !has_itself_joined(view) && never_changed && view.effective.primitives.empty() &&
         view.effective.devices.empty();
}

}  // namespace

Outcome<const ClusterView*> view_with_known_config(Shell& shell) {
  auto found = shell.view();
  if (!found || shell.is_file()) return found;
  // Scripts copy the CIB of a new cluster in the line after its start.
  if (lacks_configuration(**found)) {
    await_forming(shell, **found);
    found = shell.refresh(Duration{0});
  }
  if (!found || has_itself_joined(**found)) return found;
  const ClusterView& view = **found;
  if (lacks_configuration(view)) {
    return failure({.code = Exit::not_running,
                    .what = formatted("the configuration is not available on {}", view.node_name),
                    .why = "this node has stored no configuration and has not joined the cluster yet",
                    .fix = "run the command on the other node, or see what this one waits for: duet status"});
  }
  shell.warn(
      formatted("{} is not in the cluster now: this is its stored commit {}, the other node may have a newer one",
                view.node_name, view.committed.position.index));
  return found;
}

}  // namespace duet::cli
