// SPDX-License-Identifier: Apache-2.0
// `resource create` as a part of a larger commit.
#pragma once

#include <vector>

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// The edits of `call`, a `resource create` with an unused id, after its checks of the agent and the machines.
[[nodiscard]] Outcome<std::vector<ConfigEdit>> creation_edits(Shell& shell, const Invocation& call);

}  // namespace duet::cli
