// SPDX-License-Identifier: Apache-2.0
// See by_hand.hpp. Units go through systemctl: the library for systemd's bus would cost every other command its time.
#include "cli/agents/by_hand.hpp"

#include <unistd.h>

#include <algorithm>

#include "core/agentapi/agent_name.hpp"
#include "core/agentapi/ocf_agent.hpp"
#include "core/message/gated_units.hpp"
#include "platform/process/agent_file.hpp"
#include "platform/process/gate_marks.hpp"
#include "platform/process/trace_privacy.hpp"

namespace duet::cli {

namespace {

Outcome<AgentOutput> run_unit(const AgentRunner& runner, const AgentRef& agent, const OcfCall& call) {
  auto unit = unit_name(agent.type);
  if (!unit) return failure(to_failure(unit.error()));
  const bool asks = call.action == "monitor";
  auto output = runner({.command = {"/usr/bin/systemctl", asks ? "is-active" : call.action, *unit},
                        .environment = plain_environment(),
                        .input = {},
                        .with_errors = true,
                        .timeout = call.timeout});
  if (!output || output->exit_code == 0) return output;
  output->exit_code = static_cast<int>(asks ? OcfExit::not_running : OcfExit::generic);
  return output;
}

/// Only what belongs to root, as duet-execd: it runs as root here, too.
Outcome<std::string> trusted(const std::string& directory, const std::string& name) {
  auto file = open_agent(directory, name);
  if (!file) return failure(to_failure(file.error()));
  return file->path;
}

Outcome<AgentOutput> run_script(const AgentPaths& paths, const AgentRunner& runner, const AgentRef& agent,
                                const OcfCall& call) {
  auto path = DUET_TRY(trusted(paths.init_d, agent.type));
  const std::string action = call.action == "monitor" ? "status" : call.action;
  auto output = runner({.command = {path, action},
                        .environment = plain_environment(),
                        .input = {},
                        .with_errors = true,
                        .timeout = call.timeout});
  if (output) output->exit_code = lsb_exit_code(action, output->exit_code);
  return output;
}

std::vector<std::string> with_private_traces(std::vector<std::string> environment) {
  std::vector<char*> entries(environment.size() + 1, nullptr);
  std::ranges::transform(environment, entries.begin(), [](std::string& entry) { return entry.data(); });
  keep_traces_private(entries.data());
  return {entries.begin(), std::ranges::find(entries, nullptr)};
}

Outcome<AgentOutput> run_ocf(const AgentPaths& paths, const AgentRunner& runner, const AgentRef& agent,
                             const OcfCall& call) {
  const auto path = DUET_TRY(trusted(paths.ocf, ocf_agent_file(paths.ocf, agent.provider, agent.type)));
  auto environment = ocf_environment(call);
  if (!environment) return failure(to_failure(environment.error()));
  auto output = runner({.command = {path, call.action},
                        .environment = with_private_traces(std::move(*environment)),
                        .input = {},
                        .with_errors = true,
                        .timeout = call.timeout});
  if (output) output->exit_code = ocf_exit_code(output->exit_code);
  return output;
}

}  // namespace

Outcome<AgentOutput> run_by_hand(const AgentPaths& paths, const AgentRunner& runner, const AgentRef& agent,
                                 const OcfCall& call) {
  // duet-execd opens the gate of an unmanaged resource too, but may be late or down. It shuts it for a managed one.
  if (call.action == "start") {
    const auto opened = GateMarks{paths.records, GateReason::free}.open(own_units(agent, call.parameters));
    if (!opened) return failure(to_failure(opened.error()));
  }
  const bool has_script = is_agent_name(agent.type) && ::access((paths.init_d + "/" + agent.type).c_str(), X_OK) == 0;
  if (agent.standard == "ocf") return run_ocf(paths, runner, agent, call);
  if (agent.standard == "lsb" || (agent.standard == "service" && has_script)) {
    return run_script(paths, runner, agent, call);
  }
  return run_unit(runner, agent, call);
}

}  // namespace duet::cli
