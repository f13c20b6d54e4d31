// SPDX-License-Identifier: Apache-2.0
// See slow_stops.hpp.
#include "core/health/slow_stops.hpp"

#include <algorithm>

#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/policy/failure.hpp"
#include "core/policy/hang_recovery.hpp"
#include "core/policy/plan.hpp"

namespace duet {

namespace {

constexpr std::int64_t slow_stop_ms = 3000;  ///< an ordinary stop ends sooner, and must not threaten a fencing

/// Asks the policy about a state in which the stops have timed out, so that its conditions are not repeated here.
std::vector<FenceDemand> fencings_after_timeout(const ClusterView& view, const std::vector<StopProgress>& stops) {
  if (!view.unsafe.empty() || view.state.fork) return {};  // a node that may start nothing begins no fencing
  ClusterState state = view.state;
  OpOutcome outcome;
  outcome.status = OpStatus::timed_out;
  outcome.exit_code = 1;
  for (const StopProgress& stop : stops) {
    const Primitive* primitive = view.effective.primitive(stop.resource);
    if (primitive == nullptr) continue;
    ResourceState& resource = state.resources[stop.resource];
    resource.on[stop.node].pending.reset();
    outcome.of_hang = is_in_hang_recovery(view.effective, state, stop.resource, stop.node);
    apply_effect(resource, stop.node, Action::stop, Duration{0}, outcome,
                 classify(view.effective, *primitive, Action::stop, Duration{0}, outcome));
  }
  return fence_demands({view.effective, state, view.quorate, {}});
}

}  // namespace

std::vector<SlowStop> slow_stops(const ClusterView& view, std::string_view only) {
  std::vector<StopProgress> stops = view.stops;
  std::erase_if(stops, [&](const StopProgress& stop) {
    return stop.elapsed_ms < slow_stop_ms || (!only.empty() && stop.resource != only) ||
           view.state.node(stop.node).membership == Membership::absent;
  });
  if (stops.empty()) return {};
  const std::vector<FenceDemand> demands = fencings_after_timeout(view, stops);
  std::vector<SlowStop> slow;
  for (const StopProgress& stop : stops) {
    const bool fences = std::ranges::any_of(demands, [&](const FenceDemand& demand) {
      return demand.target == stop.node && demand.resource == stop.resource;
    });
    const std::string node = view.effective.node_name(stop.node);
    const std::int64_t left_ms = stop.timeout_ms - stop.elapsed_ms;
    const std::string when = left_ms > 0 ? "times out in " + age_text(left_ms + 999) : "is about to time out";
    slow.push_back(
        {stop.resource, node, formatted("{}, then {}", when, fences ? node + " is fenced" : "it counts as failed")});
  }
  return slow;
}

}  // namespace duet
