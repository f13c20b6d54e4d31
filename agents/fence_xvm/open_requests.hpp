// SPDX-License-Identifier: Apache-2.0
// OpenRequests: what hosts may still have queued for a callback port, as the agents of a node pass it on to each other.
// It matters only for hosts that do not name the run (fence-xvm.md). Pure; stored byte for byte, and all
// zero for a port that was never used.
#pragma once

#include <array>
#include <cstdint>

#include "core/base/ip_address.hpp"
#include "core/base/time.hpp"

namespace duet::xvm {

class OpenRequests {
 public:
  /// Records a request that is about to name the port. Returns what its agent must expect of the earlier ones.
  [[nodiscard]] OpenRequests begin(bool changes_power, Instant now);
  /// Records that one host has answered the last request. Other hosts may still have the request queued.
  void answered() { unanswered_ = 0; }
  /// Records that `host` has reached the current request, and so has processed all earlier ones.
  void caught_up(const net::IpAddress& host);

  [[nodiscard]] bool last_is_unanswered() const { return unanswered_ != 0; }
  /// Whether a stale callback from `host` could change the power state, or be mistaken for such a change.
  [[nodiscard]] bool must_catch_up(const net::IpAddress& host) const;

 private:
  void doubt_all();

  Instant queries_until_;  ///< a query may be queued until then, although a later one was answered
  std::uint8_t unanswered_ = 0;
  std::uint8_t doubts_hosts_ = 0;  ///< if set, every host but the first `count_` of `caught_up_` must catch up
  std::uint8_t count_ = 0;
  std::array<net::IpAddress, 12> caught_up_;
};

}  // namespace duet::xvm
