// SPDX-License-Identifier: Apache-2.0
// See reader_view.hpp.
#include "daemon/duetd/reader_view.hpp"

#include "core/agentapi/secrets.hpp"
#include "core/base/url_text.hpp"
#include "core/model/known_agents.hpp"

namespace duet {

ClusterView reader_view(ClusterView view) {
  for (Primitive& primitive : view.effective.primitives) {
    const bool is_marker = agent_kind(primitive.agent) == AgentKind::marker;  // the health needs its attribute's name
    const char* const kept = is_marker ? "name" : primitive.agent.address_parameter();
    std::erase_if(primitive.parameters,
                  [&](const auto& parameter) { return kept == nullptr || parameter.first != kept; });
  }
  // Devices keep their non-secret parameters, which say which nodes they can fence.
  const auto secret = [](const auto& attribute) { return is_secret(attribute.first); };
  for (FenceDevice& device : view.effective.devices) std::erase_if(device.parameters, secret);
  for (Node& node : view.effective.nodes) std::erase_if(node.attributes, secret);
  for (Alert& alert : view.effective.alerts) alert = {alert.id, alert.path};  // duet-alertd gets the rest from root
  for (auto& [id, device] : view.state.devices) {
    for (auto& [node, seen] : device.seen) seen.fingerprint = 0;
  }
  for (auto& [id, node] : view.state.nodes) {
    if (!node.fitness.readiness) continue;
    for (ServiceNote& fault : node.fitness.readiness->faults) fault.quote.clear();
    node.fitness.readiness->files.clear();  // a digest would confirm a guess of a key
  }
  view.committed.config = view.effective;                               // equal configurations are sent only once
  view.committed.command = hide_webhook_paths(view.committed.command);  // an older version may have made the commit
  view.committed.hash.clear();
  view.committed.previous_hash.clear();
  if (view.committed.unconfirmed) view.committed.unconfirmed->before = {};
  view.state.prepared.reset();
  for (AdminRequest& request : view.overrides) request.body = std::vector<ConfigEdit>{};
  return view;
}

}  // namespace duet
