// SPDX-License-Identifier: Apache-2.0
// Orders of duet-admind to duet-execd and the replies as bytes: the bodies of frames (local-ipc.md);
// framing is the connection's. Pure; from any thread.
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/message/keepalived_facts.hpp"
#include "core/message/machine.hpp"

namespace duet {

/// Longest body in either direction: the file of a roll-out, and room for the other fields.
inline constexpr std::size_t machine_body_max = transfer_size_max + 4096;

[[nodiscard]] Bytes encode(const MachineOrder& order);
/// Errors: Errc::malformed, Errc::limit; `why` names the field and never holds a secret. With machine_order_number()
/// an answer is possible even then.
[[nodiscard]] Result<MachineOrder> decode_machine_order(ByteView bytes);
/// The number of an order whose decoding failed; 0 if not even that can be read.
[[nodiscard]] std::uint64_t machine_order_number(ByteView bytes);

[[nodiscard]] Bytes encode(const MachineReply& reply);
/// As decode_machine_order().
[[nodiscard]] Result<MachineReply> decode_machine_reply(ByteView bytes);

[[nodiscard]] Bytes encode(const KeepalivedFacts& facts);
[[nodiscard]] Result<KeepalivedFacts> decode_keepalived_facts(ByteView bytes);

}  // namespace duet
