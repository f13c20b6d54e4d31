// SPDX-License-Identifier: Apache-2.0
// What the policy makes of the takeover of a stateless service (S26). It reads only the state, in which
// StatelessTakeover has entered what it waives and what it has heard.
#pragma once

#include <optional>

#include "core/policy/picture.hpp"

namespace duet::policy {

/// Why the addresses of the resource's service keep it from starting; empty if they do not.
[[nodiscard]] std::optional<Why> address_obstacle(const ResourceState& resource);

/// Whether the resource may start although the absent node may run it.
[[nodiscard]] bool is_waived(const ResourceState& resource);

/// Why this node stops what it has of the resource's service; empty if it does not.
[[nodiscard]] std::optional<Why> reason_to_give_up(const ResourceState& resource);

struct Keeper {
  std::size_t node = 0;
  Why why;
};
/// The node whose copy stays after a takeover. Empty if there was none, or if nothing speaks for either copy.
[[nodiscard]] std::optional<Keeper> keeper_of(const Picture& picture, const Resource& resource);

/// Whether the resource is an address that both nodes may have after a takeover. Clients reach either at random, so the
/// surplus copy is stopped before anything else.
[[nodiscard]] bool is_contested_address(const Resource& resource);

}  // namespace duet::policy
