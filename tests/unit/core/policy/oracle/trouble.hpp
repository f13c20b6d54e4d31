// SPDX-License-Identifier: Apache-2.0
// What failures and switches demand before anything is placed: fencings, blocked resources, resources that may run
// nowhere, nodes that may take nothing (cluster-semantics 5.3, 5.4, 8).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tests/unit/core/policy/oracle/picture.hpp"

namespace duet::oracle {

/// Fills NodeInfo::obstacle and fenced_soon, Resource::nowhere and blocked; returns the fencings to ask for.
[[nodiscard]] std::vector<FenceDemand> assess(Picture& picture);

/// For display: `start failed with 1 (error) on NODE: "the agent's reason"`; without a node if none is given.
[[nodiscard]] std::string describe(const FailureRecord& failure, std::string_view node = {});

/// By its failures there and by its configuration, whether or not the node can be fenced at the moment.
[[nodiscard]] bool calls_for_fencing(const Picture& picture, const Resource& resource, std::size_t node);

}  // namespace duet::oracle
