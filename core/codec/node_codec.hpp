// SPDX-License-Identifier: Apache-2.0
// What one duet-admind asks of another and its replies, as bytes: the bodies of frames inside TLS
// (administration.md); and what it keeps on its disk. Pure; from any thread. Requests and replies may
// hold keys and passwords: whoever has their bytes wipes them.
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/message/admind_state.hpp"

namespace duet {

inline constexpr std::size_t node_body_max = 1024 * 1024;   ///< SEC-TLS 5
inline constexpr std::size_t stranger_body_max = 4 * 1024;  ///< before the sender is known, SEC-TLS 4

[[nodiscard]] Bytes encode(const NodeRequest& request);
/// Errors: Errc::malformed, Errc::limit; `why` names the field.
[[nodiscard]] Result<NodeRequest> decode_node_request(ByteView bytes);

[[nodiscard]] Bytes encode(const NodeReply& reply);
/// As decode_node_request().
[[nodiscard]] Result<NodeReply> decode_node_reply(ByteView bytes);

[[nodiscard]] Bytes encode(const AdmindState& state);
/// As decode_node_request().
[[nodiscard]] Result<AdmindState> decode_admind_state(ByteView bytes);

}  // namespace duet
