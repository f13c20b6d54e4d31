// SPDX-License-Identifier: Apache-2.0
// What a node tells its peer and its clients about the fencing delay that it has learnt from slow fence devices.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace duet {

/// The longest power-off of one outlet that its device has answered without interruption.
struct OutletTime {
  static constexpr std::size_t kept = 64;
  static constexpr std::uint32_t longest_ms = 3'600'000;

  std::uint64_t outlet = 0;  ///< see timed_outlet()
  std::uint32_t took_ms = 0;
  friend bool operator==(const OutletTime&, const OutletTime&) = default;
};

/// Part of each tick. core/node/base/learnt_delay.hpp has the rules.
struct DelayReport {
  std::vector<OutletTime> times = {};  ///< those on the sender's disk
  std::uint32_t offered_s = 0;         ///< the delay that the sender has stored and is ready to use; 0: none
  std::uint32_t withdrawals = 0;       ///< how often this duetd has taken an offer back
  std::uint32_t withdrawals_seen = 0;  ///< the receiver's `withdrawals`, as the sender has last heard them
  friend bool operator==(const DelayReport&, const DelayReport&) = default;
};

/// For display: the slowest fencing level that counts, and the delay that follows from it.
struct DelayStatus {
  std::string devices;  ///< separated by commas
  std::string target;
  std::int64_t took_ms = 0;
  std::int64_t learnt_ms = 0;  ///< 0: this node uses no learnt delay
  bool agreed = false;         ///< the peer is known to have stored the same delay
};

}  // namespace duet
