// SPDX-License-Identifier: Apache-2.0
// What a view knows of the hosts that run the nodes, and the words for one that does not answer.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "core/base/concat.hpp"
#include "core/base/text.hpp"
#include "core/message/ipc.hpp"
#include "core/model/reports/finding_codes.hpp"

namespace duet {

/// Null unless the host that last ran the node has stopped answering.
[[nodiscard]] inline const NodeHost* silent_host_of(const ClusterView& view, NodeId node) {
  const auto found = std::ranges::find_if(view.hosts, [&](const auto& one) { return one.node == node && one.silent; });
  return found == view.hosts.end() ? nullptr : &*found;
}

/// Null unless the device fails because a host does not answer.
[[nodiscard]] inline const NodeHost* silent_host_behind(const ClusterView& view, const ObjectId& device) {
  const auto found =
      std::ranges::find_if(view.hosts, [&](const auto& one) { return one.device == device && one.silent; });
  return found == view.hosts.end() ? nullptr : &*found;
}

/// Null if no device has named it.
[[nodiscard]] inline const NodeHost* host_of(const ClusterView& view, NodeId node) {
  if (const NodeHost* silent = silent_host_of(view, node)) return silent;
  const auto found = std::ranges::find(view.hosts, node, &NodeHost::node);
  return found == view.hosts.end() ? nullptr : &*found;
}

[[nodiscard]] inline std::string silent_host_text(const std::string& address, const std::string& nodes) {
  return concat("the host ", address, " of ", nodes, " does not answer");
}

/// The other node still gets answers from that host, so the fault is on one node, as with a wrong key.
[[nodiscard]] inline bool answers_other_node(const ClusterView& view, const NodeHost& host) {
  const auto is_answer = [&](const NodeHost& other) {
    const auto device = view.state.devices.find(other.device);
    if (other.silent || other.address != host.address || device == view.state.devices.end()) return false;
    const auto seen = device->second.seen.find(host.node);
    return seen != device->second.seen.end() && seen->second.healthy;
  };
  return view.state.joined().size() == 2 && std::ranges::any_of(view.hosts, is_answer);
}

/// One warning for each address.
[[nodiscard]] inline std::vector<Finding> silent_host_findings(const ClusterView& view) {
  std::vector<Finding> findings;
  for (const NodeHost& host : view.hosts) {
    if (!host.silent || std::ranges::contains(findings, host.address, &Finding::subject)) continue;
    if (answers_other_node(view, host)) continue;
    std::vector<std::string> names;
    for (const Node& node : view.effective.nodes) {
      const NodeHost* its = host_of(view, node.id);
      if (node.id == host.node || (its != nullptr && its->address == host.address)) names.push_back(node.name);
    }
    findings.push_back({Code::fence_host_silent, Severity::warning, host.address, "",
                        silent_host_text(host.address, join(names, " and ")),
                        "check that host's power, network and fence daemon; then: duet stonith test"});
  }
  return findings;
}

}  // namespace duet
