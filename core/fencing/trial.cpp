// SPDX-License-Identifier: Apache-2.0
// The order of the questions, and what each answer proves.
#include "core/fencing/trial.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/uuid.hpp"
#include "core/fencing/answer.hpp"
#include "core/fencing/device_use.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/virt_agent.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/reports/outcome_text.hpp"
#include "core/xvm/host_address.hpp"

namespace duet {

namespace {

/// Seconds that fence_xvm waits for its host; its own 30 would let an administrator wait for what comes in
/// milliseconds.
constexpr const char* xvm_timeout = "4";
constexpr std::size_t names_shown = 20;

std::string words_of(const OpOutcome& outcome, const std::string& output) {
  const bool printed = output.find_first_not_of(" \t\r\n") != std::string::npos;
  if (outcome.status == OpStatus::done && printed) {  // the error is at the end of a long output
    return output.substr(output.size() - std::min(output.size(), limits::text_length));
  }
  if (!outcome.reason.empty()) return outcome.reason;
  if (outcome.status == OpStatus::timed_out) return "its agent timed out";
  if (outcome.status != OpStatus::done)
    return formatted("its agent has no result: {}", op_status_words(outcome.status));
  return formatted("its agent exited with code {} and no message", outcome.exit_code);
}

RunFenceAgent with_short_xvm_timeout(RunFenceAgent call) {
  if (is_virt_agent(call.agent)) call.parameters.emplace("timeout", xvm_timeout);
  return call;
}

std::string names_of(const std::vector<ListedTarget>& targets) {
  std::string names;
  for (std::size_t i = 0; i < targets.size() && i < names_shown; ++i) names += (i == 0 ? "" : ", ") + targets[i].name;
  return targets.size() > names_shown ? names + ", ..." : names;
}

/// "12 monitor", "11 status on Node 1": a line each, the name last since it may have blanks in it. Then
/// "host 1 10.0.0.1" for each step that has a host, by its index.
std::string in_lines(const std::vector<TrialStep>& steps) {
  std::string lines;
  for (const TrialStep& step : steps) {
    lines += formatted("{} {}", step.took_ms, step.question);
    if (!step.plug.empty()) lines += formatted(" {} {}", step.off ? "off" : "on", step.plug);
    lines += '\n';
  }
  for (std::size_t i = 0; i < steps.size(); ++i) {
    if (!steps[i].host.empty()) lines += formatted("host {} {}\n", i, steps[i].host);
  }
  return lines;
}

}  // namespace

std::vector<TrialStep> trial_steps(const TrialFinding& finding) {
  std::vector<TrialStep> steps;
  if (finding.fault != TrialFault::none) return steps;
  std::istringstream lines{finding.said};
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words{line};
    TrialStep step;
    std::string state;
    if (std::size_t index = 0; line.starts_with("host ")) {
      if (words >> state >> index && index < steps.size()) words >> steps[index].host;
      continue;
    }
    if (!(words >> step.took_ms >> step.question)) break;
    if (words >> state) std::getline(words >> std::ws, step.plug);
    step.off = state == "off";
    steps.push_back(std::move(step));
  }
  return steps;
}

Duration trial_limit(const ClusterConfig& config, const FenceDevice& device) {
  Duration limit = limits::trial_call + monitor_call(config, device, 0).timeout + list_call(config, device, 0).timeout;
  for (const Node& node : config.nodes) {
    for (const DeviceStep& step : device_steps(config, device, node)) limit += step.status_timeout;
  }
  return limit;
}

DeviceTrial::DeviceTrial(const ClusterConfig& config, FenceDevice device, Trier trier)
    : config_{config}, device_{std::move(device)}, trier_{std::move(trier)} {
  device_.meta.erase(target_role_name);  // a disabled device is tested as it would be used
  asks_for_targets_ = std::none_of(config_.nodes.begin(), config_.nodes.end(),
                                   [this](const Node& node) { return device_names(device_, node); });
}

bool DeviceTrial::offers(const std::string& action) const {
  return !agent_ || agent_->offers(action);
}

std::optional<RunFenceAgent> DeviceTrial::next() const {
  if (finding_) return std::nullopt;
  switch (phase_) {
    case Phase::metadata:
      return RunFenceAgent{0, device_.agent, "metadata", {}, limits::trial_call};
    case Phase::monitor:
      return with_short_xvm_timeout(monitor_call(config_, device_, 0));
    case Phase::list:
      return with_short_xvm_timeout(list_call(config_, device_, 0));
    case Phase::status:
      break;
  }
  const Plug& plug = plugs_[plug_];
  return with_short_xvm_timeout(
      agent_call(plug.step, plug.node_name, plug.step.status_action, plug.step.status_timeout, 0));
}

