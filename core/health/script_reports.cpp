// SPDX-License-Identifier: Apache-2.0
// See script_reports.hpp.
#include "core/health/script_reports.hpp"

#include "core/base/format.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/model/state/node_attributes.hpp"
#include "core/model/state/script_state.hpp"

namespace duet {

std::vector<Finding> script_reports(const ClusterView& view) {
  std::vector<Finding> reasons;
  const std::vector<Tracker> trackers = trackers_of(view.effective);
  const std::vector<NotifyLine> lines = notify_lines(view.effective);
  for (const NodeId id : view.state.joined()) {
    const std::string node = view.effective.node_name(id);
    for (const Tracker& tracker : trackers) {
      const TrackerVerdict verdict = verdict_on(view.state, tracker, id);
      // The readiness reports a lost carrier.
      if (verdict.obstacle.empty() && (tracker.is_implied() || !is_adverse(tracker, verdict))) continue;
      reasons.push_back({Code::tracker_failing, Severity::warning, tracker.owner, node,
                         verdict_sentence(tracker, verdict, node), "duet resource config " + tracker.owner,
                         tracker.name});
    }
    for (const NotifyLine& line : lines) {
      const std::string* failure =
          attribute_in_force(view.state, {AttributeKind::transient, id, notify_failure_name(line.owner)});
      if (failure == nullptr) continue;
      reasons.push_back(
          {Code::notify_failed, Severity::warning, line.owner, node,
           formatted("{} on {}: {}", line.owner, node, *failure),
           formatted("on {}: journalctl -u duet-execd; then: duet resource cleanup {}", node, line.owner)});
    }
  }
  if (!lines.empty() && !runs_notify_scripts(view.effective)) {
    reasons.push_back({Code::config_doubtful, Severity::warning, run_notify_scripts_name, "",
                       "run-notify-scripts is false, so no notify script is started",
                       "duet property set run-notify-scripts=true"});
  }
  return reasons;
}

}  // namespace duet
