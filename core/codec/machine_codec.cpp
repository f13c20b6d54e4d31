// SPDX-License-Identifier: Apache-2.0
// Orders about the machine in their envelope.
#include "core/codec/machine_codec.hpp"

#include "core/codec/envelope.hpp"
#include "core/codec/machine_wire.hpp"

namespace duet {

Bytes encode(const MachineOrder& order) {
  return v1::seal<v1::MachineOrder>(v1::Kind::machine_order, order);
}

Result<MachineOrder> decode_machine_order(ByteView bytes) {
  return v1::unseal<v1::MachineOrder, MachineOrder>(v1::Kind::machine_order, bytes, machine_body_max,
                                                    "order about the machine");
}

std::uint64_t machine_order_number(ByteView bytes) {
  const auto body = v1::open_envelope(v1::Kind::machine_order, bytes, machine_body_max, "order about the machine");
  v1::MachineOrder wire;
  if (!body || !wire.ParseFromArray(body->data(), static_cast<int>(body->size()))) return 0;
  v1::wipe(wire);
  return wire.number();
}

Bytes encode(const MachineReply& reply) {
  return v1::seal<v1::MachineReply>(v1::Kind::machine_reply, reply);
}

Result<MachineReply> decode_machine_reply(ByteView bytes) {
  return v1::unseal<v1::MachineReply, MachineReply>(v1::Kind::machine_reply, bytes, machine_body_max,
                                                    "reply of duet-execd");
}

Bytes encode(const KeepalivedFacts& facts) {
  return v1::seal<v1::KeepalivedFacts>(v1::Kind::keepalived_facts, facts);
}

Result<KeepalivedFacts> decode_keepalived_facts(ByteView bytes) {
  return v1::unseal<v1::KeepalivedFacts, KeepalivedFacts>(v1::Kind::keepalived_facts, bytes, transfer_size_max,
                                                          "facts about keepalived");
}

}  // namespace duet
