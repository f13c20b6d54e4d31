// SPDX-License-Identifier: Apache-2.0
// A forecast in words.
#pragma once

#include "cli/forecast/outlook.hpp"

namespace duet::cli {

/// One line for each step ("Stop VIP server1"), then "Fence NODE: reason", then what moves or ends, then "Waits: ..."
/// for what is wanted and cannot be done. One line says so if nothing happens. `would` may also be "will".
[[nodiscard]] std::string preview_text(const ClusterView& now, const Outlook& outlook,
                                       std::string_view would = "would");

/// A line about the interruption to expect, by the times in `events`; empty if there is none, or nothing is known.
[[nodiscard]] std::string expected_outage(const Outlook& outlook, const std::vector<ClusterEvent>& events);

}  // namespace duet::cli
