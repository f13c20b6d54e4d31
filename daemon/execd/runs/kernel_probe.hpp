// SPDX-License-Identifier: Apache-2.0
// What duet-execd asks of the kernel itself for a resource that consists of nothing but one address or route.
#pragma once

#include "core/message/exec.hpp"

namespace duet::execd {

/// Whether the kernel has no such address on any interface, or no such route in any table. False for every other
/// resource, and whenever the parameters or the kernel's answer leave a doubt.
[[nodiscard]] bool is_gone_from_kernel(const AgentRef& agent, const Attributes& parameters);

/// Call before the stop of another agent than Duet's own. If the kernel could remove other addresses with this one,
/// sets promote_secondaries on its interface. The setting stays, because other stops may be relying on it.
void keep_secondaries_of(const AgentRef& agent, const Attributes& parameters);

}  // namespace duet::execd
