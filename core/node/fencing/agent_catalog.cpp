// SPDX-License-Identifier: Apache-2.0
// See agent_catalog.hpp.
#include "core/node/fencing/agent_catalog.hpp"

#include "core/base/limits.hpp"

namespace duet::node {

namespace {

constexpr Duration metadata_retry = 30s;

}  // namespace

void AgentCatalog::poll() {
  for (const FenceDevice& device : config_.effective().devices) {
    if (asked_.contains(device.agent)) continue;
    const auto retry = retry_at_.find(device.agent);
    if (retry != retry_at_.end() && now() < retry->second) {
      step_.wake_at(retry->second);
      continue;
    }
    asked_.insert(device.agent);
    // No resource starts during the first request for a fence agent's metadata, so that request has a short timeout.
    // Later metadata requests have a longer timeout, because a fence agent starts slowly on an overloaded node.
    const Duration timeout = retry == retry_at_.end() ? Duration{limits::trial_call} : limits::fence_timeout_default;
    RunFenceAgent call{runs_.take(), device.agent, "metadata", {}, timeout};
    running_[call.run] = device.agent;
    step_.execute(std::move(call));
  }
}

bool AgentCatalog::awaits(const std::string& agent) const {
  return !fencer_.agents().contains(agent) && !retry_at_.contains(agent);
}

void AgentCatalog::on_fence_agent_ended(const RunEnded& ended) {
  const auto run = running_.extract(ended.run);
  if (!run) return;
  const std::string& agent = run.mapped();
  if (auto metadata = parse_fence_agent(ended.output)) {
    fencer_.know_agent(agent, std::move(*metadata));
    observers_.notify(&Observer::on_fence_agent_known);
  } else {
    asked_.erase(agent);
    retry_at_[agent] = now() + metadata_retry;
  }
}

}  // namespace duet::node
