// SPDX-License-Identifier: Apache-2.0
// Scans an agent's metadata for its actions and parameters. The text is untrusted; malformed input raises no error.
#include "core/fencing/agent.hpp"

#include "core/agentapi/metadata_scan.hpp"
#include "core/model/options/options.hpp"

namespace duet {

const FenceAgent* find_agent(const FenceAgents& agents, const std::string& name) {
  const auto found = agents.find(name);
  return found == agents.end() ? nullptr : &found->second;
}

std::optional<FenceAgent> parse_fence_agent(std::string_view metadata) {
  FenceAgent agent;
  std::string parameter;
  for (ScannedElement& scanned : scan_metadata(metadata)) {
    const std::string& element = scanned.name;
    Attributes& attributes = scanned.attributes;
    const auto is_set = [&](const char* name) { return parse_bool(attributes[name]).value_or(false); };
    if (element == "parameter") {
      parameter = attributes["name"];
      agent.parameters.try_emplace(parameter);
    } else if (element == "content" && !parameter.empty()) {
      agent.parameters[parameter] = attributes["default"];
    } else if (element == "action") {
      agent.actions.insert(attributes["name"]);
      if (attributes["name"] == "on") agent.unfences = is_set("automatic") || is_set("on_target");
    }
  }
  if (!agent.can_fence()) return std::nullopt;
  return agent;
}

}  // namespace duet
