// SPDX-License-Identifier: Apache-2.0
// See suppose.hpp. Whether a node can be fenced, and which one of two is, comes from the code that duetd runs.
#include "cli/commands/diagnosis/suppose.hpp"

#include <algorithm>

#include "cli/commands/diagnosis/hosts.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/options/option_names.hpp"
#include "core/policy/favoured.hpp"
#include "core/policy/forecast.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::cli {

namespace {

/// What serves against `target` while the `silent` devices do not answer: of a level all devices must, and where there
/// are levels no other device is asked.
ClusterConfig answering(ClusterConfig config, const std::set<ObjectId>& silent, NodeId target) {
  std::erase_if(config.levels, [&](const FenceLevel& level) { return level.target != target; });
  const bool by_levels = !config.levels.empty();
  std::erase_if(config.levels, [&](const FenceLevel& level) {
    return std::any_of(level.devices.begin(), level.devices.end(), [&](const auto& id) { return silent.contains(id); });
  });
  std::erase_if(config.devices, [&](const FenceDevice& device) {
    const bool in_level = std::any_of(config.levels.begin(), config.levels.end(), [&](const FenceLevel& level) {
      return std::ranges::contains(level.devices, device.id);
    });
    return silent.contains(device.id) || (by_levels && !in_level);
  });
  return config;
}

class Supposition {
 public:
  Supposition(Shell& shell, const ClusterView& view, const Invocation& call, ClusterConfig& config, ClusterState& state,
              Simulation& simulation)
      : shell_{shell}, view_{view}, call_{call}, config_{config}, state_{state}, simulation_{simulation} {}

  Outcome<std::set<NodeId>> run() {
    DUET_TRY(lose_hosts());
    if (simulation_.no_node_left) return not_fenced_;
    DUET_TRY(silence_devices());
    for (const auto& [option, value] : call_.options) {
      Outcome<void> good;
      if (option == "fail") good = fail_one(value);
      if (option == "down" || option == "host-down" || option == "standby") good = take_node(option, value);
      DUET_TRY(good);
    }
    if (call_.has("down-link")) {
      DUET_TRY(cut_links());
    }
    return std::move(not_fenced_);
  }

 private:
  /// A prediction for a CIB asks no device.
  [[nodiscard]] std::set<ObjectId> failing(NodeId node) const {
    return call_.has("cib") ? std::set<ObjectId>{} : doctor::failing_devices(config_, view_, *config_.node(node));
  }

  /// True: it is known to be off at once, and `state` is that.
  bool lose(ClusterState& state, NodeId node) const {
    std::set<ObjectId> silent = silent_;
    if (const auto own = lost_with_host_.find(node); own != lost_with_host_.end()) {
      silent.insert(own->second.begin(), own->second.end());
    }
    silent.merge(failing(node));
    return lose_node(answering(config_, silent, node), state, node);
  }

  /// --host-down: the devices that the host takes with it. take_node() does the rest.
  Outcome<void> lose_hosts() {
    if (!call_.has("host-down")) return {};
    const FenceAgents agents = installed_fence_agents(shell_, config_);
    for (const auto& [option, value] : call_.options) {
      if (option != "host-down") continue;
      const auto node = DUET_TRY(find_node(config_, value));
      const doctor::HostDevices lost = doctor::devices_of_host(config_, agents, *config_.node(node));
      if (!lost_with_host_.try_emplace(node, lost.all).second) continue;
      for (const ObjectId& id : lost.all) {
        const char* unless = lost.controllers.contains(id) ? ", unless it has a power supply of its own" : "";
        simulation_.notes.push_back(formatted("{} cannot fence {} without that host{}", id, value, unless));
      }
    }
    const doctor::NodeHosts hosts =
        call_.has("cib") ? doctor::NodeHosts{} : ask_for_hosts(shell_, call_, view_.effective);
    if (const auto address = hosts.common()) {
      simulation_.notes.push_back(doctor::common_host_text(config_, *address));
    } else if (!hosts.are_separate()) {
      simulation_.notes.emplace_back("no fence device tells where the nodes run; the prediction assumes two hosts");
    }
    simulation_.no_node_left = hosts.common() || lost_with_host_.size() == config_.nodes.size();
    return {};
  }

  /// --fence-host-down: all devices, or the named ones.
  Outcome<void> silence_devices() {
    for (const auto& [option, value] : call_.options) {
      if (option != "fence-host-down") continue;
      if (!value.empty()) {
        DUET_TRY(need(config_, value, Wanted::device));
        silent_.insert(value);
        continue;
      }
      for (const auto& device : config_.devices) silent_.insert(device.id);
    }
    for (const Node& node : config_.nodes) {
      ClusterState lost = state_;
      if (lose(lost, node.id)) continue;
      not_fenced_.insert(node.id);
      if (silent_.empty()) continue;
      simulation_.notes.push_back(
          formatted("{} could not be fenced: if it then failed, {} fail over", node.name,
                    has_stateless_marks(config_) ? "only stateless services would" : "its resources would not"));
    }
    return {};
  }

