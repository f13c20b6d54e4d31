// SPDX-License-Identifier: Apache-2.0
// See unusable.hpp.
#include "cli/agents/unusable.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

#include "core/base/format.hpp"

namespace duet::cli {

namespace {

struct UnusableAgent {
  std::string_view type;
  const char* why;
  const char* fix;
  const char* needed_tool = nullptr;  ///< the agent is usable if this path resolves to Duet's tool
};

constexpr const char* reads_transitions = "it reads Pacemaker's transitions with crm_simulate";
constexpr const char* use_standby = "have a script run 'duet node standby' before a scheduled event";
constexpr auto unusable_agents = std::to_array<UnusableAgent>({
    {"ClusterMon", "it runs crm_mon as a daemon", "use the status page of duet-webd, and 'duet alert'"},
    {"azure-events", reads_transitions, use_standby},
    {"azure-events-az", reads_transitions, use_standby},
    {"o2cb", "its daemon connects to Pacemaker", "use GFS2, or mount the file system on one node at a time"},
    {"remote", "it stands for a remote node, and a cluster has two nodes", "run its resources on those"},
    {"storage-mon", "it reports through /usr/sbin/attrd_updater, which is not duet's",
     "install the package duet-pcs on both nodes", "/usr/sbin/attrd_updater"},
});

}  // namespace

Outcome<void> check_usable(const AgentRef& agent) {
  const auto* const found = std::ranges::find(unusable_agents, agent.type, &UnusableAgent::type);
  if (found == unusable_agents.end() || (agent.provider != "heartbeat" && agent.provider != "pacemaker")) return {};
  std::error_code missing;
  if (found->needed_tool != nullptr &&
      std::filesystem::canonical(found->needed_tool, missing).filename() == "duet-agent-tool")
    return {};
  return failure({.what = formatted("{} cannot work under duet", agent.text()), .why = found->why, .fix = found->fix});
}

}  // namespace duet::cli
