// SPDX-License-Identifier: Apache-2.0
// The parameters of a resource or fence device against what its agent says about itself.
#pragma once

#include <string>
#include <vector>

#include "cli/change/guard/guard.hpp"
#include "core/agentapi/metadata.hpp"

namespace duet::cli {

/// Where an object comes from: for the hints.
enum class Origin : std::uint8_t { create, update, file };

struct ParameterCheck {
  const AgentMetadata& metadata;
  std::string agent;  ///< as shown: ocf:heartbeat:IPaddr2, fence_xvm
  std::string id;
  bool fence = false;
  Origin origin = Origin::create;
};

/// The parameters that the agent declares, and those that every agent of its kind takes.
[[nodiscard]] std::vector<std::string> parameter_names(const ParameterCheck& check);

/// E03, E05 and wrong values (64), of all parameters that the object is to have. An empty value counts as not set.
[[nodiscard]] Objections check_parameters(const ParameterCheck& check, const Attributes& parameters);

/// check_parameters() with the installed agent's metadata. With --agent-validation, the agent looks at the values too.
[[nodiscard]] Objections check_with_agent(Shell& shell, const Invocation& call, const AgentRef& agent,
                                          const std::string& id, Attributes parameters, Origin origin);

/// Warns of names in pcmk_host_map and pcmk_host_list that are no nodes. Error E15: the map cannot be read.
[[nodiscard]] Outcome<Objections> check_host_map(const ClusterConfig& config, const Attributes& parameters);

}  // namespace duet::cli
