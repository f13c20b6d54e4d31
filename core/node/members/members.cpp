// SPDX-License-Identifier: Apache-2.0
// See members.hpp.
#include "core/node/members/members.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/mutant.hpp"

namespace duet::node {

namespace {

bool lists_node(const std::vector<NodeId>& nodes, NodeId node) {
  return std::ranges::contains(nodes, node);
}

}  // namespace

void MembershipChanges::change_group(StateWriter& writer, const ViewChanged& view) {
  const bool was_solo = channel_.is_solo();
  view_.enter_ring(view.ring);
  plan_status_.invalidate();
  step_.status_changed();
  turns_.remember_favoured();
  handle_departures(writer, view);
  // A duetd hears nobody before it has joined the group, and a corosync that stands still may delay that.
  if (!view_.in_group(self())) {
    peer_.restart_absence();
    view_.restart_quorum_time(now());
  }
  std::set<NodeId> members{view.members.begin(), view.members.end()};
  const bool grew =
      std::ranges::any_of(members, [&](NodeId node) { return !view_.in_group(node) || lists_node(view.joined, node); });
  const bool same_members = members == view_.group() && !grew;
  const bool alone = members == std::set{self()};
  view_.set_group(std::move(members), now());
  if (grew) shutdown_.peer_returned();
  if (grew) evidence_.group_grew();
  // The quorum service may have reported the loss and the return before the group did.
  if (const auto other = config_.peer(); other && view_.in_group(*other)) {
    view_.peer_is_in_group();
    turns_.machine_seen();
  }
  channel_.enter(alone ? StreamPhase::agreed : phase_in(view));
  // Also in a new ring of the same two nodes: until the hellos, each would apply only its own messages of the old one.
  const bool meets_anew = channel_.awaits_hellos() && !mutant::active("PM12");
  if (grew || !view.left.empty() || was_solo != channel_.is_solo() || meets_anew) channel_.next_epoch(writer);
  join_.abort();
  // What a node that is gone has ordered must not begin. For a node that stays alone, the end of solo affects only a
  // start or promote that is still waiting, for a monitor perhaps: its order has not gone through the stream (S12).
  executor_.void_unbegun(was_solo && alone, "the membership changed before it could begin");
  // Rings of this node alone may follow each other quickly, and a fencing that waits must not begin anew with each.
  if (!was_solo && !(alone && same_members)) heartbeat_.require_proof();
  heartbeat_.send_now();
  if (step_.knows_boot()) join_.begin(writer);
}

/// Solo ends when the dead incarnation has left the group, or its node is back with a new one.
StreamPhase MembershipChanges::phase_in(const ViewChanged& view) const {
  const auto other = config_.peer();
  const bool stays_solo = channel_.is_solo() && other && view_.in_group(*other) && !lists_node(view.joined, *other);
  return stays_solo ? StreamPhase::solo : StreamPhase::awaiting_hellos;
}

void MembershipChanges::handle_departures(StateWriter& writer, const ViewChanged& view) {
  if (!view.left.empty()) requests_.give_up_sent();
  for (const auto& left : view.left) node_left(writer, left.node, left.reason);
  for (const NodeId node : view_.group()) {
    const bool named = std::ranges::contains(view.left, node, &ViewChanged::Left::node);
    if (!named && !lists_node(view.members, node)) node_left(writer, node, LeaveReason::process_down);
  }
}

void MembershipChanges::node_left(StateWriter& writer, NodeId node, LeaveReason reason) {
  if (node == self() || !view_.in_group(node)) return;
  shutdown_.peer_left_group(node);
  const bool machine = reason == LeaveReason::node_down || mutant::active("M05");
  std::string why = machine                            ? "peer is no longer part of the cluster"
                    : filter_.blocked().contains(node) ? "its duetd runs, but the two nodes cannot work together"
                    : reason == LeaveReason::leave     ? "its duetd left without a clean shutdown"
                                                       : "its duetd is gone; the machine is still there";
  // A duetd leaves on purpose when its executor stays away, and the fencing that follows needs that explanation.
  const Impairment* lack = state_.node(node).fitness.lack_of(Ability::execute);
  if (!machine && lack != nullptr) why += formatted(" (its last report: {})", lack->why);
  writer.mark_lost(node, machine, why);
  filter_.sender_left(node);
  if (machine) {
    turns_.machine_lost(true);
    peer_.set_machine_lost(true);
    view_.machine_left_group(node);
  }
  peer_.daemon_left();
  if (state_.node(node).evidence) return;
  step_.log(Level::warning, formatted("{}: {}", name_of(node), why));
  if (!view_.is_open()) return;
  machine ? events_.machine_lost(node, heartbeat_.silence_of(node)) : events_.daemon_lost(node, why);
}

void MembershipChanges::change_quorum(const QuorumChanged& quorum) {
  if (quorum.quorate != view_.is_quorate()) {
    const EventFacts facts{EventAction::quorum, quorum.quorate ? EventResult::ok : EventResult::lost};
    step_.log(Level::notice, event_text(facts));
    events_.record({.kind = EventKind::quorum, .node = self()}, facts);
    if (!quorum.quorate) executor_.void_unbegun(true, "quorum was lost before it could begin");
  }
  // The duetd of a machine that corosync sees again gets its full time to say hello.
  if (!std::ranges::all_of(quorum.members, [this](NodeId node) { return view_.sees(node); })) peer_.restart_absence();
  const auto other = config_.peer();
  const bool was_there = other && view_.has_machine(*other);
  const bool is_there = other && lists_node(quorum.members, *other);
  if (was_there && !is_there) turns_.machine_lost(true);
  if (is_there && !was_there) {
    turns_.machine_seen();
    peer_.restart_absence();
    events_.record({.kind = EventKind::node, .node = other}, {EventAction::membership, EventResult::ok});
  }
  view_.set_quorum(quorum, now());
  plan_status_.invalidate();
  step_.status_changed();
}

void MembershipChanges::stream_closed(StateWriter& writer) {
  if (!view_.is_open()) return;
  view_.closed();
  const EventFacts facts{EventAction::corosync, EventResult::lost};
  step_.log(Level::warning, event_text(facts));
  events_.record({.kind = EventKind::quorum, .node = self()}, facts);
  turns_.remember_favoured();
  if (channel_.is_solo()) return;  // it continues alone, because the peer is down by evidence
  requests_.give_up_sent();
  for (const NodeId node : view_.group()) node_left(writer, node, LeaveReason::process_down);
  view_.leave_group();
  filter_.unblock_all();
  channel_.enter(StreamPhase::agreed);
  join_.abort_snapshot();
  writer.mark_disconnected(self());
  channel_.next_epoch(writer);
  executor_.void_unbegun(false, "the connection to corosync was lost before it could begin");
  heartbeat_.require_proof();
}

/// The peer is told while it is still a member, because it may understand this node.
void MembershipChanges::block(StateWriter& writer, NodeId sender, const std::string& why) {
  if (view_.in_group(sender) && !channel_.is_solo()) channel_.send(JoinRefused{sender, why, true});
  part_from(
      writer, sender,
      {self(), formatted("{0} is blocked: three of its messages could not be understood, the last one because of {1}; "
                         "install the same version of duet on both nodes, then on {0}: systemctl restart duetd",
                         name_of(sender), why)});
}

void MembershipChanges::greet(StateWriter& writer, const StreamMessage& message, const Hello& hello) {
  const auto refusal = join_.apply(writer, message, hello);
  if (!refusal) return;
  const NodeId peer = *config_.peer();
  channel_.send(JoinRefused{peer, refusal->there, true});
  part_from(writer, peer, {self(), refusal->here});
}

void MembershipChanges::blocked_by(StateWriter& writer, NodeId sender, const std::string& why) {
  // It was sent before the sender saw this view, which is a new chance, so it was meant for an earlier duetd.
  if (channel_.awaits_hellos() && !join_.has_hello_of(sender)) return;
  part_from(writer, sender,
            {sender, formatted("{} has blocked this node: it could not understand three of its messages, the "
                               "last one because of {}; install the same version of duet on both nodes, then "
                               "on {}: systemctl restart duetd",
                               name_of(sender), why, step_.identity().name)});
}

/// As if its process had left the group: it may still run what it ran, nothing is decided with it, and it is not
/// fenced. A message that only one side could read has made the states differ, so one node must join again.
void MembershipChanges::part_from(StateWriter& writer, NodeId other, MessageFilter::Block block) {
  filter_.block(other, std::move(block));
  if (!view_.in_group(other)) return;
  step_.trace(TraceKind::join, {{"member", std::to_string(other.get())}, {"step", "parted"}});
  ViewChanged without{view_.ring(), {view_.group().begin(), view_.group().end()}, {}, {}};
  std::erase(without.members, other);
  without.left.push_back({other, LeaveReason::process_down});
  change_group(writer, without);
}

void MembershipChanges::poll() {
  if (!view_.knows_machines() || channel_.is_merging()) return;
  for (const auto& [id, node] : state_.nodes) {
    if (id == self() || view_.sees(id) || node.membership != Membership::absent || !node.in_corosync) continue;
    if (!announced_.contains(node.incarnation) && channel_.send(NodeLost{id, node.incarnation})) {
      announced_.insert(node.incarnation);
    }
  }
}

void MembershipChanges::apply(StateWriter& writer, const NodeLost& lost) {
  const NodeState& node = state_.node(lost.node);
  if (node.incarnation != lost.incarnation || node.membership != Membership::absent) return;
  writer.mark_node_down(lost.node);
  if (!node.evidence) events_.machine_lost(lost.node, heartbeat_.silence_of(lost.node));
  if (peer_.absent_since()) peer_.set_machine_lost(true);
  turns_.machine_lost(false);
}

}  // namespace duet::node
