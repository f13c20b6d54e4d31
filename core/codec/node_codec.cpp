// SPDX-License-Identifier: Apache-2.0
// Requests between nodes and their replies in their envelope.
#include "core/codec/node_codec.hpp"

#include "core/codec/envelope.hpp"
#include "core/codec/node_wire.hpp"

namespace duet {

Bytes encode(const NodeRequest& request) {
  return v1::seal<v1::NodeRequest>(v1::Kind::node_request, request);
}

Result<NodeRequest> decode_node_request(ByteView bytes) {
  return v1::unseal<v1::NodeRequest, NodeRequest>(v1::Kind::node_request, bytes, node_body_max,
                                                  "request of another node");
}

Bytes encode(const NodeReply& reply) {
  return v1::seal<v1::NodeReply>(v1::Kind::node_reply, reply);
}

Result<NodeReply> decode_node_reply(ByteView bytes) {
  return v1::unseal<v1::NodeReply, NodeReply>(v1::Kind::node_reply, bytes, node_body_max, "reply of another node");
}

Bytes encode(const AdmindState& state) {
  return v1::seal<v1::AdmindState>(v1::Kind::admind_state, state);
}

Result<AdmindState> decode_admind_state(ByteView bytes) {
  return v1::unseal<v1::AdmindState, AdmindState>(v1::Kind::admind_state, bytes, node_body_max, "state of duet-admind");
}

}  // namespace duet