  /// "VIP@server1": it must run there.
  Outcome<void> fail_one(const std::string& what) {
    const auto at = what.find('@');
    if (at == std::string::npos) return usage_failure(formatted("{} names no node", cited(what)), "--fail=ID@NODE");
    const std::string id = what.substr(0, at);
    DUET_TRY(need(config_, id, Wanted::primitive));
    auto node = DUET_TRY(find_node(config_, what.substr(at + 1)));
    const ResourceOnNode* place = view_.state.find(id, node);
    if (place == nullptr || place->activity != Activity::running) {
      return failure({.what = formatted("{} is not running on {}", id, config_.node_name(node)),
                      .fix = formatted("duet status {}", id)});
    }
    kill_resource(config_, state_, id, node);
    return {};
  }

  Outcome<void> take_node(std::string_view option, const std::string& name) {
    auto node = DUET_TRY(find_node(config_, name));
    for (const ObjectId& id : option == "standby" ? std::set<ObjectId>{} : failing(node)) {
      if (lost_with_host_[node].contains(id)) continue;
      simulation_.notes.push_back(formatted("{} cannot fence {}, because it fails its check", id, name));
    }
    if (option == "standby") {
      std::ranges::find(config_.nodes, node, &Node::id)->attributes[standby_name] = "on";
      return {};
    }
    std::vector<std::string> faults;  // the loss makes the state forget them
    for (const UnfencedService& service : unfenced_services(config_)) {
      if (const ServiceNote* fault = takeover_fault(state_, service.members, node))
        faults.push_back(formatted("{}: {}", fault->resource, escape_line(fault->text, 300)));
    }
    const bool is_off = lose(state_, node);
    if (is_off && cluster_options(config_).stonith_enabled) {
      simulation_.steps.push_back({"fence", "", name, "it is unreachable"});
      return {};
    }
    simulation_.waits.append_range(faults);
    if (is_off) return {};
    if (const auto freed = suppose_silence(config_, state_, node); !freed.empty()) {
      simulation_.notes.push_back(
          formatted("{} is unreachable and cannot be fenced: only its stateless services fail over ({}), once "
                    "nobody answers for their addresses",
                    name, join(freed, ", ")));
    } else if (!is_stateless_pair(config_)) {
      simulation_.waits.push_back(
          formatted("{} is unreachable and cannot be fenced: its resources do not fail over", name));
    }
    return {};
  }

  Outcome<std::set<unsigned>> configured_links() {
    auto text = DUET_TRY(shell_.machine().corosync_conf());
    auto conf = setup::read_conf(text);
    if (!conf) return failure(to_failure(conf.error()));
    std::set<unsigned> links;
    for (const auto& node : setup::nodes_of(*conf)) {
      for (const auto& [number, address] : node.addresses) links.insert(number);
    }
    return links;
  }

  Outcome<void> cut_links() {
    auto links = DUET_TRY(configured_links());
    std::set<unsigned> left = links;
    for (const auto& fault : view_.links_down) left.erase(fault.link);
    for (const auto& [option, value] : call_.options) {
      if (option != "down-link") continue;
      const auto number = whole_number(value);
      if (value != "all" && !number)
        return usage_failure(formatted("{} is not a link number", cited(value)), "0 to 7, or all");
      if (value == "all") {
        left.clear();
      } else if (!links.contains(static_cast<unsigned>(*number))) {
        return failure({.code = Exit::not_found, .what = "there is no link " + value, .fix = "duet cluster config"});
      } else {
        left.erase(static_cast<unsigned>(*number));
      }
    }
    const auto together = state_.joined();
    if (together.size() < 2) {
      simulation_.notes.emplace_back("only one node is in the cluster: losing a link has no effect");
    } else if (!left.empty()) {
      simulation_.notes.push_back(
          formatted("the nodes still reach each other over link {}: the cluster does not split", *left.begin()));
    } else {
      part(together[0], together[1]);
    }
    return {};
  }

  /// The nodes lose each other while both run.
  void part(NodeId one, NodeId other) {
    if (!cluster_options(config_).stonith_enabled) {
      simulation_.split = true;
      simulation_.notes.emplace_back("fencing is disabled: the nodes lose contact and both run all resources");
      return;
    }
    const Favoured first = favoured(config_, state_, one, other);
    const NodeId second = first.node == one ? other : one;
    for (const NodeId loser : {second, first.node}) {
      ClusterState after = state_;
      if (!lose(after, loser)) continue;
      state_ = std::move(after);
      const std::string why = loser == second
                                  ? first.why.text
                                  : formatted("{} cannot be fenced and keeps running", config_.node_name(second));
      simulation_.steps.push_back({"fence", "", config_.node_name(loser), "the nodes lose contact; " + why});
      return;
    }
    (is_stateless_pair(config_) ? simulation_.notes : simulation_.waits)
        .emplace_back("the nodes lose contact and neither can be fenced: each keeps its resources, nothing fails over");
    if (has_stateless_marks(config_))
      simulation_.notes.emplace_back(
          "if more than corosync's packets are lost, a stateless service runs on both nodes");
  }

  Shell& shell_;
  const ClusterView& view_;
  const Invocation& call_;
  ClusterConfig& config_;
  ClusterState& state_;
  Simulation& simulation_;
  std::set<ObjectId> silent_;  ///< devices that do not answer
  std::map<NodeId, std::set<ObjectId>> lost_with_host_;
  std::set<NodeId> not_fenced_;
};

}  // namespace

Outcome<std::set<NodeId>> suppose(Shell& shell, const Invocation& call, ClusterConfig& config, ClusterState& state,
                                  Simulation& simulation) {
  auto view = DUET_TRY(shell.view());
  return Supposition{shell, *view, call, config, state, simulation}.run();
}

}  // namespace duet::cli
