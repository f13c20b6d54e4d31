// SPDX-License-Identifier: Apache-2.0
// See peer_hardware.hpp.
#include "core/node/services/peer_hardware.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/fencing/device_use.hpp"

namespace duet::node {

namespace {

/// After fabric fencing the machine still runs. After an administrator's word, and without fencing, nothing has been
/// verified, so an answer from the machine is the last sign of a mistake.
bool shows_addresses_gone(const Evidence& evidence, const ClusterConfig& config, const ClusterState& state,
                          const FenceAgents& agents) {
  if (evidence.kind != EvidenceKind::fenced)
    return evidence.kind == EvidenceKind::clean_leave || evidence.kind == EvidenceKind::new_boot;
  const auto ends_machine = [&](const FenceDevice& device) {
    return !is_fabric(device, find_agent(agents, device.agent));
  };
  return std::ranges::all_of(config.devices, ends_machine) ||
         std::ranges::any_of(state.fencing, [&](const FenceEvent& event) {
           const FenceDevice* device = config.device(event.device);
           return event.boot == evidence.boot && event.outcome == FenceOutcome::succeeded && device != nullptr &&
                  ends_machine(*device);
         });
}

}  // namespace

void PeerHardware::remember(const std::vector<std::uint64_t>& reported) {
  for (const std::uint64_t address : reported) {
    if (std::ranges::contains(known_, address)) continue;
    if (known_.size() == AddressReport::remembered_max) known_.erase(known_.begin());
    known_.push_back(address);
  }
}

bool PeerHardware::is_only_peer(const std::vector<std::uint64_t>& machines) const {
  return !machines.empty() &&
         std::ranges::all_of(machines, [this](std::uint64_t one) { return std::ranges::contains(known_, one); });
}

std::string PeerHardware::harmless_for(const ObjectId& resource, NodeId peer, const ClusterConfig& config,
                                       const ClusterState& state, const FenceAgents& agents) const {
  const NodeState& node = state.node(peer);
  const ResourceOnNode* there = state.find(resource, peer);
  if ((there != nullptr && there->may_run) || node.fitness.lacks(Ability::keep_stopped)) return {};
  if (node.evidence && !shows_addresses_gone(*node.evidence, config, state, agents)) return {};
  std::string text;
  for (const auto address : known_) text += formatted("{}{:012x}", text.empty() ? "" : " ", address);
  return text;
}

}  // namespace duet::node
