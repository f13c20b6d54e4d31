// SPDX-License-Identifier: Apache-2.0
// What fence_xvm and fence_virt do from their start: options on the command line or, without any, on standard input.
#pragma once

#include "core/xvm/agent_options.hpp"

namespace duet::xvm {

/// Takes the arguments of main(), and returns its exit status.
[[nodiscard]] int run_program(Agent agent, int argc, char** argv);

}  // namespace duet::xvm
