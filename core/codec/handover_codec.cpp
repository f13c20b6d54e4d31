// SPDX-License-Identifier: Apache-2.0
// See handover_codec.hpp.
#include "core/codec/handover_codec.hpp"

#include "core/base/limits.hpp"
#include "core/codec/envelope.hpp"
#include "core/codec/state_wire.hpp"
#include "proto/ledger.pb.h"

namespace duet::v1 {

DUET_MESSAGE_AS(HandoverTurn, duet::Handover::Turn) {
  DUET_FIELD(favoured);
  DUET_FIELD(peer_was_favoured);
  DUET_FIELD(ring_stalled);
  DUET_TIME(lost_at);
  DUET_TIME(in_time_until);
  DUET_FIELD(after_timeout);
  DUET_FIELD(seen_since_loss);
  DUET_FIELD(agreed_delay_s);
  DUET_FIELD(promised_outlet);
}

DUET_MESSAGE(Handover) {
  DUET_FIELD(author);
  DUET_TIME(written);
  DUET_FIELD(peer_boot);
  DUET_FIELD(machine_lost);
  DUET_FIELD(had_common_join);
  DUET_FIELD(turn);
  DUET_FIELD(not_on_peer, as::List{limits::resources}, as::id);
  DUET_FIELD(peer_sbd);
  DUET_FIELD(instances, as::List{limits::resources}, as::id);
  DUET_FIELD(took_over, as::List{limits::resources}, as::id);
  DUET_FIELD(peer_hardware, as::List{AddressReport::remembered_max});
}

}  // namespace duet::v1

namespace duet {

Bytes encode(const Handover& handover) {
  return v1::seal<v1::Handover>(v1::Kind::handover, handover);
}

std::optional<Handover> decode_handover(ByteView bytes) {
  auto handover = v1::unseal<v1::Handover, Handover>(v1::Kind::handover, bytes, bytes.size(), "handover");
  if (!handover) return std::nullopt;
  return std::move(*handover);
}

Bytes encode_farewell(const Incarnation& leaver) {
  return v1::seal<v1::Incarnation>(v1::Kind::farewell, leaver);
}

std::optional<Incarnation> decode_farewell(ByteView bytes) {
  auto leaver = v1::unseal<v1::Incarnation, Incarnation>(v1::Kind::farewell, bytes, bytes.size(), "farewell");
  if (!leaver) return std::nullopt;
  return std::move(*leaver);
}

}  // namespace duet
