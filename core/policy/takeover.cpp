// SPDX-License-Identifier: Apache-2.0
// See takeover.hpp.
#include "core/policy/takeover.hpp"

#include <algorithm>

namespace duet::policy {

std::optional<Why> address_obstacle(const ResourceState& resource) {
  Hearing hearing = Hearing::none;
  for (const auto& [node, on] : resource.on) hearing = std::max(hearing, on.hearing);
  switch (hearing) {
    case Hearing::asking:
      return Why{Reason::address_in_use, "it starts without fencing once nobody answers for its address"};
    case Hearing::unsent:
      return Why{Reason::address_in_use, "this node cannot ask the network for its address, and tries again"};
    case Hearing::answered:
      return Why{Reason::address_in_use, "another machine still answers for an address of its service"};
    case Hearing::none:
    case Hearing::silent:
      break;
  }
  return std::nullopt;
}

std::optional<std::size_t> taker_of(const Resource& resource) {
  if (std::ranges::count(resource.on, true, &ResourceOnNode::took_over) != 1) return std::nullopt;
  return static_cast<std::size_t>(std::ranges::find(resource.on, true, &ResourceOnNode::took_over) -
                                  resource.on.begin());
}

bool is_contested_address(const Resource& resource) {
  return resource.state->is_taken_over() && resource.primitive->agent.address_parameter() != nullptr;
}

}  // namespace duet::policy
