// SPDX-License-Identifier: Apache-2.0
// See stream.hpp.
#include "core/node/stream.hpp"

#include "core/base/format.hpp"

namespace duet::node {

namespace {

template <class Body>
bool carries(const StreamMessage& message) {
  return std::holds_alternative<Body>(message.body);
}

}  // namespace

void StreamReceiver::receive(StateWriter& writer, const StreamMessage& message) {
  if (!filter_.admit(message)) return;
  heartbeat_.note_delivery();
  power_.received(message);
  channel_.detect_gap(writer, message);
  deliver(writer, message);
}

void StreamReceiver::receive_unreadable(StateWriter& writer, const MessageRefused& refused) {
  peer_.heard(refused.sender);
  if (filter_.count_unreadable(refused.sender)) members_.block(writer, refused.sender, refused.why);
}

void StreamReceiver::deliver(StateWriter& writer, const StreamMessage& message) {
  if (!step_.knows_boot()) {
    if (carries<Hello>(message)) join_.keep_for_later(message);
    return;
  }
  peer_.heard(message.sender);
  if (message.incarnation == step_.incarnation()) note_own(message);
  if (message.sender != self()) {
    note_from_peer(writer, message);
    if (std::string reason = reason_to_rejoin(message); !reason.empty()) return step_.end_process(std::move(reason));
  }
  if (!channel_.receives_snapshot() || carries<Hello>(message)) {
    if (filter_.is_current(message)) apply(writer, message);
  } else if (carries<SnapshotChunk>(message) || carries<JoinRefused>(message)) {
    if (snapshots_.is_from_donor(message)) apply(writer, message);
  } else {
    snapshots_.hold_back(message);
  }
}

void StreamReceiver::note_own(const StreamMessage& message) {
  heartbeat_.note_own_message(message);
  if (const auto* tick = std::get_if<Tick>(&message.body)) power_.own_tick_delivered(tick->number);
}

void StreamReceiver::note_from_peer(StateWriter& writer, const StreamMessage& message) {
  const NodeId sender = message.sender;
  const NodeState& node = state_.node(sender);
  if (node.incarnation.boot == message.incarnation.boot) fencer_.heard_from_target();
  // The first view of a new connection to corosync does not say who in it is new, so a node in solo takes the other
  // member for the dead boot. The hello of another boot shows that it is not.
  const bool new_boot = carries<Hello>(message) && node.evidence && node.evidence->boot != message.incarnation.boot;
  const bool of_this_view = message.ring == view_.ring() && view_.in_group(sender);
  if (new_boot && of_this_view && channel_.is_solo() && !filter_.blocked().contains(sender)) {
    members_.change_group(writer, {view_.ring(), {view_.group().begin(), view_.group().end()}, {}, {sender}});
  }
}

std::string StreamReceiver::reason_to_rejoin(const StreamMessage& message) {
  if (filter_.lifts_block(message)) {
    return formatted("{} no longer blocks this node: joining again", name_of(message.sender));
  }
  if (solo_.disproves_evidence(message)) {
    return formatted("{} is alive although it was declared down: joining again", name_of(message.sender));
  }
  // The sender is readable and ahead, so what this node awaits was unreadable (R16). Each message of a join is sent
  // once for a view, and a new duetd makes a new view.
  if (!carries<Tick>(message) || !filter_.had_unreadable_in_this_view(message.sender)) return {};
  const auto& evidence = state_.node(message.sender).evidence;
  const bool unannounced = channel_.is_solo() && evidence && evidence->boot != message.incarnation.boot;
  const bool behind = channel_.is_merging() || unannounced || message.epoch > state_.stream_epoch;
  return behind ? "a join message was corrupt: joining again" : "";
}

void StreamReceiver::apply(StateWriter& writer, const StreamMessage& message) {
  route_(message);
  writer.enter_probed_in_ledger();
  commits_.try_commit(writer);
  if (!carries<Tick>(message)) step_.status_changed();
}

}  // namespace duet::node
