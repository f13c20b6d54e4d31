// SPDX-License-Identifier: Apache-2.0
// Delivery: the time by which an sbd message has certainly reset its target, based on the sender's own disk reads.
//
// The agent's success does not show that. sbd ignores a write that has failed, and `off` returns at once if the slot
// still holds a message, however recent.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "core/base/time.hpp"
#include "core/sbd/disk.hpp"

namespace duet::sbd {

class Delivery {
 public:
  Delivery(std::string slot, std::size_t disks) : slot_{std::move(slot)}, disks_{disks} {}

  /// `at`: when the read ended.
  void read(const DiskContent& content, Instant at);
  /// Empty until the message has been seen on enough disks. A target that has rebooted clears its slot, which does not
  /// change the result.
  [[nodiscard]] std::optional<Instant> certain_at() const;

 private:
  std::string slot_;
  std::size_t disks_;
  std::map<std::string, Instant> waited_;  ///< by UUID: when the wait for that disk ends
};

}  // namespace duet::sbd
