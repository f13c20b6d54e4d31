// SPDX-License-Identifier: Apache-2.0
// See advice.hpp. Bringing the node back is safest, then a fencing, which is verified, then a manual confirmation.
#include "status/advice.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/message/cut_off.hpp"
#include "core/message/silent_host.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/options/lone_start.hpp"

namespace duet::cli {

namespace {

/// With lone-start the advice is --off: a node that reboots during a network split would fence this one.
std::string fence_command(const ClusterView& view, const Node& node) {
  return formatted("duet stonith fence {}{}", node.name, allows_lone_start(view.effective) ? " --off" : "");
}

std::vector<std::string> ways_out(const ClusterView& view, const Node& node, const NodeState& state) {
  const bool waits = view.waiting_for_all && !view.quorate;
  const bool can_fence = node_covered(view.effective, node, view.state);
  std::vector<std::string> ways{state.unclean && !state.in_corosync
                                    ? formatted("start or reconnect {}", node.name)
                                    : formatted("once {} is up, run there: duet cluster start", node.name)};
  const bool holds_nothing = state.evidence ? state.evidence->left_running.empty() : !state.unclean && !state.in_ledger;
  if (holds_nothing) {
    if (waits) ways.emplace_back("continue without it: duet quorum unblock");
    return ways;
  }
  const ClusterOptions options = cluster_options(view.effective);
  // Quorum helps only if a fencing follows from it.
  if (waits && can_fence && !state.evidence && options.stonith_enabled && !options.maintenance_mode) {
    ways.emplace_back("have it fenced after startup-fence-wait: duet quorum unblock");
  }
  if (const NodeHost* host = silent_host_of(view, node.id)) {
    ways.push_back(formatted("bring back its host {} or the fence daemon there, then: {}", host->address,
                             fence_command(view, node)));
  } else if (can_fence) {
    const bool has_failed = std::ranges::contains(view.fencing, node.id, &FencingProgress::target);
    ways.push_back((has_failed ? "repair its fence device, then: " : "fence it now: ") + fence_command(view, node));
  }
  ways.push_back("if it is certainly off: duet stonith confirm " + node.name);
  return ways;
}

}  // namespace

bool is_being_fenced(const ClusterView& view, NodeId node) {
  return std::ranges::any_of(view.fencing, [&](const FencingProgress& progress) {
    const bool lacks_device = progress.next_try_ms > 0 && !progress.last_error.empty();
    return progress.target == node && progress.attempts == 0 && !lacks_device;
  });
}

std::vector<std::string> missing_node_advice(const ClusterView& view, NodeId node) {
  const Node* config = view.effective.node(node);
  const auto state = view.state.nodes.find(node);
  if (config == nullptr || state == view.state.nodes.end()) return {};
  if (state->second.membership != Membership::absent && !state->second.unclean) return {};
  // Without corosync the peer's state is unknown, and the peer may well be running the services.
  if (!view.corosync_connected) return {formatted("to resolve: on {}: systemctl start corosync", view.node_name)};
  if (node == view.self) return {};
  if (const Finding* own = cut_off(view); own != nullptr && !state->second.evidence)
    return {formatted("{} may be healthy, because {}", config->name, own->text), "to resolve: " + own->fix};
  if (is_being_fenced(view, node)) {
    const FencingProgress& progress = view.fencing.front();
    if (progress.cause != CauseKind::startup || progress.next_try_ms == 0) return {};
    return {"to fence it now: " + fence_command(view, *config)};
  }
  std::vector<std::string> lines = ways_out(view, *config, state->second);
  for (std::string& line : lines) line.insert(0, &line == &lines.front() ? "to resolve: " : "or ");
  return lines;
}

std::string doubt_about_fencing(const ClusterView& view, NodeId node) {
  const Node* target = view.effective.node(node);
  if (const NodeHost* host = silent_host_of(view, node))
    return formatted("Its host {} does not answer, so the fencing may fail.", host->address);
  std::string doubt;
  for (const DeviceHealth& health : view.devices) {
    if (health.node != view.self || (health.known && health.healthy)) continue;
    const FenceDevice* device = view.effective.device(health.device);
    if (device == nullptr || target == nullptr || !device_enabled(*device) || !device_covers(*device, *target))
      continue;
    if (health.known) return formatted("Fence device {0} is failing and needs repair: duet why {0}", device->id);
    doubt = formatted("Fence device {} has not answered yet, so the fencing may fail.", device->id);
  }
  return doubt;
}

}  // namespace duet::cli
