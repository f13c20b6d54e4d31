// SPDX-License-Identifier: Apache-2.0
// See hosts.hpp.
#include "core/doctor/hosts.hpp"

#include <algorithm>

#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/fencing/device_use.hpp"
#include "core/fencing/off_time.hpp"
#include "core/fencing/race.hpp"
#include "core/fencing/trial.hpp"
#include "core/fencing/turn_text.hpp"
#include "core/message/cut_off.hpp"
#include "core/message/silent_host.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/config/virt_agent.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/sbd/judgement.hpp"

namespace duet::doctor {

namespace {

bool logs_in_to_host(const FenceDevice& device) {
  return device.agent == "fence_virsh" || device.agent == "fence_vbox";
}

std::string device_names_of(const DeviceLevel& level) {
  std::vector<std::string> names;
  for (const DeviceStep& step : level.steps) {
    if (!std::ranges::contains(names, step.device)) names.push_back(step.device);
  }
  return join(names, ",");
}

void check_host_of(const ClusterView& view, const FenceAgents& agents, const Node& node, Report& report) {
  const auto levels = device_levels(view.effective, node, {}, view.state, agents);
  if (levels.empty()) return;  // reported as a node that no device covers
  const HostDevices lost = devices_of_host(view.effective, agents, node);
  const auto first_without = [&](const std::set<ObjectId>& ids) {
    return std::ranges::find_if(levels, [&](const DeviceLevel& level) {
      return std::ranges::none_of(level.steps, [&](const DeviceStep& step) { return ids.contains(step.device); });
    });
  };
  std::set<ObjectId> unusable = failing_devices(view.effective, view, node);
  unusable.insert(lost.all.begin(), lost.all.end());
  const auto survives = first_without(unusable);
  if (const auto left = first_without(lost.all); left != levels.end() && survives == levels.end()) {
    return report.warning(
        {Code::host_loss_uncovered, node.name}, Area::fence, "",
        formatted("if the host of {} dies, nothing is taken over, because {} fails", node.name, device_names_of(*left)),
        "duet stonith status");
  }
  if (survives != levels.end()) {
    return report.passed(Area::fence, "",
                         formatted("if the host of {} dies, the other node fences it through {} and takes over",
                                   node.name, device_names_of(*survives)));
  }
  const std::vector<std::string> controllers{lost.controllers.begin(), lost.controllers.end()};
  const std::string unless =
      controllers.empty() ? "" : formatted(", unless {} keeps its power", join(controllers, ","));
  const bool has_stateless = has_stateless_marks(view.effective);
  const auto is_address = [](const Primitive& one) { return one.agent.address_parameter() != nullptr; };
  const char* trade = has_stateless || std::ranges::none_of(view.effective.primitives, is_address)
                          ? ""
                          : "; or let a stateless service start without fencing, at the risk of two copies in a split: "
                            "duet resource meta ID requires=nothing";
  // This is only a hint: the cluster is as safe as before, so its monitoring must not start to raise warnings.
  report.hint(
      {Code::host_loss_uncovered, node.name}, Area::fence,
      formatted("if the host of {0} loses power, its fence devices die with it, and nothing {2}is taken over "
                "until 'duet stonith confirm {0}'{1}",
                node.name, unless, has_stateless ? "but stateless services " : ""),
      formatted("add a fencing level that does not need that host, such as fence_sbd or a power switch{}", trade));
}

/// The test that has just run knows better than the view, whose last check can be a minute old.
void name_hosts(const ClusterView& view, const NodeHosts& hosts, Report& report) {
  std::set<std::string> answering;
  for (const Node& node : view.effective.nodes) {
    for (const std::string& address : hosts.of(node.id)) {
      answering.insert(address);
      report.passed(Area::fence, "", formatted("{} runs on the host {}", node.name, escape_line(address, 64)));
    }
    if (const NodeHost* last = host_of(view, node.id); last != nullptr && hosts.of(node.id).empty())
      report.passed(Area::fence, "", formatted("{} was last seen on the host {}", node.name, last->address));
  }
  if (cut_off(view) != nullptr) return;
  for (Finding& silent : silent_host_findings(view)) {
    if (!answering.contains(silent.subject)) report.add(Area::fence, std::move(silent));
  }
}

LevelOffTime level_of(const DelayStatus& status) {
  return {status.devices, status.target, status.took_ms * 1ms};
}

std::string set_delay_command(const LevelOffTime& slowest) {
  return formatted("duet property set priority-fencing-delay={}s", shortest_safe_delay(slowest.took) / 1s);
}

void warn_of_short_delay(const LevelOffTime& slowest, Duration delay, std::string_view why, Report& report) {
  report.warning({Code::fence_delay_short}, Area::fence, "",
                 formatted("{}; with a fencing delay of {}{}, a network split can power both nodes off", slowest.text(),
                           format_duration(delay), why),
                 set_delay_command(slowest));
}

void note_learnt_delay(const DelayStatus& status, Report& report) {
  report.passed(Area::fence, "",
                formatted("{}, so Duet has raised the fencing delay to {}", level_of(status).text(),
                          format_duration(status.learnt_ms * 1ms)));
}

bool has_raised_delay(const ClusterView& view) {
  return view.delay && view.delay->agreed && view.delay->learnt_ms * 1ms == delay_to_learn(level_of(*view.delay)) &&
         !cluster_options(view.effective).priority_fencing_delay;
}

void check_learnt_delay(const ClusterView& view, Report& report) {
  const DelayStatus& status = *view.delay;
  const LevelOffTime slowest = level_of(status);
  const Duration wanted = delay_to_learn(slowest);
  if (2 * slowest.took > learnt_delay_max) {
    warn_of_short_delay(slowest, wanted, ", the longest that Duet chooses", report);
  } else if (has_raised_delay(view)) {
    note_learnt_delay(status, report);
  } else {
    const Duration present =
        std::max<Duration>(status.agreed ? status.learnt_ms * 1ms : 0ms, limits::fence_delay_default);
    const Duration next = std::max(wanted, limits::fence_delay_default);
    report.hint({Code::fence_delay_short}, Area::fence,
                formatted("{}; the fencing delay changes from {} to {} when both nodes have stored that",
                          wanted > Duration{0} ? slowest.text() : "the slow fence device has changed",
                          format_duration(present), format_duration(next)),
                "duet status");
  }
}

void check_off_times(const ClusterView& view, const FenceAgents& agents, const std::vector<ClusterEvent>& events,
                     Report& report) {
  const bool learns = !cluster_options(view.effective).priority_fencing_delay;
  if (learns && view.delay) return check_learnt_delay(view, report);
  auto slowest = slowest_level(view.effective, agents, events);
  if (view.delay && view.delay->took_ms * 1ms > (slowest ? slowest->took : Duration{0})) {  // it outlasts the events
    slowest = level_of(*view.delay);
  }
  const Duration delay = fence_delay(cluster_options(view.effective), Duration{0});
  if (!slowest || delay == Duration{0}) return;  // without slots, the devices' own delays separate the nodes
  if (2 * slowest->took <= delay) {
    return report.passed(Area::fence, "",
                         formatted("{}; the fencing delay of {} is enough", slowest->text(), format_duration(delay)));
  }
  if (!learns) return warn_of_short_delay(*slowest, delay, "", report);
  report.hint({Code::fence_delay_short}, Area::fence,
              formatted("{}; the fencing delay stays {}, because the device has changed since or was not seen to "
                        "answer throughout",
                        slowest->text(), format_duration(delay)),
              "if it is always that slow: " + set_delay_command(*slowest));
}

/// A single duet-virtd lets only one node win a fence race, however slow the power-off, unless a device bypasses it.
bool host_decides_alone(const ClusterConfig& config, const NodeHosts& hosts) {
  return hosts.common() && std::ranges::all_of(config.devices, [](const FenceDevice& device) {
           return !device_enabled(device) || sends_notices(device);
         });
}

/// Uses the nodes' sbd reports, because fence_sbd passes its check even if no sbd daemon reads the disks.
bool can_fence_through_sbd(const ClusterConfig& config, const ClusterState& state, const Node& target) {
  const SbdReport theirs = state.node(target.id).fitness.sbd.value_or(SbdReport{});
  return std::ranges::all_of(config.nodes, [&](const Node& node) {
    const auto& report = state.node(node.id).fitness.sbd;
    return report && sbd::flaw(config, node, *report).empty() && sbd::share_enough_disks(*report, theirs);
  });
}

}  // namespace

bool runs_on_host(const FenceDevice& device) {
  return is_virt_agent(device.agent) || logs_in_to_host(device);
}

void NodeHosts::learn(const ClusterConfig& config, const FenceDevice& device,
                      const std::vector<TrialFinding>& findings) {
  const std::string login{logs_in_to_host(device) ? device_parameter(device, "ip", device_parameter(device, "ipaddr"))
                                                  : ""};
  for (const TrialFinding& finding : findings) {
    for (const TrialStep& step : trial_steps(finding)) {
      const std::string& address = step.host.empty() ? login : step.host;
      if (address.empty() || step.plug.empty() || step.off) continue;
      for (const Node& node : config.nodes) {
        if (device_covers(device, node) && std::ranges::contains(device_plugs(device, node), step.plug)) {
          addresses_[node.id].insert(address);
        }
      }
    }
  }
}

std::set<std::string> NodeHosts::of(NodeId node) const {
  const auto found = addresses_.find(node);
  return found == addresses_.end() ? std::set<std::string>{} : found->second;
}

std::optional<std::string> NodeHosts::common() const {
  if (addresses_.size() < 2) return std::nullopt;
  for (const std::string& address : addresses_.begin()->second) {
    if (addresses_.rbegin()->second.contains(address)) return address;
  }
  return std::nullopt;
}

HostDevices devices_of_host(const ClusterConfig& config, const FenceAgents& agents, const Node& node) {
  HostDevices lost;
  for (const FenceDevice& device : config.devices) {
    if (!device_covers(device, node)) continue;
    const bool is_controller = controls_one_machine(device, find_agent(agents, device.agent));
    if (is_controller) lost.controllers.insert(device.id);
    if (is_controller || runs_on_host(device)) lost.all.insert(device.id);
  }
  return lost;
}

std::set<ObjectId> failing_devices(const ClusterConfig& config, const ClusterView& view, const Node& node) {
  const ClusterState& state = view.state;
  std::set<ObjectId> failing;
  for (const FenceDevice& device : config.devices) {
    const auto known = state.devices.find(device.id);
    if (known == state.devices.end() || !device_enabled(device) || !device_covers(device, node)) continue;
    if (sbd::is_sbd_device(device) && !can_fence_through_sbd(config, state, node)) failing.insert(device.id);
    for (const auto& [by, seen] : known->second.seen) {
      if (by != node.id && !seen.healthy) failing.insert(device.id);
    }
    // A stale plug and an unanswered order are not in the shared state.
    for (const DeviceHealth& health : view.devices) {
      if (health.device == device.id && health.node != node.id && health.known && !health.healthy)
        failing.insert(device.id);
    }
  }
  return failing;
}

std::string common_host_text(const ClusterConfig& config, const std::string& address) {
  std::vector<std::string> names;
  names.reserve(config.nodes.size());
  for (const Node& node : config.nodes) names.push_back(node.name);
  return formatted("{} both run on the host {}: if it dies, no node is left to take over", join(names, " and "),
                   escape_line(address, 64));
}

void check_hosts(const ClusterView& view, const FenceAgents& agents, const NodeHosts& hosts, const EventSource& events,
                 Report& report) {
  const ClusterConfig& config = view.effective;
  if (!cluster_options(config).stonith_enabled || config.devices.empty()) return;
  name_hosts(view, hosts, report);
  if (const auto address = hosts.common()) {
    report.hint({Code::host_shared}, Area::fence, common_host_text(config, *address), "move one node to another host");
  } else {
    if (hosts.are_separate()) report.passed(Area::fence, "", "the nodes run on different hosts");
    for (const Node& node : config.nodes) check_host_of(view, agents, node, report);
  }
  for (const Node& node : config.nodes) {
    if (std::string text = turn_text(view, node.id); !text.empty()) report.passed(Area::fence, "", std::move(text));
  }
  if (!host_decides_alone(config, hosts)) return check_off_times(view, agents, events(), report);
  if (has_raised_delay(view)) note_learnt_delay(*view.delay, report);
}

}  // namespace duet::doctor
