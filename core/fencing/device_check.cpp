// SPDX-License-Identifier: Apache-2.0
// Finds the settings of a fence device that would fence the wrong machine, fail when needed, or have no effect.
#include "core/fencing/device_check.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/fencing/device_parameters.hpp"
#include "core/fencing/device_use.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/virt_agent.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/reports/finding_codes.hpp"

namespace duet {

namespace {

class DeviceChecker {
 public:
  DeviceChecker(const ClusterConfig& config, const FenceDevice& device, const FenceAgent* agent)
      : config_{config}, device_{device}, agent_{agent} {}

  std::vector<Finding> run() {
    check_agent_kind();
    check_fabric();
    check_actions();
    check_host_parameters();
    check_targets();
    check_duplicates();
    check_timeouts();
    check_delays();
    check_notice();
    return std::move(findings_);
  }

 private:
  void refuse(std::string text, std::string fix) {
    findings_.push_back({Code::config_invalid, Severity::error, device_.id, "", std::move(text), std::move(fix)});
  }
  void warn(std::string text, std::string fix = {}) {
    findings_.push_back({Code::config_doubtful, Severity::warning, device_.id, "", std::move(text), std::move(fix)});
  }
  [[nodiscard]] std::string_view value(std::string_view name) const { return device_parameter(device_, name); }
  /// "NAME=VALUE", safe to print.
  [[nodiscard]] std::string setting(std::string_view name) const {
    return formatted("{}={}", name, escape_line(value(name), 80));
  }

  void check_agent_kind() {
    const std::string& name = device_.agent;
    if (name == "fence_compute" || name == "fence_evacuate") {
      refuse(name + " only notifies OpenStack about a compute node and fences nothing", "use an agent that powers off");
    } else if (name == "fence_dummy") {
      warn("fence_dummy reports success without fencing: a resource can run on both nodes");
    } else if (is_heuristic(device_)) {
      warn(name + " fences nothing; it is used only in a level, to decide whether the devices after it are used",
           "duet stonith level add 1 NODE " + device_.id + " DEVICE");
    } else if (name == "fence_kdump") {
      warn("fence_kdump succeeds only while a node writes a crash dump", "add a second level that powers the node off");
    }
    if (agent_ == nullptr) return;
    if (!agent_->offers("off")) {
      refuse(name + " can neither power a node off nor show that it was reset", "use an agent with the action off");
    } else if (same_word(value("method"), "cycle") && !reboots_by_reset(device_, agent_) && !is_heuristic(device_)) {
      refuse(formatted("with method=cycle, {} can report success before the node is off", name),
             "omit method: Duet powers the node off, verifies that, and powers it on");
    }
  }

  void check_fabric() {
    const auto meta = device_.meta.find("provides");
    const std::string_view in_meta = meta == device_.meta.end() ? std::string_view{} : std::string_view{meta->second};
    for (const std::string_view provides : {value("provides"), in_meta}) {
      if (provides.empty() || same_word(provides, "unfencing")) continue;
      refuse(formatted("provides={} is not supported", escape_line(provides, 80)), "provides=unfencing");
    }
    if (!is_fabric(device_, agent_)) return;
    if (agent_ != nullptr && !agent_->offers("on")) {
      return refuse(device_.agent + " has no action on, so it cannot unfence a node", "omit provides=unfencing");
    }
    warn(
        "it cuts a node off without powering it off: whatever it does not cut, such as an IP address, can stay active "
        "on a node that hangs");
  }

