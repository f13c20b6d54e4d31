// SPDX-License-Identifier: Apache-2.0
// See snapshot.hpp.
#include "daemon/webd/snapshot.hpp"

#include <map>
#include <utility>

#include "core/setup/corosync_conf.hpp"

namespace duet::web {

bool in_corosync(const ClusterView& view, NodeId node) {
  const auto state = view.state.nodes.find(node);
  return view.corosync_connected && state != view.state.nodes.end() && state->second.in_corosync;
}

Snapshot::Snapshot(const ClusterView& cluster, const std::vector<ClusterEvent>& history, std::string_view corosync_conf)
    : view{cluster},
      events{history},
      plan{plan_of(cluster)},
      model{status_model(cluster, plan)},
      incidents{cli::incidents_in(history, cluster)} {
  std::map<unsigned, Link> found;
  if (const auto conf = setup::read_conf(corosync_conf)) {
    quorum_device = setup::find_option(*conf, "quorum.device.model") != nullptr;
    for (const setup::CorosyncNode& node : setup::nodes_of(*conf)) {
      const bool own = NodeId{node.id} == view.self;
      for (const auto& [number, address] : node.addresses) {
        Link& link = found[number];
        link.number = number;
        (own ? link.own_address : link.peer_address) = address;
        if (!own) link.up = in_corosync(view, NodeId{node.id});
      }
    }
  }
  for (const LinkFault& fault : view.links_down) {
    found.try_emplace(fault.link, Link{fault.link, fault.from, fault.to, false}).first->second.up = false;
  }
  for (auto& [number, link] : found) links.push_back(std::move(link));
}

}  // namespace duet::web
