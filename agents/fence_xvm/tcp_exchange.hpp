// SPDX-License-Identifier: Apache-2.0
// One request of fence_virt: connects to a single host over TCP, and sends the request there.
#pragma once

#include "agents/fence_xvm/exchange.hpp"

namespace duet::xvm {

/// As exchange(), with the host at options.group. Outcome::Kind::not_sent: no connection could be made.
[[nodiscard]] Outcome tcp_exchange(const AgentOptions& options, const Question& question, const Secret* secret);

}  // namespace duet::xvm
