// SPDX-License-Identifier: Apache-2.0
// Repeated announcements after a start, from the background.
#pragma once

#include <functional>
#include <vector>

#include "agents/ipaddr2/parameters.hpp"
#include "platform/net/neighbourhood.hpp"

namespace duet::ipaddr2 {

/// No announcer lives longer, whatever the parameters say.
inline constexpr Duration announcer_life = 60s;

struct Repetition {
  unsigned count = 1;  ///< including the one at time 0
  Duration interval{};
  /// Also at 1, 2, 3, 4.5, 8, 15 and 30 s: five rounds in the first five seconds whatever `count` is, and some after a
  /// switch has begun to forward (spanning tree takes up to 30 s).
  bool with_late_ones = false;
};

/// When to announce again, after the one at time 0; ascending, at most announcer_life. Pure.
[[nodiscard]] std::vector<Duration> announcement_times(const Repetition& repetition);

/// Announces the target on each interface that holds it. What cannot be sent is dropped: the next round may succeed.
void announce_once(net::Neighbourhood& neighbours, const net::Network& network, const Target& target);

/// The further announcements of one address.
struct Repeats {
  Target target;
  std::vector<Duration> times;       ///< after now, ascending
  std::function<void()> ended = {};  ///< called after the last one, or when the address has been removed
};

/// In the calling process.
void repeat_announcements(net::Neighbourhood& neighbours, std::vector<Repeats> all);

/// As repeat_announcements(), in one process of its own session, which ends by itself. Returns false if it could not be
/// started.
bool repeat_in_background(net::Neighbourhood& neighbours, std::vector<Repeats> all);

}  // namespace duet::ipaddr2
