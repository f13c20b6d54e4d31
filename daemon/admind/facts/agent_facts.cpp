// SPDX-License-Identifier: Apache-2.0
// See agent_facts.hpp. The search order is that of daemon/execd/runs/agent_command.cpp.
#include "daemon/admind/facts/agent_facts.hpp"

#include <unistd.h>

#include <filesystem>

#include "core/agentapi/agent_name.hpp"
#include "core/model/config/config.hpp"
#include "platform/follow/alert_call.hpp"
#include "platform/process/agent_file.hpp"

namespace duet::admind {

namespace {

bool is_missing_file(const Result<AgentFile>& file) {
  return !file && file.error().code == Errc::not_found;
}

bool has_init_script(const std::string& name, const AgentDirectories& directories) {
  using std::filesystem::perms;
  std::error_code error;
  const auto status = std::filesystem::status(directories.init + '/' + name, error);
  return !error && (status.permissions() & (perms::owner_exec | perms::group_exec | perms::others_exec)) != perms::none;
}

Result<AgentFile> open_as_executor(const AgentRef& agent, const AgentDirectories& directories) {
  if (agent.standard == "ocf") {
    return open_agent(directories.ocf, ocf_agent_file(directories.ocf, agent.provider, agent.type));
  }
  if (agent.standard == "stonith") {
    auto file = open_agent(directories.own_fence, agent.type);
    return is_missing_file(file) ? open_agent(directories.fence, agent.type) : std::move(file);
  }
  return open_agent(directories.init, agent.type);
}

/// Only the runner knows what its user may run in its sandbox.
std::optional<AgentFact> describe_alert_agent(const std::string& agent, const std::string& runner) {
  const auto reply =
      ask_alert_service(runner, {0, geteuid()}, CheckAlertAgent{agent.substr(alert_agent_prefix.size())}, 3s);
  if (!reply || reply->results.size() != 1) return std::nullopt;
  return AgentFact{agent, true, reply->results.front().error};
}

}  // namespace

std::optional<AgentFact> describe_agent(const std::string& agent, const AgentDirectories& directories) {
  if (agent.starts_with(alert_agent_prefix)) return describe_alert_agent(agent, directories.alert_runner);
  const auto parsed = AgentRef::parse(agent);
  if (!parsed || parsed->standard == "systemd" || !is_agent_name(parsed->type)) return std::nullopt;
  if (parsed->standard == "service" && !has_init_script(parsed->type, directories)) return std::nullopt;
  const auto file = open_as_executor(*parsed, directories);
  if (file) return AgentFact{agent, true, {}};
  if (is_missing_file(file)) return AgentFact{agent, false, {}};
  if (file.error().code == Errc::not_permitted) return AgentFact{agent, true, file.error().what};
  return std::nullopt;
}

}  // namespace duet::admind
