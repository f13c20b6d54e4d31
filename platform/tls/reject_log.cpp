// SPDX-License-Identifier: Apache-2.0
// See reject_log.hpp.
#include "platform/tls/reject_log.hpp"

#include "core/base/format.hpp"

namespace duet::tls {

void RejectLog::add(Reject kind, const std::string& source, const std::string& why, Instant now) {
  Kind& state = kinds_.at(static_cast<std::size_t>(kind));
  if (now < state.quiet_until) {
    ++state.left_out;
    return;
  }
  const std::string more = state.left_out > 0 ? formatted(" ({} similar messages suppressed)", state.left_out) : "";
  write_(formatted("connection from {} rejected: {}{}", source, why, more));
  state = {.quiet_until = now + 1s, .left_out = 0};
}

}  // namespace duet::tls
