// SPDX-License-Identifier: Apache-2.0
// The state that would be lost between stopping one cluster manager and starting the other. It is kept in the CIB, so
// that an interrupted command can be repeated on either node.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cli/commands/pacemaker/pacemaker.hpp"

namespace duet::cli {

inline constexpr const char* handover_property = "duet-takeover-state";

struct Handover {
  std::vector<std::string> nodes_at_boot = {};  ///< the nodes on which a cluster manager is enabled
  std::vector<AgentValue> values = {};
  std::optional<std::uint64_t> admin_epoch = {};  ///< the CIB's value before a hand-back raised it
};

/// The cluster property that records `handover`.
[[nodiscard]] AgentValue handover_record(const Handover& handover);
[[nodiscard]] std::optional<Handover> recorded_handover(const XmlElement& cib);
/// Stores `handover` in this node's CIB file while Pacemaker is stopped. This CIB then wins against the other node's,
/// unless the other CIB records a later `commit` of Duet.
[[nodiscard]] Outcome<void> store_handover(Pacemaker& pacemaker, const XmlElement& cib, Handover handover,
                                           std::uint64_t commit);

/// The attributes that agents have written, without Pacemaker's own.
[[nodiscard]] std::vector<AgentValue> agent_values(const ClusterView& view);
/// A CIB does not tell who has written a permanent node attribute, so those of the stock agents are known by name.
[[nodiscard]] bool is_agents_node_attribute(std::string_view name);

}  // namespace duet::cli
