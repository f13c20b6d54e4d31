// SPDX-License-Identifier: Apache-2.0
// Which hosts run the nodes, and which fence devices die with a host: for `doctor` and `simulate`.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/doctor/report.hpp"
#include "core/fencing/agent.hpp"
#include "core/message/ipc.hpp"

namespace duet::doctor {

/// Whether the device's agent talks to the hypervisor that runs the machine, rather than to a manager elsewhere.
[[nodiscard]] bool runs_on_host(const FenceDevice& device);

/// The hosts that have answered for each node's machine. A host with several networks can have several addresses.
class NodeHosts {
 public:
  /// Records the host addresses that a test of the device has found.
  void learn(const ClusterConfig& config, const FenceDevice& device, const std::vector<TrialFinding>& findings);
  /// Empty if no host has answered for the node.
  [[nodiscard]] std::set<std::string> of(NodeId node) const;
  /// The address of the host that runs both nodes.
  [[nodiscard]] std::optional<std::string> common() const;
  /// Whether the hosts of both nodes are known and differ.
  [[nodiscard]] bool are_separate() const { return addresses_.size() > 1 && !common(); }

 private:
  std::map<NodeId, std::set<std::string>> addresses_;
};

/// The events of both nodes. They take time to fetch, so they are asked for only where they matter.
using EventSource = std::function<std::vector<ClusterEvent>()>;

/// The devices of a node that have no power when its host, or the physical node itself, has none.
struct HostDevices {
  std::set<ObjectId> all;
  std::set<ObjectId> controllers;  ///< the management controllers in `all`, which may have their own power supply
};
[[nodiscard]] HostDevices devices_of_host(const ClusterConfig& config, const FenceAgents& agents, const Node& node);

/// The devices of a node whose last check on the other node has failed.
[[nodiscard]] std::set<ObjectId> failing_devices(const ClusterConfig& config, const ClusterView& view,
                                                 const Node& node);

/// "server1 and server4 both run on the host 10.0.0.1, so ..."
[[nodiscard]] std::string common_host_text(const ClusterConfig& config, const std::string& address);

/// Reports which host runs each node, what happens when a host dies, and whether the fencing delay is long enough for
/// the devices.
void check_hosts(const ClusterView& view, const FenceAgents& agents, const NodeHosts& hosts, const EventSource& events,
                 Report& report);

}  // namespace duet::doctor
