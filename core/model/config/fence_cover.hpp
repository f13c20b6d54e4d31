// SPDX-License-Identifier: Apache-2.0
// Which fence device can power off which node, as far as the configuration tells (agents.md 4.2).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/model/config/config.hpp"
#include "core/model/options/options.hpp"
#include "core/model/state/state.hpp"

namespace duet {

/// One entry of pcmk_host_map: "node:plug;node2:plug2,plug3".
struct HostMapEntry {
  std::string node;
  std::vector<std::string> plugs;  ///< never empty
  friend bool operator==(const HostMapEntry&, const HostMapEntry&) = default;
};

/// Entries are separated by ';', also by blanks or tabs between entries that each have a colon. Errc::invalid_argument
/// with the right form if an entry has no node or no plug.
[[nodiscard]] Result<std::vector<HostMapEntry>> parse_host_map(std::string_view text);

/// Names in pcmk_host_list, separated by blanks, commas or semicolons.
[[nodiscard]] std::vector<std::string> parse_host_list(std::string_view text);

/// The value of a device's parameter; `fallback` if it is absent or empty.
[[nodiscard]] std::string_view device_parameter(const FenceDevice& device, std::string_view name,
                                                std::string_view fallback = {});

/// False if target-role=Stopped.
[[nodiscard]] bool device_enabled(const FenceDevice& device);

/// Its map or its list names the node.
[[nodiscard]] bool device_names(const FenceDevice& device, const Node& node);

/// It is enabled and has notice=yes: duetd listens to its host.
[[nodiscard]] bool sends_notices(const FenceDevice& device);

/// Its agent (fence_heuristics_ping) fences nothing: it only decides whether the rest of its level is used.
[[nodiscard]] bool is_heuristic(const FenceDevice& device);

/// It has a host map or a host list.
[[nodiscard]] bool has_host_names(const FenceDevice& device);

/// The plug that is configured for the agent itself (plug, port, or what pcmk_host_argument names); empty if none is.
[[nodiscard]] std::string_view fixed_plug(const FenceDevice& device);

/// The plugs by which the device knows the node: from the host map, else the fixed plug, else the node's name.
[[nodiscard]] std::vector<std::string> device_plugs(const FenceDevice& device, const Node& node);

/// Enabled, and its map or list names the node. Any other node is covered only if the agent would get that node's own
/// name, and if there is neither a map nor a list, or pcmk_host_check is dynamic-list.
[[nodiscard]] bool device_covers(const FenceDevice& device, const Node& node);

/// A plug through which the device would fence both this node and another. It can belong to only one of them, so the
/// device is used for neither.
[[nodiscard]] std::optional<std::string> shared_plug(const ClusterConfig& config, const FenceDevice& device,
                                                     const Node& node);

/// Only its agent can tell which machines the device switches: neither map nor list names a node, or pcmk_host_check is
/// dynamic-list or status.
[[nodiscard]] bool asks_for_targets(const FenceDevice& device);

/// It was asked for its machines, and the node's plug was never among them: it must not be used, for some hosts call
/// "off" what they do not know. Once is enough, for some lists leave out what is off.
[[nodiscard]] bool lists_without(const FenceDevice& device, const Node& node, const ClusterState& state);

/// The node has fencing levels, and the device is in none whose devices all cover the node.
[[nodiscard]] bool levels_leave_out(const ClusterConfig& config, const FenceDevice& device, const Node& node);

/// What to do about a node that is not covered.
[[nodiscard]] std::string cover_fix(const ClusterConfig& config, NodeId node);

/// Some device covers the node, and its fencing levels, if it has any, use that device.
[[nodiscard]] bool node_covered(const ClusterConfig& config, const Node& node);
/// The same, of devices that have it in their list, if they were asked.
[[nodiscard]] bool node_covered(const ClusterConfig& config, const Node& node, const ClusterState& state);

/// The nodes that no device covers, ascending.
[[nodiscard]] std::vector<NodeId> uncovered_nodes(const ClusterConfig& config);

/// The nodes that devices cover by the configuration, but whose plug none of those has in its list, ascending.
[[nodiscard]] std::vector<NodeId> unlisted_nodes(const ClusterConfig& config, const ClusterState& state);

/// The nodes that are covered, but by no device that was ever verified, ascending.
[[nodiscard]] std::vector<NodeId> unverified_nodes(const ClusterConfig& config, const ClusterState& state);

/// S18: fencing is enabled and some node has no device that covers it and was verified at least once, so nothing may
/// start.
[[nodiscard]] bool fencing_missing(const ClusterConfig& config, const ClusterState& state);

/// What `verify` says about fencing: the three lines that administrators know if there is no device at all, one line
/// for each node that is not covered, not listed, or whose devices were never verified, a warning if fencing is off.
/// Not part of validate(): a configuration without devices may be committed, it only starts nothing.
[[nodiscard]] std::vector<Finding> fencing_findings(const ClusterConfig& config, const ClusterState& state);

}  // namespace duet
