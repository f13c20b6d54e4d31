// SPDX-License-Identifier: Apache-2.0
// See takeover.hpp.
#include "core/policy/takeover.hpp"

#include <algorithm>
#include <tuple>

#include "core/base/format.hpp"
#include "core/base/mutant.hpp"

namespace duet::policy {

namespace {

Hearing hearing_of(const ResourceState& resource) {
  Hearing hearing = Hearing::none;
  for (const auto& [node, on] : resource.on) hearing = std::max(hearing, on.hearing);
  return hearing;
}

}  // namespace

std::optional<Why> address_obstacle(const ResourceState& resource) {
  switch (hearing_of(resource)) {
    case Hearing::given_up:
      return Why{Reason::address_in_use, "this node cannot have all addresses of its service, and gives it up"};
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

bool is_waived(const ResourceState& resource) {
  return std::ranges::any_of(resource.on, [](const auto& place) { return place.second.waived; });
}

std::optional<Why> reason_to_give_up(const ResourceState& resource) {
  return hearing_of(resource) == Hearing::given_up ? address_obstacle(resource) : std::nullopt;
}

/// Clients have most probably been using the copy whose node had a network, and its proxy knows its servers as up.
std::optional<Keeper> keeper_of(const Picture& picture, const Resource& resource) {
  if (!resource.state->is_taken_over() || picture.nodes.size() != 2) return std::nullopt;
  const auto rank = [&](std::size_t n) {
    const ResourceOnNode& on = *resource.on[n];
    const bool has_copy = on.took_over || (on.activity == Activity::running && !on.needs_stop);
    const SplitRecord split = mutant::active("ST3") ? SplitRecord{} : picture.nodes[n].state->split;
    return std::tuple{has_copy, !split.started_alone, split.heard_others, on.took_over};
  };
  if (rank(0) == rank(1)) return std::nullopt;
  const std::size_t best = rank(0) > rank(1) ? 0 : 1;
  const NodeInfo& node = picture.nodes[best];
  const NodeInfo& other = picture.nodes[1 - best];
  const auto keeps = [&](std::string text) { return Keeper{best, {Reason::taken_over, std::move(text)}}; };
  if (resource.on[best]->took_over)
    return keeps(formatted("{} has taken it over without fencing, and keeps it", node.name));
  if (other.state->split.started_alone && !node.state->split.started_alone)
    return keeps(formatted("{} keeps it, because {} has started its copy alone", node.name, other.name));
  return keeps(formatted("{} keeps it, because {} has heard no other machine during the split", node.name, other.name));
}

bool is_contested_address(const Resource& resource) {
  return resource.state->is_taken_over() && resource.primitive->agent.address_parameter() != nullptr;
}

}  // namespace duet::policy
