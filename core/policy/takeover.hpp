// SPDX-License-Identifier: Apache-2.0
// What the policy makes of the takeover of a stateless service (S26). It reads only the state, in which
// StatelessTakeover has entered what it waives and what it has heard.
#pragma once

#include <optional>

#include "core/policy/picture.hpp"

namespace duet::policy {

/// Why the addresses of the resource's service keep it from starting; empty if they do not.
[[nodiscard]] std::optional<Why> address_obstacle(const ResourceState& resource);

/// The node whose copy has taken over, unless both have.
[[nodiscard]] std::optional<std::size_t> taker_of(const Resource& resource);

/// Whether the resource is an address that both nodes may have after a takeover. Clients reach either at random, so the
/// surplus copy is stopped before anything else.
[[nodiscard]] bool is_contested_address(const Resource& resource);

}  // namespace duet::policy
