// SPDX-License-Identifier: Apache-2.0
// The meta attribute with which the clients of a floating address notice a takeover at once.
#pragma once

#include <algorithm>

#include "core/model/config.hpp"
#include "core/model/option_tables.hpp"

namespace duet {

inline constexpr const char* tickle_name = "tickle-clients";
inline constexpr AttributeInfo tickle_option{
    tickle_name, ValueKind::boolean, "false",
    "true: the node that takes this floating address over resets the TCP connections that clients had with the other "
    "node, so that they do not hang"};

[[nodiscard]] inline bool has_tickle_settings(const ClusterConfig& config) {
  return std::ranges::any_of(config.primitives, [](const Primitive& one) { return one.meta.contains(tickle_name); });
}

}  // namespace duet
