// SPDX-License-Identifier: Apache-2.0
// Troubles, then places, then steps.
#include "tests/unit/core/policy/oracle/plan.hpp"

#include <algorithm>

#include "tests/unit/core/policy/oracle/placement.hpp"
#include "tests/unit/core/policy/oracle/steps.hpp"
#include "tests/unit/core/policy/oracle/trouble.hpp"
#include "tests/unit/core/policy/oracle/verdict.hpp"

namespace duet::oracle {

namespace {

/// A crash loop bans a resource from a node only if it then runs elsewhere: restarts with a delay are better than none.
std::vector<Placed> place_with_crash_loops(Picture& picture) {
  for (;;) {
    std::vector<Placed> placed = place_all(picture);
    bool again = false;
    for (std::size_t i = 0; i < placed.size(); ++i) {
      for (std::size_t n = 0; n < picture.nodes.size() && !placed[i].node; ++n) {
        if (!should_leave_crash_loop(picture, picture.resources[i], n)) continue;
        picture.resources[i].leaves_crash_loop = false;
        again = true;
      }
    }
    if (!again) return placed;
  }
}

}  // namespace

Plan make_plan(const PolicyInput& input) {
  Picture picture{input};
  Plan plan;
  plan.fences = assess(picture);
  std::vector<Placed> placed = place_with_crash_loops(picture);
  plan.operations = plan_operations(picture, placed);
  for (std::size_t i = 0; i < placed.size(); ++i) {
    const Resource& resource = picture.resources[i];
    PlacementDecision& decision = plan.placement[resource.id()];
    if (placed[i].node) decision.node = picture.nodes[*placed[i].node].id;
    decision.why = std::move(placed[i].why);
    for (std::size_t n = 0; n < picture.nodes.size(); ++n) {
      decision.verdicts.emplace(picture.nodes[n].id, std::move(placed[i].verdicts[n]));
    }
    if (resource.blocked) plan.blocked.emplace(resource.id(), *resource.blocked);
  }
  return plan;
}

std::vector<FenceDemand> fence_demands(const PolicyInput& input) {
  const auto has_failed = [](const auto& place) { return place.second.stop_failed || !place.second.failures.empty(); };
  const auto anywhere = [&](const auto& resource) { return std::ranges::any_of(resource.second.on, has_failed); };
  if (std::ranges::none_of(input.state.resources, anywhere)) return {};
  Picture picture{input};
  return assess(picture);
}

std::vector<ObjectId> causes_of_fencing(const PolicyInput& input, NodeId node) {
  const Picture picture{input};
  const auto n = picture.node_index(node);
  std::vector<ObjectId> causes;
  for (const Resource& resource : picture.resources) {
    if (n && calls_for_fencing(picture, resource, *n)) causes.push_back(resource.id());
  }
  return causes;
}

}  // namespace duet::oracle
