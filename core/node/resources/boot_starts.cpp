// SPDX-License-Identifier: Apache-2.0
// See boot_starts.hpp.
#include "core/node/resources/boot_starts.hpp"

#include <utility>

#include "core/model/maintenance.hpp"
#include "core/model/readiness.hpp"

namespace duet::node {

void BootStarts::poll() {
  // Until it has joined, a node may have missed a maintenance or the deletion of a resource.
  if (!is_outdated_ || !has_executor_ || state_.node(self()).membership != Membership::joined) return;
  is_outdated_ = false;
  const ClusterConfig& config = config_.effective();
  std::vector<ManagedUnit> units;
  for (const Primitive& primitive : config.primitives) {
    // An init script hands over to the unit of its name.
    if (!primitive.agent.may_be_unit() && primitive.agent.standard != "lsb") continue;
    if (is_left_alone(config, config_.options(), primitive.id, self())) continue;
    if (!configured_subject(config, primitive).may_start_at_boot()) units.push_back({primitive.id, primitive.agent});
  }
  if (std::exchange(sent_, units) != units) step_.execute(DisableAtBoot{std::move(units)});
}

void BootStarts::link_removed(const BootLinkRemoved& removed) {
  events_.record({.kind = EventKind::resource, .node = self(), .subject = removed.resource},
                 {EventAction::disable, EventResult::ok, removed.link});
}

void BootStarts::on_executor_connected(const ExecWelcome& welcome) {
  has_executor_ = welcome.examines_readiness;
  is_outdated_ = true;
  sent_.clear();
}

}  // namespace duet::node
