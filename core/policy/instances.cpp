// SPDX-License-Identifier: Apache-2.0
// See instances.hpp.
#include "core/policy/instances.hpp"

#include "core/base/mutant.hpp"
#include "core/model/state/move.hpp"

namespace duet::policy {

namespace {

/// Any other operation of the instance keeps the view busy (S9) and changes nothing, like a probe.
void translate_pending(ResourceOnNode& place, Action as_start, Action as_stop) {
  if (!place.pending) return;
  Action& action = place.pending->action;
  action = action == as_start ? Action::start : action == as_stop ? Action::stop : Action::probe;
}

void confine(ResourceState& view, std::optional<NodeId> home) {
  if (!home) return;
  view.preferred.reset();
  view.last_node.reset();
  for (auto& [node, place] : view.on) {
    if (node != home) {
      place = ResourceOnNode{};
      place.activity = Activity::stopped;
      place.probed = true;
    } else if (place.may_run) {
      view.last_node = home;
    }
  }
}

ResourceOnNode role_of_instance(const ResourceOnNode& instance) {
  ResourceOnNode role;
  role.activity = instance.activity == Activity::unknown    ? Activity::unknown
                  : instance.promotion == Promotion::none   ? Activity::stopped
                  : instance.promotion == Promotion::failed ? Activity::failed
                                                            : Activity::running;
  role.probed = instance.probed;
  role.pending = instance.pending;
  translate_pending(role, Action::promote, Action::demote);
  const bool unseen = (!instance.probed || instance.activity == Activity::unknown) && !mutant::active("RM1");
  if (instance.may_be_promoted || unseen) role.may_run = instance.may_run;
  role.failures = instance.failures;
  role.quick_failures = instance.quick_failures;
  return role;
}

}  // namespace

ResourceState instance_view(const ResourceState& actual, std::optional<NodeId> home, bool promotable) {
  ResourceState view = actual;
  if (promotable) view.preferred.reset();
  for (auto& [node, place] : view.on) translate_pending(place, Action::start, Action::stop);
  confine(view, home);
  return view;
}

ResourceState promoted_view(const ResourceState& actual, std::optional<NodeId> home) {
  ResourceState view;
  if (!holds_moved_role(actual, actual.preferred.value_or(NodeId{}))) view.preferred = actual.preferred;
  if (!view.preferred) view.preferred = actual.successor;
  view.last_node = actual.last_promoted;
  for (const auto& [node, place] : actual.on) view.on.emplace(node, role_of_instance(place));
  confine(view, home);
  return view;
}

}  // namespace duet::policy
