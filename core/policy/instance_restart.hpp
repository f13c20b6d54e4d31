// SPDX-License-Identifier: Apache-2.0
// Which instances of a clone restart in place while the other node is lost and not fenced (S1c).
#pragma once

#include "core/policy/picture.hpp"

namespace duet::policy {

/// `instance` must have a home, and `lost` is the other node.
[[nodiscard]] bool restarts_beside_lost_node(const Picture& picture, const Resource& instance, std::size_t lost);

}  // namespace duet::policy
