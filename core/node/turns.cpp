// SPDX-License-Identifier: Apache-2.0
// Of two nodes that fence each other one must be off before the other one shoots (S5): each has its turn (ADR 0037).
//
//   delays after the loss   0          1              2          3           4          5           6 ...
//                           favoured   not favoured   lower id   higher id   lower id   higher id   lower id
//                                                     `- if it cannot know -´
//                                                                `- who has missed its turn takes its next one
#include <algorithm>

#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/node/impl.hpp"
#include "core/policy/favoured.hpp"

namespace duet {

namespace {

/// Between the last message and the loss, above corosync's own times: a tick's interval, and a loaded machine.
constexpr Duration usual_lateness = 3s;
/// What must be left of the other node's delay for it to be off before that ends; libvirt takes 1.7 s in the lab.
constexpr Duration usual_fencing = 2s;

/// More than the nodes' corosyncs can differ in noticing a loss: an idle one holds a token of 3 s for 0.56 s.
constexpr Duration head_start = 800ms;

/// Waits are told to people.
using Tenths = std::chrono::duration<std::int64_t, std::deci>;

}  // namespace

Duration NodeCore::Impl::fence_delay() const {
  return options_.priority_fencing_delay.value_or(limits::fence_delay_default);
}

DelaySpread NodeCore::Impl::device_delays() const {
  if (plan_dirty_ || !spread_by_plan_) spread_by_plan_ = delay_spread(effective_, state_, fencer_.agents());
  return *spread_by_plan_;
}

/// The delays of the devices come on top of each turn, and must not make up for it. Without turns they alone decide.
Duration NodeCore::Impl::turn_length() const {
  if (fence_delay() == Duration{0}) return Duration{0};
  return fence_delay() + device_delays().first;
}

/// If the first level fails on both nodes, as fence_kdump usually does, the delays of the later levels must not make up
/// for the turns either. They cost nothing until then.
Duration NodeCore::Impl::fallback_wait(const FenceRequest& request) const {
  if (!request.delayed || fence_delay() == Duration{0}) return Duration{0};
  const Duration turn = turn_length();
  return ((request.wait + turn - Duration{1}) / turn) * device_delays().later;
}

/// For a failed operation here the other one's order may be in the device, also when that failure is cleaned up by now.
bool NodeCore::Impl::is_targeted() const {
  return demand_against(identity_.id) != nullptr || now_ < targeted_until_;
}

/// By the shared state here; none while not both are joined.
NodeId NodeCore::Impl::favoured_now() {
  const auto other = peer();
  const auto joined = [this](NodeId id) { return state_.nodes[id].membership == Membership::joined; };
  if (!other || !joined(identity_.id) || !joined(*other)) return {};
  if (plan_dirty_ || !favoured_by_plan_) favoured_by_plan_ = favoured(effective_, state_, identity_.id, *other).node;
  return *favoured_by_plan_;
}

/// Taken from the last common state, before the loss makes it unknown. A cut may fall between the two deliveries of the
/// message that changes who is favoured: a node is sure only if nothing has changed since the newest tick that the
/// other one is known to have got. The later of the two ticks lies in what both know, so if both are sure they agree.
void NodeCore::Impl::note_favoured() {
  const NodeId now = favoured_now();
  if (now == NodeId{}) return;
  const bool first = now == identity_.id;
  favoured_ = is_agreed(now) && !(first && is_targeted()) ? std::optional{first} : std::nullopt;
}

bool NodeCore::Impl::is_agreed(NodeId favoured) const {
  const auto known =
      std::find_if(digests_.rbegin(), digests_.rend(), [](const auto& tick) { return tick.other_has_it; });
  return known != digests_.rend() &&
         std::all_of(digests_.rbegin(), std::next(known), [&](const auto& tick) { return tick.favoured == favoured; });
}

/// Of two that fence each other one goes first, and the other one a delay later (S5). Who cannot know what the other
/// one goes by comes after both places, the higher id last.
int NodeCore::Impl::own_turn(NodeId other) const {
  const int unknown = identity_.id < other ? 2 : 3;
  return favoured_ ? (*favoured_ ? 0 : 1) : unknown;
}

void NodeCore::Impl::set_turn(FenceRequest& request) const {
  const int turn = own_turn(request.target);
  request.delayed = turn > 0;
  request.wait = turn * turn_length();
  if (!favoured_) request.wait_why = "the other node may be the preferred survivor";
}

/// Behind a host that arbitrates, the turns are only a preference: 0.8 to 1 s. A configured delay is always kept.
std::optional<Duration> NodeCore::Impl::arbitrated_wait(NodeId other) const {
  const int turn = own_turn(other);
  if (turn == 0 || options_.priority_fencing_delay) return std::nullopt;
  return head_start + (turn - 1) * 100ms + turn * device_delays().first;
}

/// `witnessed`: corosync tells of it as it happens, as far as this duetd can know. Its two connections both do.
void NodeCore::Impl::note_loss(bool witnessed) {
  if (loss_ && !loss_->peer_seen_since) return;
  // This node or its corosync may have stood still since the stream fell silent: the other one has known for a while.
  const Duration usual = transport_.gives_up_after;
  const Instant expected = usual == Duration{0} ? now_ : std::min(now_, last_delivery_ + usual);
  // Of a meeting that ended before they could talk the other one may know nothing: it still counts from the last loss.
  const bool in_time = witnessed && !loss_;
  loss_ = Loss{now_, in_time ? expected + std::max(usual_lateness, fence_delay() - usual_fencing) : Instant{}};
}

/// A wait that begins late, or anew after a pause, would end in the other one's turn.
void NodeCore::Impl::keep_to_turn(FenceRequest& request) const {
  if (!loss_ || now_ <= loss_->in_time_until || mutant::active("PM11")) return;
  request.arbitrated_wait.reset();  // who is late also waits for the other one to show that it is back
  Instant due = loss_->told + request.wait;
  if (loss_->told > loss_->in_time_until || due < now_) {
    const Duration turn = turn_length();
    due = loss_->told + (identity_.id < request.target ? 4 : 3) * turn;
    const Duration round = 2 * turn;
    const Instant earliest = now_ + fence_delay();  // who has slept gives the other one time to show that it is back
    if (due < earliest && round > Duration{0}) due = due + ((earliest - due) / round + 1) * round;
    request.delayed = true;
    request.wait_why = "this node missed its fencing slot, so the other node goes first";
  }
  request.wait = std::chrono::ceil<Tenths>(std::max(due - now_, Duration{0}));
}

}  // namespace duet
