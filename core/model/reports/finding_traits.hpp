// SPDX-License-Identifier: Apache-2.0
// What a kind of finding means for planned work, for the rest of the health, and for alerts.
#pragma once

#include <algorithm>
#include <array>

#include "core/model/reports/finding_codes.hpp"

namespace duet {

/// Whether it speaks against a reboot or a crash test. Neither makes a certificate expire any sooner.
[[nodiscard]] constexpr bool hinders_planned_work(const Finding& finding) {
  return finding.code != Code::certificate_expiring;
}

/// It can last for days, and says nothing about where a service could run.
[[nodiscard]] constexpr bool is_beside_placement(const Finding& finding) {
  return std::ranges::contains(
      std::array{Code::alert_failing, Code::certificate_expiring, Code::commit_unconfirmed,
                 Code::corosync_not_scheduled, Code::fence_notices_lost, Code::fencing_disabled, Code::link_down,
                 Code::link_unstable, Code::quorum_device_silent},
      finding.code);
}

/// It is a step of an ordinary start, join or leave, and ends by itself.
[[nodiscard]] constexpr bool is_passing_step(const Finding& finding) {
  return std::ranges::contains(std::array{Code::fence_device_unchecked, Code::node_joining, Code::node_leaving,
                                          Code::readiness_pending, Code::resource_held, Code::resource_starting},
                               finding.code);
}

/// Only the node that has it knows of it.
[[nodiscard]] constexpr bool is_known_to_one_node(const Finding& finding) {
  return std::ranges::contains(std::array{Code::corosync_not_scheduled, Code::emergency_override,
                                          Code::fence_notices_lost, Code::messages_refused, Code::store_corrupt},
                               finding.code);
}

}  // namespace duet
