// SPDX-License-Identifier: Apache-2.0
// From a configured fence device to the parameters that its agent gets.
#include "core/fencing/device.hpp"

#include <algorithm>

#include "core/base/digest.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/mutant.hpp"
#include "core/base/text.hpp"
#include "core/fencing/device_parameters.hpp"
#include "core/fencing/device_use.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/virt_agent.hpp"
#include "core/model/options/options.hpp"
#include "core/model/score.hpp"

namespace duet {

namespace {

constexpr Duration monitor_interval_default{60s};

Duration duration_parameter(const FenceDevice& device, std::string_view name, Duration fallback) {
  const std::string_view text = device_parameter(device, name);
  if (text.empty()) return fallback;
  const auto parsed = parse_duration(text);
  return parsed ? *parsed : fallback;
}

/// No agent can answer within 0 s.
Duration timeout_parameter(const FenceDevice& device, std::string_view name, Duration fallback) {
  const Duration timeout = duration_parameter(device, name, fallback);
  return timeout > Duration{0} ? timeout : fallback;
}

/// pcmk_delay_base may name targets: "n1:5s;n2:0s".
Duration delay_base(const FenceDevice& device, const Node& target) {
  const std::string_view text = device_parameter(device, "pcmk_delay_base");
  if (text.find_first_of(":=") == std::string::npos) return duration_parameter(device, "pcmk_delay_base", Duration{0});
  const auto entries = parse_node_map(text);
  if (!entries) return Duration{0};
  for (const HostMapEntry& entry : *entries) {
    if (entry.node != target.name) continue;
    const auto parsed = parse_duration(entry.plugs.front());
    return parsed ? *parsed : Duration{0};
  }
  return Duration{0};
}

/// The shortest and the longest one.
std::pair<Duration, Duration> delay_range(const FenceDevice& device, const Node& target) {
  const Duration base = delay_base(device, target);
  const Duration max = duration_parameter(device, "pcmk_delay_max", Duration{0});
  if (max == Duration{0}) return {base, base};
  return {std::min(base, max), max};
}

Duration agent_pause(const FenceDevice& device, const FenceAgent* agent, const std::string& name) {
  const std::string_view text = effective_parameter(device, agent, name);
  return text.empty() ? Duration{0} : parse_duration(text).value_or(Duration{0});
}

/// The longest that the agent itself waits before it powers off. The agents' library adds up to a second to `delay`.
Duration longest_agent_delay(const FenceDevice& device, const FenceAgent* agent) {
  const Duration delay = agent_pause(device, agent, "delay");
  return delay + (delay > Duration{0} ? 1s : 0s) + agent_pause(device, agent, "random_sleep_range");
}

/// The longest that configured pauses can add up to before the level has cut the last supply.
Duration longest_level_delay(const ClusterConfig& config, const DeviceLevel& level, const Node& target,
                             const FenceAgents& agents) {
  Duration before{0};
  Duration in_agents{0};
  for (const DeviceStep& step : level.steps) {
    const FenceDevice& device = *config.device(step.device);
    const FenceAgent* agent = find_agent(agents, device.agent);
    before = std::max(before, delay_range(device, target).second);
    in_agents += longest_agent_delay(device, agent);
    if (&step != &level.steps.back()) in_agents += agent_pause(device, agent, "power_wait");
  }
  return before + in_agents;
}

/// Fixed part plus a share of the rest up to pcmk_delay_max, in whole seconds as the field does
/// (agents.md 4.4).
Duration configured_delay(const FenceDevice& device, const Node& target, std::string_view salt) {
  const auto [base, max] = delay_range(device, target);
  QuickDigest digest;
  digest.add(salt);
  digest.add(device.id);
  const auto seconds = static_cast<std::uint64_t>((max - base) / 1s) + 1;
  return base + Duration{1s} * static_cast<std::int64_t>(digest.value() % seconds);
}

Attributes agent_parameters(const FenceDevice& device) {
  Attributes out;
  for (const auto& [name, value] : device.parameters) {
    const bool ours = name.starts_with("pcmk_") || name == "action" || name == "provides" ||
                      name == "stonith-timeout" || name == "notice";
    if (!ours) out[name] = value;
  }
  return out;
}

DeviceStep make_step(const ClusterConfig& config, const FenceDevice& device, const FenceAgent* agent,
                     const Node& target, const std::string& plug, std::string_view salt) {
  // Off, status and on together are the reboot, so each may take as long as a reboot may.
  const Duration reboot_timeout =
      timeout_parameter(device, "pcmk_reboot_timeout", cluster_options(config).stonith_timeout);
  DeviceStep step;
  step.device = device.id;
  step.agent = device.agent;
  step.plug = plug;
  step.parameters = agent_parameters(device);
  const bool only_port_declared = agent != nullptr && agent->declares("port") && !agent->declares("plug");
  const bool uses_port = only_port_declared || (step.parameters.contains("port") && !step.parameters.contains("plug"));
  const std::string argument{device_parameter(device, "pcmk_host_argument", uses_port ? "port" : "plug")};
  if (argument != "none") {  // else what is configured stays as it is
    step.parameters.erase("plug");
    step.parameters.erase("port");
    step.parameters[argument] = plug;
  }
  step.off_action = device_parameter(device, "pcmk_off_action", "off");
  step.on_action = device_parameter(device, "pcmk_on_action", "on");
  step.status_action = device_parameter(device, "pcmk_status_action", "status");
  step.on_wanted = !same_word(device_parameter(device, "pcmk_reboot_action"), "off");
  step.resets = reboots_by_reset(device, agent);
  step.fabric = is_fabric(device, agent);
  step.heuristic = is_heuristic(device);
  // A fabric device says "off" of a running node whose port is closed.
  if (!step.fabric || mutant::active("PM16")) {
    step.off_trust = trusts_every_off(config) ? OffTrust::full : known_off_trust(device);
  }
  step.reboot_timeout = reboot_timeout + longest_agent_delay(device, agent);
  step.off_timeout = timeout_parameter(device, "pcmk_off_timeout", reboot_timeout) + longest_agent_delay(device, agent);
  step.on_timeout = timeout_parameter(device, "pcmk_on_timeout", reboot_timeout);
  step.status_timeout = timeout_parameter(device, "pcmk_status_timeout", reboot_timeout);
  step.delay_base = configured_delay(device, target, salt);
  step.agent_delay = agent_pause(device, agent, "delay");
  return step;
}

void append_steps(const ClusterConfig& config, const FenceDevice& device, const FenceAgent* agent, const Node& target,
                  std::string_view salt, DeviceLevel& level) {
  for (const std::string& plug : device_plugs(device, target)) {
    level.steps.push_back(make_step(config, device, agent, target, plug, salt));
  }
}

/// The meta attribute `priority` of the devices says which is tried first.
std::vector<const FenceDevice*> by_priority(const ClusterConfig& config) {
  const auto priority = [](const FenceDevice* device) {
    const auto found = device->meta.find("priority");
    return found == device->meta.end() ? Score{} : Score::parse(found->second).value_or(Score{});
  };
  std::vector<const FenceDevice*> devices;
  for (const FenceDevice& device : config.devices) devices.push_back(&device);
  std::stable_sort(devices.begin(), devices.end(),
                   [&](const auto* a, const auto* b) { return priority(a) > priority(b); });
  return devices;
}

}  // namespace

std::vector<DeviceLevel> device_levels(const ClusterConfig& config, const Node& target, std::string_view salt,
                                       const ClusterState& state, const FenceAgents& agents) {
  const auto usable = [&](const FenceDevice& device) {
    return usable_for(config, device, find_agent(agents, device.agent), target) &&
           !lists_without(device, target, state);
  };
  std::vector<DeviceLevel> levels;
  bool has_topology = false;
  for (const FenceLevel& configured : config.levels) {
    if (configured.target != target.id) continue;
    has_topology = true;
    DeviceLevel level{configured.level, {}};
    bool complete = true;
    for (const ObjectId& id : configured.devices) {
      const FenceDevice* device = config.device(id);
      complete = complete && device != nullptr && usable(*device);
      if (complete) append_steps(config, *device, find_agent(agents, device->agent), target, salt, level);
    }
    // A level switches off all power supplies of a node: without one of its devices it proves nothing.
    if (complete && level.fencing_steps() > 0) levels.push_back(std::move(level));
  }
  std::sort(levels.begin(), levels.end(), [](const auto& a, const auto& b) { return a.level < b.level; });
  if (has_topology) return levels;
  for (const FenceDevice* device : by_priority(config)) {
    if (!usable(*device) || is_heuristic(*device)) continue;
    DeviceLevel level{static_cast<std::uint32_t>(levels.size() + 1), {}};
    append_steps(config, *device, find_agent(agents, device->agent), target, salt, level);
    levels.push_back(std::move(level));
  }
  return levels;
}

Duration DeviceLevel::delay() const {
  Duration longest{0};
  for (const DeviceStep& step : steps) longest = std::max(longest, step.delay_base);
  return longest;
}

std::ptrdiff_t DeviceLevel::fencing_steps() const {
  return std::count_if(steps.begin(), steps.end(), [](const DeviceStep& step) { return !step.heuristic; });
}

DelaySpread delay_spread(const ClusterConfig& config, const ClusterState& state, const FenceAgents& agents) {
  Duration shortest = Duration::max();
  Duration longest{0};
  Duration later{0};
  for (const Node& target : config.nodes) {
    const std::vector<DeviceLevel> levels = device_levels(config, target, {}, state, agents);
    if (levels.empty()) continue;
    const FenceDevice& first = *config.device(levels.front().steps.front().device);
    const Duration agent_delay = agent_pause(first, find_agent(agents, first.agent), "delay");
    shortest = std::min(shortest, delay_range(first, target).first + agent_delay);
    longest = std::max(longest, longest_level_delay(config, levels.front(), target, agents));
    Duration total{0};
    for (std::size_t i = 1; i < levels.size(); ++i) total += longest_level_delay(config, levels[i], target, agents);
    later = std::max(later, total);
  }
  const Duration common = std::min(shortest, longest);
  return {longest - common, later, common};
}

Duration fence_request_limit(const ClusterConfig& config, const Node& target) {
  Duration limit = 2 * cluster_options(config).stonith_timeout;
  for (const DeviceLevel& level : device_levels(config, target, {})) {
    for (const DeviceStep& step : level.steps) {
      limit = std::max({limit, step.off_timeout + step.status_timeout, 2 * step.reboot_timeout});
    }
  }
  return limit;
}

std::vector<DeviceStep> device_steps(const ClusterConfig& config, const FenceDevice& device, const Node& target,
                                     const FenceAgent* agent) {
  DeviceLevel level;
  append_steps(config, device, agent, target, {}, level);
  return std::move(level.steps);
}

std::uint64_t outlet_digest(const DeviceStep& step) {
  QuickDigest digest;
  digest.add(step.agent);
  digest.add(step.plug);
  digest.add(step.status_action);
  for (const auto& [name, value] : step.parameters) {
    // The choice between these two names depends on the metadata, which a new duetd does not have at once.
    if ((name == "plug" || name == "port") && value == step.plug) continue;
    digest.add(name);
    digest.add(value);
  }
  return digest.value();
}

RunFenceAgent agent_call(const DeviceStep& step, const std::string& target_name, const std::string& action,
                         Duration timeout, std::uint64_t run) {
  RunFenceAgent call;
  call.run = run;
  call.agent = step.agent;
  call.action = action;
  call.parameters = step.parameters;
  call.parameters["nodename"] = target_name;
  call.timeout = timeout;
  return call;
}

RunFenceAgent quick_status_call(const DeviceStep& step, const std::string& target_name, std::uint64_t run) {
  RunFenceAgent call = agent_call(step, target_name, step.status_action, step.status_timeout, run);
  if (is_virt_agent(step.agent)) call.parameters["timeout"] = "2";
  return call;
}

RunFenceAgent monitor_call(const ClusterConfig& config, const FenceDevice& device, std::uint64_t run) {
  const Duration usual = operation_timeout(config, device.operations, "monitor", monitor_interval(device));
  return {run, device.agent, std::string{device_parameter(device, "pcmk_monitor_action", "monitor")},
          agent_parameters(device), duration_parameter(device, "pcmk_monitor_timeout", usual)};
}

RunFenceAgent list_call(const ClusterConfig& config, const FenceDevice& device, std::uint64_t run) {
  const Duration usual = cluster_options(config).stonith_timeout;
  return {run, device.agent, std::string{device_parameter(device, "pcmk_list_action", "list")},
          agent_parameters(device), timeout_parameter(device, "pcmk_list_timeout", usual)};
}

Duration monitor_interval(const FenceDevice& device) {
  Duration interval = monitor_interval_default;
  for (const Operation& operation : device.operations) {
    if (operation.is_recurring_monitor()) interval = operation.interval;
  }
  return interval;
}

std::uint64_t device_fingerprint(const ClusterConfig& config, const FenceDevice& device) {
  QuickDigest digest;
  digest.add(device.agent);
  // The host map and its kin say which node a proof is about, though the agent does not see them.
  for (const auto& [name, value] : device.parameters) {
    digest.add(name);
    digest.add(value);
  }
  digest.add(static_cast<std::uint64_t>(monitor_interval(device).count()));
  digest.add(static_cast<std::uint64_t>(monitor_call(config, device, 0).timeout.count()));
  digest.add(std::uint64_t{device_enabled(device)});
  return digest.value();
}

}  // namespace duet
