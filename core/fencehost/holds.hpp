// SPDX-License-Identifier: Apache-2.0
// Holds: a node that its host has paused for a job is silent, but has not failed. Its power-off is deferred for a
// bounded time, and after the node has resumed, until the nodes have had time to rejoin (fence-host.md). Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "core/fencehost/permissions.hpp"

namespace duet::fencehost {

inline constexpr Duration pause_hold_default = 20s;
inline constexpr Duration pause_hold_max = 600s;
/// corosync's defaults take two pings, a quarter of the token apart, to use a link again: 5 s with a token of 10 s.
inline constexpr Duration rejoin_time = 10s;

enum class Activity : std::uint8_t {
  off,
  active,        ///< running, or paused for a reason other than a job
  paused,        ///< paused for a job
  still_paused,  ///< like `paused`, but ignored unless a pause of the domain is already recorded
};

enum class Hold : std::uint8_t { none, paused, rejoining };

class Holds {
 public:
  /// `limit` counts from the first request that is held; 0 holds none.
  explicit Holds(Duration limit) : limit_{limit} {}

  void observe(const std::string& uuid, Activity activity, Instant now);
  /// Records that `source` has queried the status of a domain, perhaps because it has lost that node.
  void asked(const std::string& uuid, LaneId lane, const net::IpAddress& source);
  /// Decides whether to hold a power-off from `source`. The domain must just have been observed, and must not be off.
  [[nodiscard]] Hold decide(const std::string& uuid, LaneId lane, const net::IpAddress& source, Instant now);

  [[nodiscard]] bool is_paused(const std::string& uuid) const;
  /// The domains that must be observed until their pause is forgotten.
  [[nodiscard]] std::vector<std::string> watched() const;

 private:
  struct Record {
    std::optional<Instant> resumed = {};
    std::optional<Instant> first_request = {};
    Instant last_request = {};
    LaneId lane = common_lane;
    std::optional<net::IpAddress> missed_by = {};
  };
  [[nodiscard]] bool is_rejoining(const Record& record, Instant now) const;

  Duration limit_;
  std::map<std::string, Record> records_;  ///< by UUID; at most one for each domain of the host
};

}  // namespace duet::fencehost
