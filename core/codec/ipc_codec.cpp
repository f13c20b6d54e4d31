// SPDX-License-Identifier: Apache-2.0
// Requests of the command line and replies to it, in their envelope.
#include "core/codec/ipc_codec.hpp"

#include "core/codec/envelope.hpp"
#include "core/codec/ipc_wire.hpp"

namespace duet {

Bytes encode(const IpcRequest& request) {
  return v1::seal<v1::IpcRequest>(v1::Kind::ipc_request, request);
}

Result<IpcRequest> decode_ipc_request(ByteView bytes) {
  return v1::unseal<v1::IpcRequest, IpcRequest>(v1::Kind::ipc_request, bytes, limits::change_size, "request",
                                                Errc::invalid_argument);
}

std::uint64_t ipc_request_number(ByteView bytes) {
  const Result<ByteView> body = v1::open_envelope(v1::Kind::ipc_request, bytes, limits::change_size, "request");
  v1::IpcRequest wire;
  if (!body || !wire.ParseFromArray(body->data(), static_cast<int>(body->size()))) return 0;
  return wire.number();
}

Bytes encode(const IpcReply& reply) {
  return v1::seal<v1::IpcReply>(v1::Kind::ipc_reply, reply);
}

Result<IpcReply> decode_ipc_reply(ByteView bytes) {
  return v1::unseal<v1::IpcReply, IpcReply>(v1::Kind::ipc_reply, bytes, ipc_reply_max, "reply", Errc::invalid_argument);
}

}  // namespace duet
