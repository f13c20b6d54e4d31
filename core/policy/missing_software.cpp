// SPDX-License-Identifier: Apache-2.0
// See missing_software.hpp.
#include "core/policy/missing_software.hpp"

#include <algorithm>

#include "core/agentapi/ocf_agent.hpp"
#include "core/model/options/options.hpp"
#include "core/model/reports/outcome_text.hpp"
#include "core/policy/monitors.hpp"

namespace duet {

namespace {

/// The agent, its software or what the parameters name is missing.
bool says_missing(const OpOutcome& outcome) {
  const auto code = static_cast<OcfExit>(outcome.exit_code);
  return outcome.status == OpStatus::not_installed ||
         (outcome.status == OpStatus::done && (code == OcfExit::installed || code == OcfExit::args));
}

}  // namespace

bool awaits_software(const ClusterConfig& config, const Primitive& primitive, const ResourceOnNode& place) {
  if ((!place.unavailable && !place.hard_ban) || !place.probed || place.pending || place.stop_failed) return false;
  bool was_missing = place.unavailable.has_value();
  bool could_not_stop = false;
  for (const FailureRecord& failure : place.failures) {
    was_missing = was_missing || says_missing(failure.last);
    if (failure.action == Action::stop) {
      could_not_stop = place.activity == Activity::failed && failure.last.status == OpStatus::not_installed;
      continue;
    }
    // Any other on-fail asks for an administrator.
    const OnFail rule = on_fail(config, primitive, agent_action(failure.action), failure.interval);
    if (rule != OnFail::restart && rule != OnFail::ignore && rule != OnFail::demote) return false;
  }
  return was_missing && (is_idle(place) || could_not_stop);
}

}  // namespace duet
