// SPDX-License-Identifier: Apache-2.0
// LinkHistory: tells a link that keeps failing from one that had a single outage, by knet's counters.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include "core/base/time.hpp"

namespace duet::corosync {

/// knet's totals since the link was configured.
struct LinkCounters {
  bool connected = false;
  std::uint64_t failures = 0;
  std::uint64_t pings = 0;
  std::uint64_t answers = 0;
};

enum class LinkQuality : std::uint8_t { good, flapping, lossy };

class LinkHistory {
 public:
  /// Two failures may come from one maintenance task, such as moving a cable and moving it back.
  static constexpr std::int64_t flapping_failures = 3;
  static constexpr Duration flapping_within = 5min;
  static constexpr std::int64_t lossy_percent = 10;
  static constexpr Duration lossy_within = 1min;

  /// Takes the next reading, some seconds after the last.
  LinkQuality add(Instant now, const LinkCounters& counters);

 private:
  struct Interval {
    Instant end;
    std::int64_t failures = 0;
    std::int64_t pings = 0;
    std::int64_t lost = 0;  ///< -1 if an answer was under way at the previous reading
  };
  [[nodiscard]] LinkQuality quality(Instant now) const;

  std::optional<LinkCounters> last_;
  std::deque<Interval> intervals_;  ///< covers the last `flapping_within`
};

}  // namespace duet::corosync
