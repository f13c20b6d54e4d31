// SPDX-License-Identifier: Apache-2.0
// See fence_facts.hpp.
#include "core/node/members/fence_facts.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/model/options/lone_start.hpp"
#include "core/replica/membership.hpp"

namespace duet::node {

FenceTarget FenceFacts::of_target(NodeId id, const NodeState& node) const {
  const Node* config = config_.effective().node(id);
  return {.id = id,
          .name = name_of(id),
          .state = node,
          .has_had_a_boot = has_had_a_boot(node),
          .in_group = view_.in_group(id),
          .in_ring = view_.has_machine(id),
          .blocked = filter_.blocked().contains(id),
          .in_maintenance = config != nullptr && node_options(*config).maintenance,
          .new_boot_spoke = join_.has_hello_of_other_boot(id, node.incarnation.boot),
          .loss_witnessed = peer_.saw_machine_loss(),
          .is_being_asked = inquiry_.awaits_first_answer(),
          .heard = peer_.last_heard(id),
          .absent_since = peer_.absent_since()};
}

FenceObserver FenceFacts::of_this_node() const {
  // The group may report the loss from a power-off before the quorum service does. An attempt that ended in between
  // would turn the target's power supplies on again, and so counteract the next attempt.
  const bool quorate = view_.may_decide() || (view_.is_quorate() && fencer_.begun());
  return {.receives_snapshot = channel_.receives_snapshot(),
          .awaits_hellos = channel_.awaits_hellos(),
          .solo = channel_.is_solo(),
          .records_evidence = evidence_.is_pending(),
          .fresh = heartbeat_.is_fresh(),
          .just_woke = step_.follows_pause(),
          .stream_stalled = heartbeat_.is_stalled(),
          .starts_nothing = !transport_.findings().empty() || !config_.is_usable() || state_.fork,
          .in_charge = config_.may_fence(quorate),
          .is_coordinator = acting_coordinator(state_) == self(),
          .is_targeted = planner_.is_targeted(),
          .heard_itself = peer_.last_heard(self()),
          .stalled_until = heartbeat_.stalled_until(),
          .group_changed_at = view_.group_changed_at(),
          .quorate_since = view_.quorate_since()};
}

std::optional<FenceInputs> FenceFacts::membership_inputs() const {
  const auto target = config_.peer();
  const auto node = target ? state_.nodes.find(*target) : state_.nodes.end();
  if (node == state_.nodes.end()) return std::nullopt;
  return FenceInputs{.now = now(),
                     .options = config_.options(),
                     .target = of_target(*target, node->second),
                     .self = of_this_node(),
                     .race = {},
                     .cancelled = config_.fencing_is_cancelled(*target),
                     .begun = fencer_.begun(),
                     .backs_off = fencer_.backs_off(),
                     .lone_start = allows_lone_start(config_.effective())};
}

std::optional<FenceRequest> FenceFacts::cause() {
  auto inputs = membership_inputs();
  if (!inputs) return std::nullopt;
  const NodeId target = inputs->target.id;
  inputs->race = turns_.race_against(target);
  inputs->ordered = manual_.action_against(target, inputs->target.state.incarnation.boot);
  inputs->reported_off = power_.cause();
  inputs->demand = planner_.demand_against(target);
  return decide_fencing(*inputs).request;
}

std::optional<FencingProgress> FenceFacts::startup_wait(Instant at) const {
  if (!step_.knows_boot() || fencer_.progress(at)) return std::nullopt;
  const auto inputs = membership_inputs();
  if (!inputs) return std::nullopt;
  const auto due = startup_fencing_at(*inputs);
  if (!due) return std::nullopt;
  const std::int64_t left_ms = std::max<std::int64_t>((*due - at) / 1ms, 1);
  return FencingProgress{inputs->target.id, CauseKind::startup, "startup-fence-wait, unless it joins", 0, {}, left_ms};
}

void FenceFacts::wake_for_causes(NodeId target) {
  if (const auto absent = peer_.absent_since()) step_.wake_at(*absent + limits::peer_silence);
  if (channel_.awaits_hellos()) {
    step_.wake_at(std::max(view_.group_changed_at(), heartbeat_.stalled_until()) + limits::peer_silence);
  }
  if (const auto until = manual_.valid_until()) step_.wake_at(*until);
  if (const auto heard = peer_.last_heard(target); heard && view_.in_group(target)) {
    step_.wake_at(*heard + limits::peer_silence);
  }
  if (view_.is_quorate() && state_.node(target).unclean && !peer_.saw_machine_loss()) {
    step_.wake_at(*view_.quorate_since() + config_.options().startup_fence_wait);
  }
}

}  // namespace duet::node
