// SPDX-License-Identifier: Apache-2.0
// The part of a node's network without which a resource cannot start.
#pragma once

#include <optional>
#include <string>

#include "core/model/config/config.hpp"

namespace duet {

struct NetworkNeed {
  std::string address;    ///< the resource's own, or its gateway; may be empty or a name
  std::string interface;  ///< without a label; empty: the one that leads to the address
};

/// Nothing for a resource that is no route and has no address.
[[nodiscard]] std::optional<NetworkNeed> network_need(const AgentRef& agent, const Attributes& parameters);

}  // namespace duet