  /// A pcmk_*_action override must mean the same as the action it replaces, because Duet relies on the result.
  void check_actions() {
    const std::string reboot = ascii_lower(value("pcmk_reboot_action"));
    if (!reboot.empty() && reboot != "reboot" && reboot != "off") {
      refuse(setting("pcmk_reboot_action") + " is not supported: Duet cannot know that it ends the node",
             "use reboot or off; pcmk_off_action replaces the power-off itself");
    }
    const std::set<std::string> switching{"off", "on", "reboot", "diag"};
    const std::set<std::string> asking{"status", "monitor", "list", "list-status", "metadata", "validate-all"};
    for (const std::string original : {"off", "on", "status", "monitor", "list"}) {
      const std::string name = "pcmk_" + original + "_action";
      const std::string action = ascii_lower(value(name));
      if (action.empty() || action == original) continue;
      const bool any_question_will_do = original == "monitor" || (original == "list" && action == "list-status");
      if (switching.contains(action) || (asking.contains(action) && !any_question_will_do)) {
        refuse(formatted("{}: that action cannot stand in for {}", setting(name), original), "omit " + name);
      } else if (agent_ != nullptr && !agent_->offers(action) && !agent_->offers(std::string{value(name)})) {
        refuse(formatted("{}: {} has no such action", setting(name), device_.agent), "omit " + name);
      }
    }
  }

  void check_host_parameters() {
    const std::set<std::string> checks{"", "static-list", "dynamic-list", "status", "none"};
    const std::string check = ascii_lower(value("pcmk_host_check"));
    if (!checks.contains(check)) {
      refuse(setting("pcmk_host_check") + " is not valid", "static-list, dynamic-list, status or none");
    } else if (check == "static-list" && !has_host_names(device_)) {
      refuse("pcmk_host_check=static-list, but the device names no node", "add pcmk_host_list or pcmk_host_map");
    }
    const std::string argument{value("pcmk_host_argument")};
    if (agent_ != nullptr && !argument.empty() && argument != "none" && !agent_->declares(argument)) {
      refuse(formatted("{}: {} has no such parameter", setting("pcmk_host_argument"), device_.agent),
             "duet stonith describe " + device_.agent);
    }
    const std::vector<HostMapEntry> map = parse_host_map(value("pcmk_host_map")).value_or(std::vector<HostMapEntry>{});
    check_unique_nodes("pcmk_host_map", map);
    if (map.empty()) return;
    if (argument == "none" || controls_one_machine(device_, agent_)) {
      warn("the plugs in pcmk_host_map have no effect, because the agent does not use them", "use pcmk_host_list");
    } else if (!fixed_plug(device_).empty() && value("pcmk_host_list").empty()) {
      warn(formatted("the plug '{}' has no effect: pcmk_host_map replaces it", escape_line(fixed_plug(device_), 64)));
    }
  }

  void check_unique_nodes(const std::string& name, const std::vector<HostMapEntry>& map) {
    std::set<std::string> seen;
    for (const HostMapEntry& entry : map) {
      if (seen.insert(entry.node).second) continue;
      refuse(formatted("{} names {} twice", name, escape_line(entry.node, 64)),
             name == "pcmk_host_map" ? "several plugs of one node: NODE:PLUG1,PLUG2" : "give each node one delay");
    }
  }

  void check_targets() {
    if (auto flaw = device_flaw(config_, device_, agent_)) return findings_.push_back(std::move(*flaw));
    const std::string_view check = value("pcmk_host_check");
    if (check.empty() || same_word(check, "static-list")) return;
    for (const Node& node : config_.nodes) {
      if (usable_for(config_, device_, agent_, node)) continue;
      warn(formatted("despite {}, the device is not used for {}: nothing shows that it would act on that machine",
                     setting("pcmk_host_check"), node.name));
    }
  }

  /// The parameters that select the machine when `device` fences `node`; empty if the device is unusable for it.
  [[nodiscard]] Attributes machine_of(const FenceDevice& device, const Node& node) const {
    Attributes machine;
    if (!usable_for(config_, device, agent_, node)) return machine;
    const bool by_plug = !controls_one_machine(device, agent_);
    for (const auto& [name, text] : device.parameters) {
      const bool irrelevant = name.starts_with("pcmk_") || name == "delay" || name == "plug" || name == "port";
      if (!irrelevant) machine[name] = text;
    }
    machine["plug"] = by_plug ? device_plugs(device, node).front() : "";
    return machine;
  }

