// SPDX-License-Identifier: Apache-2.0
// See common_host.hpp.
#include "core/node/members/common_host.hpp"

#include "core/base/mutant.hpp"
#include "core/model/config/fence_cover.hpp"

namespace duet::node {

/// The step that fences `node`, if it is the only one and its host sends notices. With a second device, a node whose
/// request the host has refused could still fence its peer.
std::optional<DeviceStep> CommonHostCheck::sole_host_step(NodeId node) const {
  const Node* config = config_.effective().node(node);
  if (config == nullptr) return std::nullopt;
  auto levels = device_levels(config_.effective(), *config, {}, state_, fencer_.agents());
  if (levels.empty() || levels.front().steps.size() != 1) return std::nullopt;
  if (levels.size() > 1 && !mutant::active("PM18")) return std::nullopt;
  DeviceStep& step = levels.front().steps.front();
  return sends_notices(*config_.effective().device(step.device)) ? std::optional{std::move(step)} : std::nullopt;
}

/// Queries this node's own power state; the fencer queries the peer's. The host adds a notice to each answer "on".
/// Only notices from the current wait count, because a machine may have been migrated since the previous one.
void CommonHostCheck::poll(NodeId target) {
  PowerStates& states = fencer_.power_states();
  if (proof_ && proof_->is_complete()) fencer_.rely_on_host(proof_->peer_is_cut_off());
  if (!fencer_.could_rely_on_host()) {
    for (const std::uint64_t run : states.drop(PowerStates::Reason::own_host)) step_.execute(CancelRun{run});
    proof_.reset();
    return;
  }
  if (proof_) return;
  const auto own = sole_host_step(self());
  const auto theirs = own ? sole_host_step(target) : std::nullopt;
  if (!theirs) return;
  proof_.emplace(own->plug, theirs->plug);
  step_.execute(states.ask(PowerStates::Reason::own_host, *own, step_.identity().name, runs_.take()));
}

}  // namespace duet::node
