// SPDX-License-Identifier: Apache-2.0
// Finding what was named: nodes, resources, devices, commits; with "did you mean" if it is not there.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/words/failure.hpp"
#include "core/message/ipc.hpp"

namespace duet::cli {

[[nodiscard]] Outcome<NodeId> find_node(const ClusterConfig& config, std::string_view name);
/// All nodes, the named ones, or this node if none is named.
[[nodiscard]] Outcome<std::vector<NodeId>> find_nodes(const ClusterView& view, const std::vector<std::string>& names,
                                                      bool all);

enum class Wanted : std::uint8_t { resource, primitive, group, device, resource_or_device };
/// Exit 105 with the nearest id of this kind if there is no such object.
[[nodiscard]] Outcome<void> need(const ClusterConfig& config, std::string_view id, Wanted wanted);

/// Nodes where any of the primitives is running, failed, or on its way.
[[nodiscard]] std::vector<NodeId> active_nodes(const ClusterView& view, const std::vector<ObjectId>& primitives);
/// A whole number from 0 and nothing else.
[[nodiscard]] std::optional<std::uint64_t> whole_number(std::string_view text);

inline constexpr std::uint32_t all_commits = 100;  ///< what one answer of duetd holds
/// 64 unless it is a number, 105 if there is no such commit.
[[nodiscard]] Outcome<const HistoryItem*> find_commit(const HistoryReply& history, const std::string& text);

/// 64 with the allowed form, unless it is an id.
[[nodiscard]] Outcome<void> check_id(std::string_view id, std::string_view what);

/// The same for a constraint, whose id may hold those of its resources.
[[nodiscard]] Outcome<void> check_constraint_id(std::string_view id);

/// The id by which `resource clear` knows a ban.
[[nodiscard]] ObjectId ban_id(const ObjectId& resource, const std::string& node);

}  // namespace duet::cli
