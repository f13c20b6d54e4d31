// SPDX-License-Identifier: Apache-2.0
// How duet-execd reports an address without a carrier, so that duetd can tell when the outage began.
#pragma once

#include <string_view>

#include "core/base/time.hpp"

namespace duet {

/// The monitor fails after this time, which covers the renegotiation of a link. It must exceed the silence of the peer
/// after which MonitorScheduler ends the watch.
inline constexpr Duration carrier_grace = 3s;
/// Ends the reason of that failure, after the name of the interface.
inline constexpr std::string_view no_carrier_words = " has no carrier";
/// The value of check-carrier in a watch that leaves the grace period out, and what then follows in the reason.
inline constexpr std::string_view carrier_at_once = "at-once";
inline constexpr std::string_view peer_has_carrier_words = ", but the other node has one";

}  // namespace duet
