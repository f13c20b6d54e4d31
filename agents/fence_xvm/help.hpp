// SPDX-License-Identifier: Apache-2.0
// What the agent says about itself.
#pragma once

#include <string>

#include "core/xvm/agent_options.hpp"

namespace duet::xvm {

/// XML, as resource managers read it: the parameters and actions of the original in its order, then what is ours.
[[nodiscard]] std::string metadata(Agent agent = Agent::fence_xvm);
/// Options and keys, as -h prints them.
[[nodiscard]] std::string usage(Agent agent = Agent::fence_xvm);
/// As -V prints it, two lines.
[[nodiscard]] std::string version(Agent agent = Agent::fence_xvm);

}  // namespace duet::xvm
