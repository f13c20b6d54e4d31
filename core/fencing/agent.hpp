// SPDX-License-Identifier: Apache-2.0
// What a fence agent declares about itself in its metadata, as far as it decides how Duet uses the agent.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "core/model/config/config.hpp"

namespace duet {

struct FenceAgent {
  std::set<std::string> actions;
  Attributes parameters = {};  ///< each declared parameter with its default, which may be empty
  bool unfences = false;       ///< `on` is marked automatic or on_target: it restores access, not power

  [[nodiscard]] bool offers(const std::string& action) const { return actions.contains(action); }
  [[nodiscard]] bool declares(const std::string& parameter) const { return parameters.contains(parameter); }
  /// False for the output of a program that is no fence agent, or that has failed.
  [[nodiscard]] bool can_fence() const { return offers("off") || offers("reboot"); }
};

/// By agent name. An agent is missing until it has returned its metadata.
using FenceAgents = std::map<std::string, FenceAgent>;

/// Returns null if the agent's metadata is not known.
[[nodiscard]] const FenceAgent* find_agent(const FenceAgents& agents, const std::string& name);

/// Reads only the start tags, so that duetd need not load an XML library. Empty unless the agent can_fence().
[[nodiscard]] std::optional<FenceAgent> parse_fence_agent(std::string_view metadata);

}  // namespace duet
