// SPDX-License-Identifier: Apache-2.0
// The actions of the agent. Each finishes all of its calls, and no call waits for one that it does not follow.
#pragma once

#include "agents/ipaddr2/call.hpp"
#include "agents/ipaddr2/place.hpp"

namespace duet::ipaddr2 {

/// Adds the addresses in their order and announces them. A start of what runs is a success. Free addresses take about
/// 60 ms together, nearly all of it for duplicate_check.
void start(Calls calls);

/// Removes each address wherever it counts as ours. Absent is a success, also with parameters that could never have
/// been started: a stop that fails gets the node fenced.
void stop(Calls calls);
/// Removes one entry, and no other address with it.
[[nodiscard]] OcfResult<void> remove_entry(net::NetlinkSocket& netlink, const Holding& holding);

/// Failures: not_running if the address is absent, generic if it is there and cannot be reached.
void monitor(Calls calls);

/// Checks the parameters, at check level 10 also whether this node has a place for the address.
[[nodiscard]] OcfResult<void> validate(const OcfEnvironment& environment);

}  // namespace duet::ipaddr2
