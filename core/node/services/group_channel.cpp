// SPDX-License-Identifier: Apache-2.0
// See group_channel.hpp.
#include "core/node/services/group_channel.hpp"

#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"

namespace duet::node {

bool GroupChannel::can_send() const {
  return step_.knows_boot() && (is_solo() || (view_.is_open() && view_.in_group(step_.identity().id)));
}

bool GroupChannel::send(StreamBody body) {
  if (!can_send()) return false;
  if (mutant::active("M31")) sequence_ %= 256;
  StreamMessage message{step_.identity().id, step_.incarnation(), ++sequence_,
                        state_.stream_epoch, view_.ring(),        std::move(body)};
  if (is_solo()) {
    local_.push_back(std::move(message));
  } else {
    step_.emit(Multicast{std::move(message)});
  }
  return true;
}

/// A message that is lost with a ring is usually lost with its epoch too. But the ring of a node that is alone in the
/// group changes without a new epoch when the other corosync comes or goes, and then only the gap shows the loss (A8).
void GroupChannel::detect_gap(StateWriter& writer, const StreamMessage& message) {
  if (message.incarnation != step_.incarnation() || message.sequence <= settled_) return;
  const bool gap = message.sequence > std::exchange(settled_, message.sequence) + 1;
  if (!gap || view_.group().size() != 1 || is_solo()) return;
  step_.log(Level::warning, "corosync lost a message from this node: pending operations are rescheduled");
  next_epoch(writer);
}

void GroupChannel::enter(StreamPhase phase) {
  DUET_INVARIANT(phase != StreamPhase::solo || is_solo());
  phase_ = phase;
}

void GroupChannel::begin_solo() {
  if (std::exchange(phase_, StreamPhase::solo) != StreamPhase::solo) step_.emit(DiscardUnsent{});
  observers_.notify(&Observer::on_solo);
}

void GroupChannel::next_epoch(StateWriter& writer) {
  writer.next_epoch();
  epoch_changed();
}

void GroupChannel::epoch_changed() {
  settled_ = sequence_;
  observers_.notify(&Observer::on_new_epoch);
}

void GroupChannel::check() const {
  DUET_INVARIANT(local_.empty() || step_.is_stopped());
  DUET_INVARIANT(!receives_snapshot() || view_.group().size() > 1);
}

}  // namespace duet::node
