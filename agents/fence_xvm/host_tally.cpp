// SPDX-License-Identifier: Apache-2.0
// See host_tally.hpp.
#include "agents/fence_xvm/host_tally.hpp"

#include <algorithm>

#include "core/base/mutant.hpp"

namespace duet::xvm {

namespace {

/// How much later a packet may arrive over another network.
constexpr Duration network_skew = 300ms;

/// A host that shares two networks with this machine calls from two addresses, and drops one call before it acts.
bool is_answered_by(const HostTally::Call& call, const HostTally::Call& other) {
  if (other.kind != SessionEnd::Kind::answered) return false;
  if (other.host == call.host || mutant::active("HM13")) return true;
  return other.called != call.called && call.kind != SessionEnd::Kind::silent &&
         call.ended <= other.ended + network_skew;
}

}  // namespace

const HostTally::Call* HostTally::unanswered() const {
  const auto found = std::ranges::find_if(calls_, [this](const Call& call) {
    return std::ranges::none_of(calls_, [&](const Call& other) { return is_answered_by(call, other); });
  });
  return found == calls_.end() ? nullptr : &*found;
}

}  // namespace duet::xvm
