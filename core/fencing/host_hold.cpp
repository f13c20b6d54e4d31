// SPDX-License-Identifier: Apache-2.0
// See host_hold.hpp.
#include "core/fencing/host_hold.hpp"

#include "core/base/mutant.hpp"
#include "core/fencing/answer.hpp"

namespace duet {

namespace {

constexpr const char* hold_parameter = "report_hold";
constexpr std::int32_t exit_held = 4;       ///< exit code for a hold, if the agent declares report_hold
constexpr std::int32_t exit_rejoining = 5;  ///< exit code for a hold after the target has resumed
/// For this long after the host last reported the hold, an agent failure does not end it: the agent may have been
/// killed, or the only answer may have come from the other node's host, which does not know the machine.
constexpr Duration hold_outlasts = 5s;
/// How long this node accepts that the hypervisor defers the fencing of a paused peer. The value exceeds the maximum
/// of the setting pause_hold of duet-virtd.
constexpr Duration hold_believed = 11min;

bool reports_holds(const FenceAgent* agent) {
  return agent != nullptr && agent->declares(hold_parameter);
}

}  // namespace

void HostHold::ask_for_report(const FenceAgent* agent, RunFenceAgent& order) {
  if (reports_holds(agent)) order.parameters[hold_parameter] = "1";
}

std::optional<PowerOff::After> HostHold::read(const FenceAgent* agent, const OpOutcome& outcome, Instant now) {
  const bool rejoining = exited_with(outcome, exit_rejoining);
  const bool held = (rejoining || exited_with(outcome, exit_held)) && reports_holds(agent);
  if (held && !hold_) hold_ = Hold{now, now};
  if (held) hold_->last = now;
  if (!hold_) return std::nullopt;
  const bool failed = mutant::active("TM8") ? outcome.status != OpStatus::done : !exited_with(outcome, 0);
  const bool unanswered = failed && now - hold_->last < hold_outlasts;
  if (!(held || unanswered) || now - hold_->first > hold_believed || mutant::active("HM10")) {
    hold_.reset();
    return std::nullopt;
  }
  // A resumed peer can fence this node, and the hold may end in the peer's slot (S5). The fencer waits for its own slot
  // only once: by then the peer has had a slot, and the host limits consecutive holds only while requests keep coming.
  return rejoining && !hold_->waited_for_slot ? PowerOff::After::resume : PowerOff::After::pause;
}

}  // namespace duet
