// SPDX-License-Identifier: Apache-2.0
// SilenceWatch: a device that has died, usually with its host, keeps its agent waiting for the whole timeout. A slow
// device does the same, but it answers a status query meanwhile.
#pragma once

#include <map>

#include "core/fencing/context.hpp"

namespace duet {

class SilenceWatch {
 public:
  explicit SilenceWatch(FenceContext& context) : context_{context} {}

  /// Takes the result of a query that was made while this node waited.
  void count(const ObjectId& device, PowerStates::Reading reading);
  /// For a power-off that is dispatched now. Returns its timeout.
  [[nodiscard]] Duration watch(const DeviceStep& step, bool may_give_way, Duration timeout, Instant now);
  void advance(const DeviceStep& step, const std::string& target, Instant now, std::uint64_t& next_run);
  [[nodiscard]] bool ends_order(PowerStates::Reading reading, Instant now);
  void order_ended();
  [[nodiscard]] std::optional<Instant> next_wakeup() const { return query_at_; }

 private:
  FenceContext& context_;
  std::map<ObjectId, Duration> silences_;  ///< for how long the queries of this wait have gone unanswered
  std::optional<Instant> query_at_;
};

}  // namespace duet
