// SPDX-License-Identifier: Apache-2.0
// The entry point of fence_xvm and fence_virt. Options come from the command line or, without any, standard input.
#pragma once

#include "core/xvm/agent_options.hpp"

namespace duet::xvm {

/// Takes the arguments of main(), and returns its exit status.
[[nodiscard]] int run_program(Agent agent, int argc, char** argv);

}  // namespace duet::xvm
