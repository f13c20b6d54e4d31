// SPDX-License-Identifier: Apache-2.0
// What duet-execd asks of the kernel itself for a resource that is nothing but one address, route or interface.
#pragma once

#include "core/message/exec.hpp"

namespace duet::execd {

/// Whether the kernel has no such address on any interface, or no such route in any table. False for every other
/// resource, and whenever the parameters or the kernel's answer leave a doubt.
[[nodiscard]] bool is_gone_from_kernel(const AgentRef& agent, const Attributes& parameters);

/// Call before the stop of another agent than Duet's own. If the kernel could remove other addresses with this one,
/// sets promote_secondaries on its interface. The setting stays, because other stops may be relying on it.
void keep_secondaries_of(const AgentRef& agent, const Attributes& parameters);

/// Call before a stop. Removes an interface that the agent has created and would refuse to remove, because it has no
/// carrier. A pulled cable would otherwise end in a failed stop, and have the node fenced.
void remove_dead_interface_of(const AgentRef& agent, const Attributes& parameters);

}  // namespace duet::execd
