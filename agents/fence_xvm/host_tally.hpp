// SPDX-License-Identifier: Apache-2.0
// HostTally: tracks hosts that authenticated and then left a request unanswered. Such a host may run the domain, so the
// success of another, which may have only a leftover definition, does not count. Pure.
#pragma once

#include <vector>

#include "core/base/ip_address.hpp"
#include "core/base/time.hpp"
#include "core/xvm/agent_session.hpp"

namespace duet::xvm {

class HostTally {
 public:
  struct Call {
    net::IpAddress host;
    net::IpAddress called;  ///< the local address that the host connected to
    SessionEnd::Kind kind{};
    SessionPhase phase{};
    Instant ended;
  };
  void add(const Call& call) { calls_.push_back(call); }
  /// A call of a host that has answered on none of its connections, or nullptr.
  [[nodiscard]] const Call* unanswered() const;

 private:
  std::vector<Call> calls_;
};

}  // namespace duet::xvm
