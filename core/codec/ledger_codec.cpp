// SPDX-License-Identifier: Apache-2.0
// Records of the store: number and message of each kind. A new alternative of StoreRecord breaks the build here until
// it has both.
#include "core/codec/ledger_codec.hpp"

#include "core/base/limits.hpp"
#include "core/codec/admin_wire.hpp"
#include "core/codec/envelope.hpp"
#include "core/codec/state_wire.hpp"
#include "proto/ledger.pb.h"

namespace duet {

namespace v1 {

DUET_MESSAGE(StoreEntry) {
  DUET_FIELD(entry);
}

DUET_MESSAGE(StoreCommitted) {
  DUET_FIELD(position);
}

DUET_MESSAGE(StoreAbandon) {
  DUET_FIELD(above);
}

DUET_MESSAGE(StoreJoin) {
  DUET_FIELD(node);
  DUET_FIELD(incarnation);
}

DUET_MESSAGE(StoreEvidence) {
  DUET_FIELD(evidence);
}

DUET_MESSAGE(StoreSolo) {
  DUET_FIELD(epoch);
  DUET_FIELD(base);
  DUET_FIELD(boot);
  DUET_FIELD(evidence, as::or_empty(as::name));
}

DUET_MESSAGE(StoreStopFailed) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(boot);
  DUET_FIELD(failed);
}

DUET_MESSAGE(StoreOverride) {
  DUET_FIELD(request);
}

DUET_MESSAGE(StoreFenceEvent) {
  DUET_FIELD(event);
  DUET_FIELD(listing, as::Choice{FenceListing::cleared});
}

DUET_MESSAGE(StoreDevice) {
  DUET_FIELD(device, as::id);
  DUET_FIELD(verified);
}

DUET_MESSAGE(StoreFork) {
  DUET_FIELD(text, as::Text{});
}

DUET_MESSAGE(StoreCausedFencing) {
  DUET_FIELD(resource, as::id);
  DUET_FIELD(node);
  DUET_FIELD(set);
}

DUET_MESSAGE(StoreAttribute) {
  DUET_FIELD(write);
  DUET_FIELD(keep);
}

namespace {

template <RecordType type, class WireMessage>
struct NumberedRecord {
  static constexpr RecordType number = type;
  using Wire = WireMessage;
};

/// Number and generated message of each alternative.
template <class Record>
struct RecordOf;
template <>
struct RecordOf<duet::StoreEntry> : NumberedRecord<RecordType::entry, StoreEntry> {};
template <>
struct RecordOf<duet::StoreCommitted> : NumberedRecord<RecordType::committed, StoreCommitted> {};
template <>
struct RecordOf<duet::StoreAbandon> : NumberedRecord<RecordType::abandon, StoreAbandon> {};
template <>
struct RecordOf<duet::StoreJoin> : NumberedRecord<RecordType::join, StoreJoin> {};
template <>
struct RecordOf<duet::StoreEvidence> : NumberedRecord<RecordType::evidence, StoreEvidence> {};
template <>
struct RecordOf<duet::StoreSolo> : NumberedRecord<RecordType::solo, StoreSolo> {};
template <>
struct RecordOf<duet::StoreStopFailed> : NumberedRecord<RecordType::stop_failed, StoreStopFailed> {};
template <>
struct RecordOf<duet::StoreOverride> : NumberedRecord<RecordType::override_request, StoreOverride> {};
template <>
struct RecordOf<duet::StoreClearOverrides> : NumberedRecord<RecordType::clear_overrides, StoreClearOverrides> {};
template <>
struct RecordOf<duet::StoreFenceEvent> : NumberedRecord<RecordType::fence_event, StoreFenceEvent> {};
template <>
struct RecordOf<duet::StoreDevice> : NumberedRecord<RecordType::device, StoreDevice> {};
template <>
struct RecordOf<duet::StoreFork> : NumberedRecord<RecordType::fork, StoreFork> {};
template <>
struct RecordOf<duet::StoreCausedFencing> : NumberedRecord<RecordType::caused_fencing, StoreCausedFencing> {};
template <>
struct RecordOf<duet::StoreAttribute> : NumberedRecord<RecordType::attribute, StoreAttribute> {};

template <class Record>
bool take_record_if(Check& check, std::uint16_t type, ByteView body, StoreRecord& out) {
  if (type != static_cast<std::uint16_t>(RecordOf<Record>::number)) return false;
  Record& record = out.emplace<Record>();
  typename RecordOf<Record>::Wire wire;
  if (wire.ParseFromArray(body.data(), static_cast<int>(body.size()))) {
    take(check, wire, record);
  } else {
    check.refuse("body", {}, "a record of this type");
  }
  return true;
}

template <class... Records>
bool take_any_record(Check& check, std::uint16_t type, ByteView body, std::variant<Records...>& out) {
  return (take_record_if<Records>(check, type, body, out) || ...);
}

template <class Record>
Bytes seal_record(const Record& record) {
  return seal<typename RecordOf<Record>::Wire>(Kind::record, record);
}

}  // namespace

}  // namespace v1

Bytes encode(const StoreRecord& record) {
  return std::visit([](const auto& value) { return v1::seal_record(value); }, record);
}

Result<StoreRecord> decode_record(std::uint16_t type, ByteView bytes) {
  constexpr std::string_view subject = "store record";
  const Result<ByteView> body = v1::open_envelope(v1::Kind::record, bytes, limits::snapshot_total, subject);
  if (!body) return std::unexpected<Error>{body.error()};
  v1::Check check;
  StoreRecord record;
  if (!v1::take_any_record(check, type, *body, record)) {
    check.refuse("type", std::to_string(type), "a known type of record");
  }
  if (!check.ok()) return std::unexpected<Error>{check.error(subject)};
  return record;
}

}  // namespace duet
