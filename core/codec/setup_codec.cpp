// SPDX-License-Identifier: Apache-2.0
// Requests of the command line to duet-admind and replies to it, in their envelope.
#include "core/codec/setup_codec.hpp"

#include "core/codec/envelope.hpp"
#include "core/codec/setup_wire.hpp"

namespace duet {

Bytes encode(const SetupRequest& request) {
  return v1::seal<v1::SetupRequest>(v1::Kind::setup_request, request);
}

Result<SetupRequest> decode_setup_request(ByteView bytes) {
  return v1::unseal<v1::SetupRequest, SetupRequest>(v1::Kind::setup_request, bytes, limits::ipc_frame_admin, "request",
                                                    Errc::invalid_argument);
}

std::uint64_t setup_request_number(ByteView bytes) {
  const Result<ByteView> body = v1::open_envelope(v1::Kind::setup_request, bytes, limits::ipc_frame_admin, "request");
  v1::SetupRequest wire;
  if (!body || !wire.ParseFromArray(body->data(), static_cast<int>(body->size()))) return 0;
  v1::wipe(wire);
  return wire.number();
}

Bytes encode(const SetupReply& reply) {
  return v1::seal<v1::SetupReply>(v1::Kind::setup_reply, reply);
}

Result<SetupReply> decode_setup_reply(ByteView bytes) {
  return v1::unseal<v1::SetupReply, SetupReply>(v1::Kind::setup_reply, bytes, limits::ipc_frame_admin, "reply");
}

}  // namespace duet
