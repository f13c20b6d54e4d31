// SPDX-License-Identifier: Apache-2.0
// What other commands share with `resource create` and `resource update`.
#pragma once

#include <vector>

#include "cli/change/change.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"
#include "cli/words/arguments.hpp"

namespace duet::cli {

/// The edits of `call`, a `resource create` with an unused id, after its checks of the agent and the machines.
/// `earlier` are the edits that come before them in the same commit.
[[nodiscard]] Outcome<std::vector<ConfigEdit>> creation_edits(Shell& shell, const Invocation& call,
                                                              const std::vector<ConfigEdit>& earlier = {});

/// What --wait waits for after a change of the resource, group or clone.
[[nodiscard]] Goal goal_of(const ClusterConfig& config, const std::string& id);

struct UpdateWords {
  ResourceWords words;
  std::vector<Operation> operations;
};
/// The words of an update, with their secrets read; at least one thing must change. Errors: usage, E28. `command`:
/// "resource update", for the hints.
[[nodiscard]] Outcome<UpdateWords> parse_update_words(Shell& shell, const std::vector<std::string>& typed,
                                                      std::string_view command);

}  // namespace duet::cli
