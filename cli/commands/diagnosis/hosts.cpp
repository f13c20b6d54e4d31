// SPDX-License-Identifier: Apache-2.0
// See hosts.hpp.
#include "cli/commands/diagnosis/hosts.hpp"

#include "cli/change/checks/device_trial.hpp"
#include "core/codec/ipc_codec.hpp"

namespace duet::cli {

FenceAgents installed_fence_agents(Shell& shell, const ClusterConfig& config) {
  FenceAgents agents;
  for (const FenceDevice& device : config.devices) {
    if (auto agent = installed_fence_agent(shell, device)) agents[device.agent] = std::move(*agent);
  }
  return agents;
}

NodeEvents events_of_peer(Shell& shell, const ClusterView& view, NodeId node) {
  if (view.state.node(node).membership == Membership::absent)
    return {.node = node, .problem = "it is not in the cluster now"};
  const Bytes question = encode(IpcRequest{1, GetEvents{0}});
  const auto result =
      shell.setup(AskDuetdOn{view.effective.node_name(node), {std::string{question.begin(), question.end()}}});
  if (!result) return {.node = node, .problem = result.error().what};
  if (result->error) return {.node = node, .problem = result->error->what};
  const auto reply = decode_ipc_reply(as_bytes(result->answer));
  const auto* events = reply ? std::get_if<EventsReply>(&reply->body) : nullptr;
  if (events == nullptr) return {.node = node, .problem = "its answer could not be read"};
  return {node, events->items};
}

std::vector<ClusterEvent> events_of_both_nodes(Shell& shell, const ClusterView& view) {
  auto all = shell.events(0).value_or(std::vector<ClusterEvent>{});
  for (const NodeId node : view.state.joined()) {
    if (node != view.self) all.append_range(events_of_peer(shell, view, node).events);
  }
  return all;
}

doctor::NodeHosts ask_for_hosts(Shell& shell, const Invocation& call, const ClusterConfig& config) {
  doctor::NodeHosts hosts;
  for (const FenceDevice& device : config.devices) {
    if (!doctor::runs_on_host(device)) continue;
    if (const auto findings = ask_nodes(shell, call, device)) hosts.learn(config, device, *findings);
  }
  return hosts;
}

}  // namespace duet::cli
