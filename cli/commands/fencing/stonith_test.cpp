// SPDX-License-Identifier: Apache-2.0
// stonith test: the whole way of fencing but the last step, from both nodes, with times. No power is switched.

#include <algorithm>
#include <nlohmann/json.hpp>

#include "cli/change/checks/device_trial.hpp"
#include "cli/change/checks/host_groups.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/device_failure.hpp"
#include "cli/words/lookup.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/fencing/trial.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/virt_agent.hpp"
#include "status/json_text.hpp"

namespace duet::cli {

namespace {

using Json = nlohmann::ordered_json;

struct Tried {
  const FenceDevice& device;
  std::vector<TrialFinding> findings;
  std::optional<Failure> failure;
};

/// fence_xvm's monitor is heard by a host and called back by one that has the key.
std::string in_words(const TrialStep& step, const std::string& agent) {
  if (step.question == "status") return formatted("{} {}", escape_line(step.plug, 64), step.off ? "off" : "on");
  if (step.question == "list") return "list of machines";
  return is_virt_agent(agent) ? "host and key" : "answer";
}

std::string line_of(const TrialFinding& finding, const std::string& agent) {
  if (finding.fault == TrialFault::not_tried) return "not tested: " + escape_line(finding.said, 300);
  if (finding.fault != TrialFault::none) return "FAILED";
  std::string line;
  for (const TrialStep& step : trial_steps(finding)) {
    line += formatted("{}{} {} ms", line.empty() ? "" : ", ", in_words(step, agent), step.took_ms);
  }
  return line.empty() ? "works" : line;
}

std::string in_text(const std::vector<Tried>& all, const ClusterConfig& config) {
  std::string text;
  for (const Tried& tried : all) {
    text += formatted("{} ({})\n", tried.device.id, escape_line(tried.device.agent, 64));
    for (const TrialFinding& finding : tried.findings) {
      text += formatted("  {}: {}\n", config.node_name(finding.node), line_of(finding, tried.device.agent));
    }
  }
  return text;
}

Json json_of(const TrialFinding& finding, const ClusterConfig& config) {
  const char* const result = finding.fault == TrialFault::none        ? "works"
                             : finding.fault == TrialFault::not_tried ? "not_tried"
                                                                      : "failed";
  Json steps = Json::array();
  for (const TrialStep& step : trial_steps(finding)) {
    const char* const power = step.question != "status" ? "" : step.off ? "off" : "on";
    steps.push_back({{"question", step.question}, {"machine", step.plug}, {"power", power}, {"took_ms", step.took_ms}});
  }
  return {{"node", config.node_name(finding.node)}, {"result", result}, {"steps", std::move(steps)}};
}

std::string in_json(const std::vector<Tried>& all, const ClusterConfig& config) {
  Json json{{"schema", "duet.stonith-test/1"}, {"works", true}, {"devices", Json::array()}};
  for (const Tried& tried : all) {
    const Failure none;
    const Failure& failure = tried.failure ? *tried.failure : none;
    if (tried.failure) json["works"] = false;
    Json nodes = Json::array();
    for (const TrialFinding& finding : tried.findings) nodes.push_back(json_of(finding, config));
    json["devices"].push_back({{"id", tried.device.id},
                               {"agent", tried.device.agent},
                               {"works", !tried.failure},
                               {"message", failure.what},
                               {"cause", failure.why},
                               {"fix", failure.fix},
                               {"nodes", std::move(nodes)}});
  }
  return json_text(json);
}

/// Those in use; with a node those that fence it.
Outcome<std::vector<const FenceDevice*>> devices_to_try(const ClusterConfig& config, const Invocation& call) {
  const Node* node = nullptr;
  if (!call.args.empty()) {
    auto found = DUET_TRY(find_node(config, call.args[0]));
    node = config.node(found);
  }
  std::vector<const FenceDevice*> devices;
  for (const FenceDevice& device : config.devices) {
    if (device_enabled(device) && (node == nullptr || device_covers(device, *node))) devices.push_back(&device);
  }
  if (!devices.empty()) return devices;
  return failure(
      {.what = node == nullptr ? "there is no fence device" : formatted("no fence device can fence {}", node->name),
       .fix = "duet stonith create --help; duet stonith config"});
}

}  // namespace

Outcome<Exit> stonith_test(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  auto devices = DUET_TRY(devices_to_try(config, call));
  std::vector<Tried> all;
  for (const FenceDevice* device : devices) {
    auto findings = DUET_TRY(ask_nodes(shell, call, *device));
    auto failed = worst_of(findings, config, *device, false, proven_hosts(*view, *device));
    if (failed) failed = with_host_command(shell, config, *device, std::move(*failed));
    all.push_back({*device, std::move(findings), std::move(failed)});
  }
  const auto first = std::find_if(all.begin(), all.end(), [](const Tried& tried) { return tried.failure.has_value(); });
  if (shell.format == Format::json) {
    shell.out(in_json(all, config));
    return first == all.end() ? Exit::ok : Exit::failed;
  }
  shell.out(in_text(all, config));
  if (first == all.end()) return Exit::ok;
  for (auto other = std::next(first); other != all.end(); ++other) {
    if (other->failure) shell.warn(other->failure->what, other->failure->fix);
  }
  return failure(*first->failure);
}

}  // namespace duet::cli
