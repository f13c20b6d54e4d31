// SPDX-License-Identifier: Apache-2.0
// See network_need.hpp.
#include "core/model/config/network_need.hpp"

#include "core/model/config/known_agents.hpp"

namespace duet {

std::optional<NetworkNeed> network_need(const AgentRef& agent, const Attributes& parameters) {
  const auto up_to = [&](char end, const char* name) {
    const auto found = parameters.find(name);
    return found == parameters.end() ? std::string{} : found->second.substr(0, found->second.find(end));
  };
  const AgentTraits& traits = traits_of(agent);
  if (traits.kind == AgentKind::route) return NetworkNeed{up_to('/', "gateway"), up_to(':', "device")};
  // A site's own agents usually follow the names of IPaddr2.
  const std::string address = up_to('/', traits.kind == AgentKind::address ? traits.parameter : "ip");
  return address.empty() ? std::nullopt : std::optional{NetworkNeed{address, up_to(':', "nic")}};
}

}  // namespace duet
