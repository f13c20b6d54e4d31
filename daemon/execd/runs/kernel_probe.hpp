// SPDX-License-Identifier: Apache-2.0
// Asks the kernel for a resource that consists of nothing but one address or route.
#pragma once

#include "core/message/exec.hpp"

namespace duet::execd {

/// Whether the kernel has no such address on any interface, or no such route in any table. False for every other
/// resource, and whenever the parameters or the kernel's answer leave a doubt.
[[nodiscard]] bool is_gone_from_kernel(const AgentRef& agent, const Attributes& parameters);

}  // namespace duet::execd
