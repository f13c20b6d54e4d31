// SPDX-License-Identifier: Apache-2.0
// See event_codec.hpp. A record is an event in its envelope, followed by the CRC-32C of both.
#include "core/codec/event_codec.hpp"

#include <optional>

#include "core/base/crc32c.hpp"
#include "core/codec/envelope.hpp"
#include "core/codec/ipc_wire.hpp"

namespace duet {

namespace {

constexpr std::size_t event_record_max = std::size_t{20} * 1024;  // four texts of limits::text_length

/// Decodes the event at the start of `bytes` and, on success, advances `bytes` past its record.
std::optional<ClusterEvent> take_event_record(ByteView& bytes) {
  ByteReader in{bytes};
  if (in.get_le<std::uint16_t>() != static_cast<std::uint16_t>(v1::Kind::event)) return std::nullopt;
  static_cast<void>(in.get_le<std::uint16_t>());  // the version, which unseal() checks
  const std::size_t length = in.get_le<std::uint32_t>();
  if (length > event_record_max) return std::nullopt;
  static_cast<void>(in.get(length));
  const auto checksum = in.get_le<std::uint32_t>();
  if (!in.ok()) return std::nullopt;
  const ByteView sealed = bytes.first(v1::envelope_size + length);
  if (crc32c(sealed) != checksum) return std::nullopt;
  auto event = v1::unseal<v1::ClusterEvent, ClusterEvent>(v1::Kind::event, sealed, sealed.size(), "event");
  if (!event) return std::nullopt;
  bytes = in.rest();
  return std::move(*event);
}

}  // namespace

Bytes encode_event_records(std::span<const ClusterEvent> events) {
  ByteWriter out;
  for (const ClusterEvent& event : events) {
    const Bytes sealed = v1::seal<v1::ClusterEvent>(v1::Kind::event, event);
    out.put(sealed);
    out.put_le(crc32c(sealed));
  }
  return out.take();
}

EventRecords decode_event_records(ByteView bytes) {
  EventRecords found;
  std::uint64_t last = 0;
  while (!bytes.empty()) {
    auto event = take_event_record(bytes);
    if (!event) {
      bytes = bytes.subspan(1);
      ++found.skipped;
    } else if (event->number > last) {
      last = event->number;
      found.events.push_back(std::move(*event));
    }
  }
  return found;
}

}  // namespace duet
