// SPDX-License-Identifier: Apache-2.0
// See unit_gates.hpp.
#include "core/node/resources/unit_gates.hpp"

#include <utility>

#include "core/message/gated_units.hpp"
#include "core/model/options/maintenance.hpp"
#include "core/model/state/readiness.hpp"

namespace duet::node {

void UnitGates::poll() {
  // Until it has joined, a node may have missed a maintenance or the deletion of a resource.
  if (!is_outdated_ || !has_executor_ || state_.node(self()).membership != Membership::joined) return;
  is_outdated_ = false;
  const ClusterConfig& config = config_.effective();
  GateUnits order;
  for (const Primitive& primitive : config.primitives) {
    if (gated_units(primitive.agent, primitive.parameters).empty()) continue;
    ReadinessSubject subject = configured_subject(config, primitive);
    if (subject.may_start_at_boot()) continue;
    auto& list = is_left_alone(config, config_.options(), primitive.id, self()) ? order.left_alone : order.units;
    list.push_back({primitive.id, primitive.agent, std::move(subject.parameters)});
  }
  if (std::exchange(sent_, order) != order) step_.execute(std::move(order));
}

void UnitGates::link_removed(const BootLinkRemoved& removed) {
  events_.record({.kind = EventKind::resource, .node = self(), .subject = removed.resource},
                 {EventAction::disable, EventResult::ok, removed.link});
}

void UnitGates::on_executor_connected(const ExecWelcome& /*welcome*/) {
  has_executor_ = true;
  is_outdated_ = true;
  sent_.reset();
}

}  // namespace duet::node