void DeviceTrial::ended(const OpOutcome& outcome, const std::string& output, const std::set<NodeId>& alive) {
  if (finding_) return;
  switch (phase_) {
    case Phase::metadata:
      if (outcome.status == OpStatus::not_installed) return found(TrialFault::no_agent, nullptr, outcome.reason);
      agent_ = parse_fence_agent(output);
      phase_ = Phase::monitor;
      return;
    case Phase::monitor:
      return monitor_ended(outcome, output);
    case Phase::list:
      return list_ended(outcome, output);
    case Phase::status:
      return status_ended(outcome, output, alive);
  }
}

void DeviceTrial::monitor_ended(const OpOutcome& outcome, const std::string& output) {
  // The monitor of fence_scsi fails until this node is unfenced; then the status of each plug has to prove the device.
  const bool may_fail = is_fabric(device_, agent()) && offers("status") && outcome.status == OpStatus::done;
  if (exited_with(outcome, 0)) {
    steps_.push_back({.question = "monitor", .took_ms = outcome.took_ms});
  } else if (!may_fail) {
    return found(TrialFault::no_answer, nullptr, words_of(outcome, output));
  }
  if (agent_ ? agent_->offers("list") : asks_for_targets_) {
    phase_ = Phase::list;
  } else {
    ask_status();
  }
}

void DeviceTrial::list_ended(const OpOutcome& outcome, const std::string& output) {
  if (exited_with(outcome, 0)) {
    listed_ = parse_target_list(output);
    steps_.push_back({.question = "list", .took_ms = outcome.took_ms});
  } else if (asks_for_targets_ && agent_) {
    return found(TrialFault::no_answer, nullptr, words_of(outcome, output));
  }
  ask_status();
}

void DeviceTrial::collect_plugs() {
  for (const Node& node : config_.nodes) {
    if (!usable_for(config_, device_, agent(), node)) continue;
    for (DeviceStep& step : device_steps(config_, device_, node, agent())) {
      // Without a map the device is for those nodes that it lists (agents.md 4.2, dynamic-list).
      if (!device_names(device_, node) && !listed_.empty() && !lists(listed_, step.plug)) continue;
      const std::string name = step.plug;
      plugs_.push_back({node.id, node.name, name, std::move(step)});
    }
  }
}

void DeviceTrial::ask_status() {
  collect_plugs();
  if (plugs_.empty()) {
    const Plug none;
    return found(TrialFault::unknown_plug, &none, names_of(listed_));
  }
  check_identity();
  if (finding_) return;
  if (!offers("status")) return proven();
  phase_ = Phase::status;
}

/// The list has the UUID of this very machine: then its name there must be a plug of this node.
void DeviceTrial::check_identity() {
  const auto me = std::find_if(listed_.begin(), listed_.end(), [this](const ListedTarget& target) {
    return same_machine(target.uuid, trier_.machine_uuid);
  });
  if (me == listed_.end()) return;
  const Plug* own = nullptr;
  const Plug* other = nullptr;
  for (const Plug& plug : plugs_) {
    const bool is_me = lists({*me}, plug.name);
    if (is_me && plug.node == trier_.self) return;
    if (is_me) other = &plug;
    // A plug that is no machine at all is told by the question for its power state.
    if (plug.node == trier_.self && lists(listed_, plug.name)) own = &plug;
  }
  const Plug* wrong = other != nullptr ? other : own;
  if (wrong != nullptr) found(TrialFault::other_machine, wrong, me->uuid + "\n" + me->name);
}

void DeviceTrial::status_ended(const OpOutcome& outcome, const std::string& output, const std::set<NodeId>& alive) {
  Plug& plug = plugs_[plug_];
  plug.off = exited_with(outcome, status_off);
  if (!plug.off && !exited_with(outcome, status_on)) {
    return found(TrialFault::no_power_state, &plug, words_of(outcome, output));
  }
  // A host that does not know a machine may call it off.
  if (plug.off && !listed_.empty() && !lists(listed_, plug.name)) {
    return found(TrialFault::unknown_plug, &plug, names_of(listed_));
  }
  const NodeId node = plug.node;
  const bool last_of_node = plug_ + 1 == plugs_.size() || plugs_[plug_ + 1].node != node;
  const bool all_off =
      std::all_of(plugs_.begin(), plugs_.end(), [node](const Plug& one) { return one.node != node || one.off; });
  // A running node is off at a fabric device until it has unfenced itself.
  if (last_of_node && all_off && alive.contains(node) && !plug.step.fabric) {
    return found(TrialFault::alive_but_off, &plug, {});
  }
  steps_.push_back({"status", plug.name, plug.off, outcome.took_ms, xvm::host_address_in(output)});
  if (++plug_ == plugs_.size()) proven();
}

void DeviceTrial::proven() {
  found(TrialFault::none, nullptr, in_lines(steps_));
}

void DeviceTrial::give_up(TrialFault fault, std::string why) {
  if (!finding_) found(fault, nullptr, std::move(why));
}

void DeviceTrial::found(TrialFault fault, const Plug* plug, std::string said) {
  finding_ = TrialFinding{trier_.self, fault, plug == nullptr ? "" : plug->node_name, plug == nullptr ? "" : plug->name,
                          std::move(said)};
}

}  // namespace duet
