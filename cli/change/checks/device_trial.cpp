// SPDX-License-Identifier: Apache-2.0
// See device_trial.hpp.
#include "cli/change/checks/device_trial.hpp"

#include <algorithm>

#include "cli/agents/catalog.hpp"
#include "cli/change/checks/foundations.hpp"
#include "cli/change/checks/host_groups.hpp"
#include "cli/render/device_failure.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/kept_secrets.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/fencing/device.hpp"
#include "core/fencing/device_check.hpp"
#include "core/fencing/trial.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/virt_agent.hpp"
#include "core/xvm/agent_options.hpp"

namespace duet::cli {

namespace {

/// Has duetd ask the fence devices, and shows `doing` meanwhile.
Outcome<AdminReply> ask_devices(Shell& shell, const Invocation& call, ClusterAction question, Duration limit,
                                const std::string& doing) {
  AdminRequest request;
  request.command = call.typed;
  request.body = std::move(question);
  shell.live(doing);
  auto reply = shell.change(std::move(request), {.timeout = limit, .progress = {}});
  shell.end_live();
  return reply;
}

void avoid_sources(FenceDevice& device, const std::vector<std::string>& addresses) {
  std::string key = xvm::avoid_parameter;
  for (const std::string& address : addresses) {
    if (device.parameters[key].size() + address.size() >= limits::parameter_value_length) key += '_';
    std::string& list = device.parameters[key];
    list += (list.empty() ? "" : ",") + address;
  }
}

}  // namespace

std::optional<FenceAgent> installed_fence_agent(Shell& shell, const FenceDevice& device) {
  const auto metadata = shell.agents().metadata({"stonith", "", device.agent});
  if (!metadata) return std::nullopt;
  FenceAgent agent;
  for (const AgentParameter& parameter : metadata->parameters)
    agent.parameters[parameter.name] = parameter.default_value;
  for (const AgentAction& action : metadata->actions) {
    agent.actions.insert(action.name);
    if (action.name == "on") agent.unfences = action.automatic;
  }
  if (!agent.can_fence()) return std::nullopt;
  return agent;
}

Objections check_device_use(Shell& shell, const ClusterConfig& config, const FenceDevice& device) {
  const auto installed = installed_fence_agent(shell, device);
  const FenceAgent* agent = installed ? &*installed : nullptr;
  const FenceDevice* before = config.device(device.id);
  std::vector<Finding> known;
  if (before != nullptr && before->agent == device.agent) known = check_fence_device(config, *before, agent);
  Objections found;
  for (const Finding& finding : check_fence_device(config, device, agent)) {
    const bool is_flaw = finding.is_error() && !std::ranges::contains(known, finding.text, &Finding::text);
    found.push_back({Check::device,
                     is_flaw ? Weight::flaw : Weight::warning,
                     {.what = formatted("{}: {}", device.id, finding.text), .fix = finding.fix, .subject = device.id}});
  }
  return found;
}

Outcome<std::vector<TrialFinding>> ask_nodes(Shell& shell, const Invocation& call, const FenceDevice& device) {
  const auto view = DUET_TRY(shell.view());
  auto reply =
      DUET_TRY(ask_devices(shell, call, TryDevice{device}, trial_limit(view->effective, device) + limits::trial_answer,
                           formatted("{}: querying the power state of each machine from both nodes", device.id)));
  if (reply.error) return std::unexpected(to_failure(*reply.error));
  return std::move(reply.trial);
}

Outcome<void> trial_result(Shell& shell, const Outcome<std::vector<TrialFinding>>& findings,
                           const ClusterConfig& config, const FenceDevice& device, bool for_commit) {
  if (!findings) return std::unexpected(findings.error());
  for (const TrialFinding& finding : *findings) {
    if (finding.fault != TrialFault::not_tried) continue;
    shell.warn(formatted("{} was not tested on {}: {}", device.id, config.node_name(finding.node),
                         escape_line(finding.said, 300)));
  }
  const auto view = shell.view();
  auto failed =
      worst_of(*findings, config, device, for_commit, view ? proven_hosts(**view, device) : std::vector<NodeHost>{});
  if (!failed) return {};
  return failure(with_host_command(shell, config, device, std::move(*failed)));
}

Objections check_by_trial(Shell& shell, const Invocation& call, const ClusterConfig& config,
                          const FenceDevice& device) {
  if (is_skipped(call, Check::proof) || shell.is_file()) return {};
  const auto is_new_secret = [](const auto& given) {
    return is_secret(given.first) && !is_secret_reference(given.second);
  };
  if (call.has("dry-run") && std::ranges::any_of(device.parameters, is_new_secret)) {
    return {{Check::proof,
             Weight::warning,
             {.what = formatted("{} was not tested: a dry run does not store its secret on the nodes", device.id)}}};
  }
  return as_flaw(Check::proof, trial_result(shell, ask_nodes(shell, call, device), config, device, true));
}

void warn_unless_fencing_works(Shell& shell, const Invocation& call, const std::set<std::string>& former) {
  const auto view = shell.fetch_view();
  if (!view) {
    return shell.warn("fencing was not tested: " + view.error().what, "when the cluster runs: duet stonith test");
  }
  std::vector<std::string> avoided{former.begin(), former.end()};
  const std::string without = former.empty() ? "" : " without " + join(avoided, " and ");
  for (const Primitive& primitive : view->effective.primitives) {
    // The host may know a floating address, but the node does not keep it.
    if (const std::string address = managed_address(primitive); !address.empty()) avoided.push_back(address);
  }
  for (FenceDevice device : view->effective.devices) {
    if (!device_enabled(device)) continue;
    if (!former.empty() && may_reach_duet_virtd(device)) avoid_sources(device, avoided);
    const auto tried = trial_result(shell, ask_nodes(shell, call, device), view->effective, device);
    if (!tried) shell.warn(formatted("fencing fails{}: {}", without, tried.error().what), tried.error().fix);
  }
}

Objections check_power_state(Shell& shell, const Invocation& call, NodeId node, const std::string& name) {
  if (is_skipped(call, Check::power_state)) return {};
  const auto reply = ask_devices(
      shell, call, AskPowerState{node}, AskPowerState::limit + limits::trial_call,
      formatted("{}: asking its fence devices for the power state, for at most {} s", name, AskPowerState::limit / 1s));
  if (!reply) return {{Check::power_state, Weight::veto, reply.error()}};
  Objections found;
  for (const std::string& note : reply->notes) found.warn(Check::power_state, note);
  if (!reply->error) return found;
  found.push_back({Check::power_state, Weight::veto, to_failure(*reply->error)});
  found.back().text.subject = name;
  return found;
}

}  // namespace duet::cli
