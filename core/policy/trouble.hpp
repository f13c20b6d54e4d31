// SPDX-License-Identifier: Apache-2.0
// What failures and switches demand before anything is placed: fencings, blocked resources, resources that may run
// nowhere, nodes that may take nothing (resources.md 5.3, 5.4, 8).
#pragma once

#include <string>
#include <string_view>

#include "core/policy/assessment.hpp"

namespace duet::policy {

/// The middle part of assess(): fills the NodeStatus, ResourceStatus::nowhere and blocked, and the fences.
void find_trouble(Assessment& facts);

/// For display: `start failed with 1 (error) on NODE: "the agent's reason"`; without a node if none is given.
[[nodiscard]] std::string describe(const FailureRecord& failure, std::string_view node = {});

/// A text of the plan for each audience. The policy quotes only the reasons of failures, through describe(), and those
/// of impairments.
[[nodiscard]] Sentence attributed(const std::string& text, const ClusterState& state);

/// By its failures there and by its configuration, whether or not the node can be fenced at the moment.
[[nodiscard]] bool calls_for_fencing(const Assessment& facts, std::size_t i, std::size_t node);

}  // namespace duet::policy
