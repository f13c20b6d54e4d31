// SPDX-License-Identifier: Apache-2.0
// The margin of msgwait. Some watchdogs, such as iTCO, reset only at their second expiry, and Duet cannot tell which
// kind a node has. A msgwait that covers only the first expiry is sbd's own default, so Duet waits for the rest itself.
#pragma once

#include <cstdint>

#include "core/base/time.hpp"
#include "core/model/state/sbd_report.hpp"

namespace duet::sbd {

/// Returns sbd's msgwait in seconds: long enough for a watchdog that resets the node only at its second expiry.
[[nodiscard]] std::uint32_t default_msgwait(std::uint32_t watchdog_s, std::uint32_t loop_s);

/// How long after msgwait the node of that report may still run. Each disk that its sbd has read counts.
[[nodiscard]] Duration missing_margin(const SbdReport& report);

}  // namespace duet::sbd
