// SPDX-License-Identifier: Apache-2.0
// Works out what a cluster lacks of the address and the service that `init` names. Pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/grammar/parse.hpp"
#include "core/message/ipc.hpp"

namespace duet::cli {

struct InitStep {
  std::vector<std::string> words;       ///< the equivalent command
  std::optional<ConfigEdit> edit = {};  ///< absent for `resource create`, whose edits depend on the agent
};

struct InitPlan {
  std::vector<InitStep> steps;     ///< they make one commit
  std::vector<ObjectId> named;     ///< the resources of --vip and --service, whether new or not
  std::vector<std::string> notes;  ///< for the administrator
  ObjectId converted;              ///< the service that leaves its group for a clone, or empty
};

/// Resources are recognized by their address and unit, not by their ids, and keep the settings that `call` does not
/// name. `view` has no nodes if the cluster is yet to be formed.
[[nodiscard]] Outcome<InitPlan> plan_init(const Invocation& call, const ClusterView& view);

}  // namespace duet::cli
