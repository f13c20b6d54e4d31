// SPDX-License-Identifier: Apache-2.0
// See handover_codec.hpp.
#include "core/codec/handover_codec.hpp"

#include "core/base/limits.hpp"
#include "core/codec/envelope.hpp"
#include "core/codec/state_wire.hpp"
#include "proto/ledger.pb.h"

namespace duet::v1 {

void put(HandoverTurn& wire, const duet::Handover::Turn& value) {
  if (value.favoured) wire.set_favoured(*value.favoured);
  wire.set_peer_was_favoured(value.peer_was_favoured);
  wire.set_ring_stalled(value.ring_stalled);
  if (value.lost_at) wire.set_lost_at_ns(value.lost_at->since_origin().count());
  wire.set_in_time_until_ns(value.in_time_until.since_origin().count());
  wire.set_after_timeout(value.after_timeout);
  wire.set_seen_since_loss(value.seen_since_loss);
}

void take(Check& /*check*/, const HandoverTurn& wire, duet::Handover::Turn& value) {
  if (wire.has_favoured()) value.favoured = wire.favoured();
  value.peer_was_favoured = wire.peer_was_favoured();
  value.ring_stalled = wire.ring_stalled();
  if (wire.has_lost_at_ns()) value.lost_at = Instant{Duration{wire.lost_at_ns()}};
  value.in_time_until = Instant{Duration{wire.in_time_until_ns()}};
  value.after_timeout = wire.after_timeout();
  value.seen_since_loss = wire.seen_since_loss();
}

void put(Handover& wire, const duet::Handover& value) {
  put(*wire.mutable_author(), value.author);
  wire.set_written_ns(value.written.since_origin().count());
  wire.set_peer_boot(value.peer_boot.get());
  wire.set_machine_lost(value.machine_lost);
  wire.set_had_common_join(value.had_common_join);
  put(*wire.mutable_turn(), value.turn);
  put_ids(*wire.mutable_not_on_peer(), value.not_on_peer);
  if (value.peer_sbd) put(*wire.mutable_peer_sbd(), *value.peer_sbd);
}

void take(Check& check, const Handover& wire, duet::Handover& value) {
  take(check, wire.author(), value.author);
  value.written = Instant{Duration{wire.written_ns()}};
  check.boot("peer_boot", wire.peer_boot(), value.peer_boot);
  value.machine_lost = wire.machine_lost();
  value.had_common_join = wire.had_common_join();
  take(check, wire.turn(), value.turn);
  take_ids(check, "not_on_peer", wire.not_on_peer(), limits::resources, value.not_on_peer);
  if (wire.has_peer_sbd()) take(check, wire.peer_sbd(), value.peer_sbd.emplace());
}

}  // namespace duet::v1

namespace duet {

Bytes encode(const Handover& handover) {
  v1::Handover wire;
  v1::put(wire, handover);
  return v1::seal(v1::Kind::handover, wire);
}

std::optional<Handover> decode_handover(ByteView bytes) {
  auto handover = v1::unseal<v1::Handover, Handover>(v1::Kind::handover, bytes, bytes.size(), "handover");
  if (!handover) return std::nullopt;
  return std::move(*handover);
}

}  // namespace duet
