// SPDX-License-Identifier: Apache-2.0
// See delivery.hpp.
#include "core/sbd/delivery.hpp"

#include <algorithm>
#include <vector>

namespace duet::sbd {

/// msgwait exceeds the longest reset by a second or more (flaw()). That second covers the time until the message is
/// seen, so that this wait usually ends before the agent's.
void Delivery::read(const DiskContent& content, Instant at) {
  const Slot* slot = content.slot_of(slot_);
  if (slot != nullptr && slot->ends_node()) waited_.emplace(content.uuid, at + content.msgwait_s * 1s - 1s);
}

std::optional<Instant> Delivery::certain_at() const {
  if (waited_.size() < write_quorum(disks_)) return std::nullopt;
  std::vector<Instant> ends;
  ends.reserve(waited_.size());
  for (const auto& [uuid, end] : waited_) ends.push_back(end);
  std::sort(ends.begin(), ends.end());
  return ends[write_quorum(disks_) - 1];
}

}  // namespace duet::sbd
