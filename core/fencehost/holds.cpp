// SPDX-License-Identifier: Apache-2.0
// See holds.hpp.
#include "core/fencehost/holds.hpp"

#include <algorithm>

#include "core/base/mutant.hpp"

namespace duet::fencehost {

namespace {

/// A node that has lost its peer sends a request every second. After this long without one, the nodes have rejoined.
constexpr Duration requests_ended = 3s;
/// A loss that is noticed later than this after a pause has another cause.
constexpr Duration missed_within = 2s;

}  // namespace

bool Holds::is_rejoining(const Record& record, Instant now) const {
  const Duration time = record.missed_by || mutant::active("HM14") ? rejoin_time : missed_within;
  return record.resumed && now < *record.resumed + std::min(time, limit_) && !mutant::active("HM6");
}

void Holds::observe(const std::string& uuid, Activity activity, Instant now) {
  if (activity != Activity::paused && !records_.contains(uuid)) return;
  Record& record = records_[uuid];
  if (activity == Activity::paused || activity == Activity::still_paused) {
    // Consecutive jobs count as one pause for as long as power-off requests keep arriving.
    if (record.resumed && now - std::max(*record.resumed, record.last_request) >= requests_ended) record = {};
    record.resumed.reset();
    return;
  }
  if (!record.resumed) record.resumed = now;
  if (activity == Activity::off || !is_rejoining(record, now)) records_.erase(uuid);
}

void Holds::asked(const std::string& uuid, LaneId lane, const net::IpAddress& source) {
  // Do not overwrite the requester after the domain has resumed: the domain may be querying its own status.
  if (!records_.contains(uuid) || (!is_paused(uuid) && records_.at(uuid).missed_by)) return;
  records_.at(uuid).lane = lane;
  records_.at(uuid).missed_by = source;
}

Hold Holds::decide(const std::string& uuid, LaneId lane, const net::IpAddress& source, Instant now) {
  if (!records_.contains(uuid)) {
    // A node that resumes finds that its peer has left the ring, and may try to fence the one that has waited for it.
    const auto back = std::ranges::find_if(records_, [&](const auto& entry) {
      const Record& other = entry.second;
      return is_rejoining(other, now) && other.lane == lane && other.missed_by && other.missed_by != source;
    });
    if (back == records_.end() || mutant::active("HM7")) return Hold::none;
    records_[uuid].resumed = back->second.resumed;
  }
  Record& record = records_.at(uuid);
  if (!record.first_request || mutant::active("HM5")) record.first_request = now;
  record.last_request = now;
  record.lane = lane;
  record.missed_by = source;
  if (record.resumed.value_or(now) >= *record.first_request + limit_ || mutant::active("HM4")) return Hold::none;
  return record.resumed ? Hold::rejoining : Hold::paused;
}

bool Holds::is_paused(const std::string& uuid) const {
  const auto found = records_.find(uuid);
  return found != records_.end() && !found->second.resumed;
}

std::vector<std::string> Holds::watched() const {
  std::vector<std::string> uuids;
  uuids.reserve(records_.size());
  for (const auto& [uuid, record] : records_) uuids.push_back(uuid);
  return uuids;
}

}  // namespace duet::fencehost
