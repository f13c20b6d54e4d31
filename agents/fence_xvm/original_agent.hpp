// SPDX-License-Identifier: Apache-2.0
// Duet's fence_virt replaces the original, but implements only TCP. For the other modes it executes the original.
#pragma once

#include <string>
#include <string_view>

namespace duet::xvm {

/// Replaces this process by the original fence_virt, with the same arguments and with `input` as its standard input.
/// Returns only if that fails, with the reason.
[[nodiscard]] std::string exec_original_agent(char** argv, std::string_view input);

}  // namespace duet::xvm
