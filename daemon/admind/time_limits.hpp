// SPDX-License-Identifier: Apache-2.0
// How long each request may take, on this machine and on another one.
#pragma once

#include <variant>

#include "core/base/time.hpp"
#include "core/message/node_request.hpp"

namespace duet::admind {

inline constexpr Duration file_limit{30s};  ///< 70 KiB, written and synced on a slow disk
inline constexpr Duration question_limit{10s};
/// An examination waits for systemd, for haproxy's test of its configuration and for the fence key, one after another.
inline constexpr Duration examination_limit{30s};
/// duetd waits for news as long as it is asked to, at most 30 s (core/message/ipc.hpp).
inline constexpr Duration duetd_limit = 30s + question_limit;
inline constexpr Duration spared_for{5s};  ///< see LocalNode::spare(); corosync usually notices a loss after 3 s
/// Resources leave first: TimeoutStopSec of duetd.service, and corosync's own.
inline constexpr Duration stop_limit = 21min + 2min;
inline constexpr Duration client_list_limit{3s};  ///< a later list replaces it
inline constexpr Duration file_step_limit{4min};  ///< two reloads and a check, of up to a minute each
inline constexpr Duration report_limit = 2min + question_limit;

[[nodiscard]] constexpr Duration limit_of(ClusterVerb verb) {
  switch (verb) {
    case ClusterVerb::start:
    case ClusterVerb::start_pacemaker:
      return 3min;  // TimeoutStartSec of corosync.service and duetd.service
    case ClusterVerb::stop:
    case ClusterVerb::destroy:
    case ClusterVerb::stop_pacemaker:
    case ClusterVerb::stop_duetd:
      return stop_limit;
    case ClusterVerb::kill:
    case ClusterVerb::enable:
    case ClusterVerb::disable:
    case ClusterVerb::enable_pacemaker:
    case ClusterVerb::disable_pacemaker:
      return 1min;
  }
  return 1min;
}

[[nodiscard]] inline Duration limit_of(const NodeRequestBody& request) {
  if (const auto* control = std::get_if<ControlCluster>(&request)) return limit_of(control->verb);
  if (const auto* describe = std::get_if<DescribeNode>(&request); describe != nullptr && describe->examine) {
    return examination_limit;
  }
  if (const auto* reboot = std::get_if<RebootMachine>(&request); reboot != nullptr && reboot->step == RebootStep::leave)
    return stop_limit;
  if (std::holds_alternative<AskDuetd>(request)) return duetd_limit;
  if (std::holds_alternative<StageChange>(request)) return file_limit + question_limit;
  // It may destroy another cluster first.
  if (std::holds_alternative<SwitchChange>(request)) return stop_limit + file_limit;
  return question_limit;
}

}  // namespace duet::admind
