// SPDX-License-Identifier: Apache-2.0
// See software_probes.hpp.
#include "core/node/resources/software_probes.hpp"

#include <algorithm>

#include "core/model/options/maintenance.hpp"
#include "core/node/resources/operations.hpp"
#include "core/policy/failure.hpp"
#include "core/policy/missing_software.hpp"
#include "core/policy/monitors.hpp"

namespace duet::node {

namespace {

constexpr Duration software_interval = 15s;

/// The agent or unit itself was missing, which every probe would have noticed too.
bool lacked_agent(const FailureRecord& failure) {
  return failure.last.status == OpStatus::not_installed;
}

}  // namespace

bool SoftwareProbes::is_awaited(const Primitive& primitive) const {
  const ResourceOnNode* on = state_.find(primitive.id, self());
  return on != nullptr && awaits_software(config_.effective(), primitive, *on) &&
         !is_left_alone(config_.effective(), config_.options(), primitive.id, self());
}

void SoftwareProbes::add_to(std::vector<WantedMonitor>& monitors) {
  std::set<ObjectId> missed;
  for (const Primitive& primitive : config_.effective().primitives) {
    if (!is_awaited(primitive)) continue;
    const ResourceOnNode& here = *state_.find(primitive.id, self());
    const bool has_just_looked = here.unavailable.has_value();
    if (has_just_looked || missed_.contains(primitive.id) || std::ranges::any_of(here.failures, lacked_agent))
      missed.insert(primitive.id);
    RunAgent job = job_for(config_.effective(), primitive, step_.identity(), Action::probe, Duration{0});
    job.interval = software_interval;
    std::erase_if(monitors, [&](const WantedMonitor& one) { return one.job.resource == primitive.id; });
    monitors.push_back({std::move(job), has_just_looked ? software_interval : Duration{0}});
  }
  missed_ = std::move(missed);
}

bool SoftwareProbes::take(const OpResult& result) {
  if (result.id.valid() || result.action != Action::probe) return false;
  executor_.delivered(result);
  executor_.tell_again(result.resource);  // so the next probe repeats a message that was lost
  const Primitive* primitive = config_.primitive(result.resource);
  if (primitive == nullptr || !is_awaited(*primitive)) return true;
  const FailureEffect found = classify(config_.effective(), *primitive, Action::probe, Duration{0}, result.outcome);
  const bool is_stopped = is_idle(*state_.find(result.resource, self()));
  // Where the resource was started, duet-execd reports a missing agent as an error.
  if (found.unavailable || (found.failure && !is_stopped)) missed_.insert(result.resource);
  if (!found.applies || found.unavailable || found.failure) return true;
  // Many agents miss their software only in a start. Their probe proves nothing, and each new start could move a
  // service here in vain.
  const bool is_second_copy = found.activity == Activity::running && is_stopped;
  if (missed_.contains(result.resource) || is_second_copy)
    channel_.send(FailureExpired{result.resource, self(), FailureExpired::Cause::network_back});
  return true;
}

}  // namespace duet::node
