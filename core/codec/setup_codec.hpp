// SPDX-License-Identifier: Apache-2.0
// Requests of the command line to duet-admind and its replies as bytes: the bodies of frames
// (administration.md); framing is the connection's. Pure; from any thread. A request may hold a password:
// whoever has its bytes wipes them.
#pragma once

#include <cstdint>

#include "core/base/bytes.hpp"
#include "core/base/limits.hpp"
#include "core/base/result.hpp"
#include "core/message/setup.hpp"

namespace duet {

/// At most limits::ipc_frame_admin bytes in both directions.
[[nodiscard]] Bytes encode(const SetupRequest& request);
/// Errors: Errc::malformed (not a request), Errc::invalid_argument (a value in it is refused), Errc::limit; `why` names
/// the field. With setup_request_number() the daemon can answer even then.
[[nodiscard]] Result<SetupRequest> decode_setup_request(ByteView bytes);
/// The number of a request whose decoding failed; 0 if not even that can be read.
[[nodiscard]] std::uint64_t setup_request_number(ByteView bytes);

[[nodiscard]] Bytes encode(const SetupReply& reply);
/// Errors as decode_setup_request().
[[nodiscard]] Result<SetupReply> decode_setup_reply(ByteView bytes);

}  // namespace duet
