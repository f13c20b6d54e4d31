// SPDX-License-Identifier: Apache-2.0
// See open_requests.hpp. A power request does not expire, because a host can stall for any length of time.
#include "agents/fence_xvm/open_requests.hpp"

#include <algorithm>
#include <span>

#include "core/base/mutant.hpp"

namespace duet::xvm {

namespace {

/// The time that a host needs to drain its queue once it responds again.
constexpr Duration queue_lifetime = 60s;

}  // namespace

void OpenRequests::doubt_all() {
  doubts_hosts_ = 1;
  count_ = 0;
  queries_until_ = {};
}

OpenRequests OpenRequests::begin(bool changes_power, Instant now) {
  if (last_is_unanswered()) queries_until_ = now + queue_lifetime;
  if (changes_power && now < queries_until_ && !mutant::active("HM17")) doubt_all();
  const OpenRequests earlier = *this;
  if (changes_power) doubt_all();
  unanswered_ = 1;
  return earlier;
}

void OpenRequests::caught_up(const net::IpAddress& host) {
  if (mutant::active("HM18")) doubts_hosts_ = 0;
  if (!must_catch_up(host)) return;
  std::shift_right(caught_up_.begin(), caught_up_.end(), 1);
  caught_up_.front() = host;
  if (count_ < caught_up_.size()) ++count_;
}

bool OpenRequests::must_catch_up(const net::IpAddress& host) const {
  const auto known = std::span{caught_up_}.first(std::min<std::size_t>(count_, caught_up_.size()));
  return doubts_hosts_ != 0 && !std::ranges::contains(known, host);
}

}  // namespace duet::xvm