  /// Detects a device that was copied for the second node but still has the first node's address or plug.
  void check_duplicates() {
    for (const FenceDevice& other : config_.devices) {
      if (other.id == device_.id || other.agent != device_.agent) continue;
      for (const Node& node : config_.nodes) {
        const Attributes machine = machine_of(device_, node);
        for (const Node& peer : config_.nodes) {
          if (peer.id == node.id || machine.empty() || machine != machine_of(other, peer)) continue;
          refuse(formatted("it would fence {} through the same machine that {} fences for {}", node.name, other.id,
                           peer.name),
                 "correct the address or plug; to swap those of two devices: --force");
        }
      }
    }
  }

  void check_timeouts() {
    for (const auto& [name, text] : device_.parameters) {
      if (!name.starts_with("pcmk_") || !name.ends_with("_timeout")) continue;
      const auto timeout = parse_duration(text);
      if (!timeout || *timeout == Duration{0}) refuse(setting(name) + " is not a time above 0", "30s, 2min");
    }
    if (!value("stonith-timeout").empty()) {
      warn("stonith-timeout has no effect on a device", "use pcmk_reboot_timeout, or the cluster property");
    }
    if (agent_ == nullptr || !agent_->declares("disable_timeout")) return;
    if (!parse_bool(value("disable_timeout")).value_or(true)) return;
    for (const char* name : {"power_timeout", "shell_timeout", "login_timeout"}) {
      if (value(name).empty()) continue;
      warn(formatted("{} has no effect: under a cluster manager the agent ignores its own timeouts", name),
           "use pcmk_reboot_timeout, or set disable_timeout=false");
    }
  }

  void check_delays() {
    const std::string_view max_text = value("pcmk_delay_max");
    if (!max_text.empty() && !parse_duration(max_text)) refuse(setting("pcmk_delay_max") + " is not a time", "10s");
    const Duration max = parse_duration(max_text).value_or(Duration{0});
    const std::string_view base = value("pcmk_delay_base");
    if (base.empty()) return;
    const auto per_node = parse_node_map(base);
    if (per_node) check_unique_nodes("pcmk_delay_base", *per_node);
    for (const HostMapEntry& entry : per_node.value_or(std::vector<HostMapEntry>{{"", {std::string{base}}}})) {
      const auto delay = parse_duration(entry.plugs.front());
      if (!delay || entry.plugs.size() > 1) {
        refuse(setting("pcmk_delay_base") + " is neither a time nor a time for each node", "5s, \"NODE:5s;NODE2:0s\"");
      } else if (per_node && config_.node(entry.node) == nullptr) {
        warn(formatted("pcmk_delay_base names {}, which is not a node of this cluster", escape_line(entry.node, 64)));
      } else if (max > Duration{0} && *delay > max) {
        warn(formatted("pcmk_delay_base is limited to {}", setting("pcmk_delay_max")));
      }
    }
  }

  void check_notice() {
    if (value("notice").empty()) return;
    const auto wanted = parse_bool(value("notice"));
    if (!wanted) {
      refuse(setting("notice") + " is not valid", "true or false");
    } else if (*wanted && !may_reach_duet_virtd(device_)) {
      warn("notice has no effect unless duet-virtd runs on the host and the device uses its key, as fence_xvm does");
    }
  }

  const ClusterConfig& config_;
  const FenceDevice& device_;
  const FenceAgent* agent_;
  std::vector<Finding> findings_;
};

}  // namespace

std::vector<Finding> check_fence_device(const ClusterConfig& config, FenceDevice device, const FenceAgent* agent) {
  device.meta.erase(target_role_name);  // check a disabled device too: `stonith enable` does not check it again
  return DeviceChecker{config, device, agent}.run();
}

}  // namespace duet
