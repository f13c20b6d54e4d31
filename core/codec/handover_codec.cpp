// SPDX-License-Identifier: Apache-2.0
// See handover_codec.hpp.
#include "core/codec/handover_codec.hpp"

#include "core/codec/state_wire.hpp"

namespace duet {

namespace {

constexpr std::uint16_t handover_format = 1;

}  // namespace

Bytes encode(const Handover& handover) {
  ByteWriter out;
  const auto put_text = [&out](const std::string& text) {
    out.put_le(static_cast<std::uint32_t>(text.size()));
    out.put(as_bytes(text));
  };
  const Handover::Turn& turn = handover.turn;
  out.put_le(handover_format);
  put_text(handover.author.boot.get());
  out.put_le(handover.author.start);
  put_text(handover.peer_boot.get());
  for (const bool flag :
       {handover.machine_lost, handover.had_common_join, turn.peer_was_favoured, turn.ring_stalled, turn.after_timeout,
        turn.seen_since_loss, turn.favoured.has_value(), turn.favoured.value_or(false), turn.lost_at.has_value()}) {
    out.put_le(static_cast<std::uint8_t>(flag));
  }
  for (const Instant at : {turn.lost_at.value_or(Instant{}), turn.in_time_until, handover.written}) {
    out.put_le(static_cast<std::uint64_t>(at.since_origin().count()));
  }
  out.put_le(static_cast<std::uint32_t>(handover.not_on_peer.size()));
  for (const ObjectId& resource : handover.not_on_peer) put_text(resource);
  Fitness fitness;
  fitness.sbd = handover.peer_sbd;
  v1::Fitness wire;
  put(wire, fitness);
  put_text(wire.SerializeAsString());
  return out.take();
}

std::optional<Handover> decode_handover(ByteView bytes) {
  ByteReader in{bytes};
  const auto take_text = [&in] {
    const ByteView text = in.get(in.get_le<std::uint32_t>());
    return std::string{text.begin(), text.end()};
  };
  const auto take_instant = [&in] { return Instant{Duration{static_cast<std::int64_t>(in.get_le<std::uint64_t>())}}; };
  if (in.get_le<std::uint16_t>() != handover_format) return std::nullopt;
  v1::Check check;
  Handover handover;
  Handover::Turn& turn = handover.turn;
  check.boot("author", take_text(), handover.author.boot);
  handover.author.start = in.get_le<std::uint32_t>();
  check.boot("peer_boot", take_text(), handover.peer_boot);
  bool knows_favoured = false;
  bool favoured = false;
  bool has_loss = false;
  for (bool* flag : {&handover.machine_lost, &handover.had_common_join, &turn.peer_was_favoured, &turn.ring_stalled,
                     &turn.after_timeout, &turn.seen_since_loss, &knows_favoured, &favoured, &has_loss}) {
    *flag = in.get_le<std::uint8_t>() != 0;
  }
  if (knows_favoured) turn.favoured = favoured;
  if (const Instant at = take_instant(); has_loss) turn.lost_at = at;
  turn.in_time_until = take_instant();
  handover.written = take_instant();
  for (auto left = in.get_le<std::uint32_t>(); left > 0 && check.ok(); --left) {
    check.id("not_on_peer", take_text(), handover.not_on_peer.emplace_back());
  }
  Fitness fitness;
  v1::parse_and_take<v1::Fitness>(check, as_bytes(take_text()), fitness);
  handover.peer_sbd = fitness.sbd;
  if (!in.ok() || !check.ok()) return std::nullopt;
  return handover;
}

}  // namespace duet
