// SPDX-License-Identifier: Apache-2.0
// One duet-virtd lets only one of two nodes fence the other. A node that waits for its turn looks for proof that this
// holds now, and then waits only long enough for the preferred survivor's request to arrive first (ADR 0024).
#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/model/fence_cover.hpp"
#include "core/node/impl.hpp"

namespace duet {

/// The only way to fence this node, if that is through a host that sends notices. With another one, the node that the
/// host has refused could still strike.
std::optional<DeviceStep> NodeCore::Impl::sole_host_step(NodeId node) const {
  const Node* config = effective_.node(node);
  if (config == nullptr) return std::nullopt;
  auto levels = device_levels(effective_, *config, {}, state_, fencer_.agents());
  if (levels.empty() || levels.front().steps.size() != 1) return std::nullopt;
  if (levels.size() > 1 && !mutant::active("PM18")) return std::nullopt;
  DeviceStep& step = levels.front().steps.front();
  return sends_notices(*effective_.device(step.device)) ? std::optional{std::move(step)} : std::nullopt;
}

/// The fencer asks about the peer, and this about the own machine. The host adds a notice to each answer "on". Only
/// those count that arrive during this wait, because a machine may have been migrated since the last one.
void NodeCore::Impl::maintain_host_proof(NodeId target) {
  if (host_proof_ && host_proof_->is_complete()) fencer_.rely_on_host();
  if (!fencer_.could_rely_on_host()) {
    if (host_proof_) execute(CancelRun{host_proof_->run()});
    host_proof_.reset();
    return;
  }
  if (host_proof_) return;
  const auto own = sole_host_step(identity_.id);
  const auto theirs = own ? sole_host_step(target) : std::nullopt;
  if (!theirs) return;
  host_proof_.emplace(own->plug, theirs->plug, fence_run_++);
  execute(agent_call(*own, identity_.name, own->status_action, limits::fence_status_timeout, host_proof_->run()));
}

}  // namespace duet
