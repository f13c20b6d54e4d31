// SPDX-License-Identifier: Apache-2.0
// What is refused in role changes and attributes.
#include "core/base/limits.hpp"
#include "core/codec/stream_codec.hpp"
#include "tests/catch.hpp"

namespace duet::test {

TEST_CASE("roles wire: an attribute belongs to a node or to the cluster, and its value is bounded", "[codec]") {
  const auto is_read = [](const AttributeKey& key, std::size_t length) {
    StreamMessage message;
    message.sender = NodeId{1};
    message.body = AttributeWrite{key, std::string(length, 'x'), {1, 1, NodeId{1}}};
    return decode_stream(encode(message)).has_value();
  };
  CHECK(is_read({AttributeKind::cluster, {}, "a"}, limits::attribute_value_length));
  CHECK_FALSE(is_read({AttributeKind::cluster, {}, "a"}, limits::attribute_value_length + 1));
  CHECK_FALSE(is_read({AttributeKind::cluster, NodeId{1}, "a"}, 1));
  CHECK_FALSE(is_read({AttributeKind::transient, {}, "a"}, 1));
  CHECK_FALSE(is_read({static_cast<AttributeKind>(4), NodeId{1}, "a"}, 1));
}

}  // namespace duet::test
