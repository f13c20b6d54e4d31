// SPDX-License-Identifier: Apache-2.0
// See turn_text.hpp.
#include "core/fencing/turn_text.hpp"

#include "core/base/format.hpp"
#include "core/model/options/options.hpp"

namespace duet {

namespace {

const char* why_without_turn(TurnState state) {
  switch (state) {
    case TurnState::unknown:
    case TurnState::promised:
      break;
    case TurnState::no_device:
      return "only duet-virtd gives turns, through fence_xvm or fence_virt";
    case TurnState::older_peer:
      return "one node runs a Duet before 0.7.0";
    case TurnState::delay_is_set:
      return "priority-fencing-delay is set";
    case TurnState::devices_have_delays:
      return "a fence device has a delay of its own";
    case TurnState::delay_is_changing:
      return "the nodes are agreeing on another fencing delay";
    case TurnState::host_is_silent:
      return "its host has not answered the last question for a turn";
    case TurnState::host_lacks_turns:
      return "its host runs fence_virtd, a duet-virtd before 0.7.0, or one with a remote URI or auth=none";
    case TurnState::host_withholds:
      return "for a few seconds, because the node or duet-virtd has just started, or the node was migrated";
  }
  return "it has not reported a host that gives turns";
}

}  // namespace

std::string turn_text(const ClusterView& view, NodeId node) {
  if (view.own_turn == TurnState::unknown || view.state.node(node).membership != Membership::joined) return {};
  const ClusterOptions options = cluster_options(view.effective);
  if (!options.stonith_enabled || options.maintenance_mode) return {};
  TurnState state = node == view.self ? view.own_turn : view.peer_turn;
  // A peer of 0.6.0, and one without such a device, report nothing.
  const bool is_shared = view.own_turn == TurnState::older_peer || view.own_turn == TurnState::no_device;
  if (state == TurnState::unknown && is_shared) state = view.own_turn;
  const std::string name = view.effective.node_name(node);
  if (state == TurnState::promised) {
    return formatted(
        "the host of {0} gives the turn to fence: if {0} hangs or is cut off, it is fenced without a delay", name);
  }
  if (options.priority_fencing_delay == Duration{0})
    return formatted(
        "with priority-fencing-delay=0, {} has neither a turn nor slots, so a split can power both nodes off", name);
  return formatted("the host of {} gives no turn to fence, so the fencing slots apply: {}", name,
                   why_without_turn(state));
}

}  // namespace duet
