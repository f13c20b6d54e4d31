// SPDX-License-Identifier: Apache-2.0
// A fence device as it is used against one target: which agent with which parameters, in which order of levels.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/fencing/agent.hpp"
#include "core/message/exec.hpp"
#include "core/model/config/config.hpp"
#include "core/model/config/power_state.hpp"
#include "core/model/state/state.hpp"

namespace duet {

/// One plug of one device. Every one of a level must be off.
struct DeviceStep {
  ObjectId device;
  std::string agent;
  std::string plug;       ///< by which the device knows the target; also if the agent is not told
  Attributes parameters;  ///< for the agent: no pcmk_*, exactly one of plug and port (agents.md 4.3)
  std::string off_action = "off";
  std::string on_action = "on";
  std::string status_action = "status";
  bool on_wanted = true;                ///< false: pcmk_reboot_action=off
  Duration off_timeout{60s};            ///< pcmk_off_timeout, else pcmk_reboot_timeout, else stonith-timeout
  Duration on_timeout{60s};             ///< pcmk_on_timeout, else as above
  Duration status_timeout{60s};         ///< pcmk_status_timeout, else as above
  Duration delay_base{0};               ///< pcmk_delay_base, and a share of pcmk_delay_max
  Duration reboot_timeout{60s};         ///< pcmk_reboot_timeout, else stonith-timeout
  bool resets = false;                  ///< its agent's reboot is a reset, which off and on cannot replace (fence_sbd)
  bool heuristic = false;               ///< see is_heuristic()
  bool fabric = false;                  ///< see is_fabric()
  OffTrust off_trust = OffTrust::none;  ///< before a power-off
  Duration agent_delay{0};              ///< the agent's own `delay`, for which it waits before each power-off

  /// Whether the step is meant to end the machine, rather than to cut it off or only to decide.
  [[nodiscard]] bool is_supply() const { return !fabric && !heuristic; }
};

/// Devices of one level, all of which must succeed.
struct DeviceLevel {
  std::uint32_t level = 0;
  std::vector<DeviceStep> steps;

  /// How long Duet waits before it uses the level: the longest delay_base of its steps.
  [[nodiscard]] Duration delay() const;
  /// The number of its steps that fence, rather than only decide.
  [[nodiscard]] std::ptrdiff_t fencing_steps() const;
};

/// Configured levels for the target in ascending order; without any, each device that covers it is a level of its own,
/// the one with the highest `priority` first, else in configuration order.
/// `salt` spreads pcmk_delay_max (no chance in the core): the same salt gives the same delay. `state` tells which
/// devices do not have the target in their list; those are left out, and so is each that is not usable_for() it.
[[nodiscard]] std::vector<DeviceLevel> device_levels(const ClusterConfig& config, const Node& target,
                                                     std::string_view salt, const ClusterState& state = {},
                                                     const FenceAgents& agents = {});

/// By how much the delays before a node is off can differ between the nodes: pcmk_delay_base, pcmk_delay_max, and the
/// pauses of the agents themselves.
struct DelaySpread {
  Duration first{0};   ///< of the level that is tried first
  Duration later{0};   ///< of all others together
  Duration common{0};  ///< the part of the first level's delay that both nodes have
};
[[nodiscard]] DelaySpread delay_spread(const ClusterConfig& config, const ClusterState& state,
                                       const FenceAgents& agents);

/// How long an administrator's request to fence `target` stays valid: at least twice stonith-timeout, and long enough
/// for the slowest device to power off and verify.
[[nodiscard]] Duration fence_request_limit(const ClusterConfig& config, const Node& target);

/// How this device alone would be used against the target, one step for each of its plugs: also while it is disabled
/// or in no level, so that it can be tried.
[[nodiscard]] std::vector<DeviceStep> device_steps(const ClusterConfig& config, const FenceDevice& device,
                                                   const Node& target, const FenceAgent* agent = nullptr);

/// Identifies the outlet by what its agent is told. Timeouts, delays and the device's name do not change it.
[[nodiscard]] std::uint64_t outlet_digest(const DeviceStep& step);

/// A call of the agent for a step.
[[nodiscard]] RunFenceAgent agent_call(const DeviceStep& step, const std::string& target_name,
                                       const std::string& action, Duration timeout, std::uint64_t run);

/// A question for the power state for which fence_xvm waits only 2 s, whatever the device says: a host that lives
/// answers in milliseconds.
[[nodiscard]] RunFenceAgent quick_status_call(const DeviceStep& step, const std::string& target_name,
                                              std::uint64_t run);

/// The health check of a device (`monitor`), with pcmk_monitor_timeout, else the time-out of its monitor operation.
[[nodiscard]] RunFenceAgent monitor_call(const ClusterConfig& config, const FenceDevice& device, std::uint64_t run);

/// The question which machines it can switch (`list`), with pcmk_list_timeout, else stonith-timeout.
[[nodiscard]] RunFenceAgent list_call(const ClusterConfig& config, const FenceDevice& device, std::uint64_t run);

/// How often it is checked: the interval of its monitor operation, else 60 s.
[[nodiscard]] Duration monitor_interval(const FenceDevice& device);

/// Over everything of the configuration that a health check of the device depends on: while it stays the same, the last
/// check still speaks for the device.
[[nodiscard]] std::uint64_t device_fingerprint(const ClusterConfig& config, const FenceDevice& device);

}  // namespace duet
