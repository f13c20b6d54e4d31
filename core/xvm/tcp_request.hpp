// SPDX-License-Identifier: Apache-2.0
// The request of fence_virt, which connects to the host: the 176 bytes of request.hpp without a callback.
#pragma once

#include "core/xvm/request.hpp"

namespace duet::xvm {

/// As encode_request(), but `callback` and `port` are not written.
[[nodiscard]] Datagram encode_tcp_request(const Request& request, const Secret* secret);

/// As decode_request(); `callback` and `port` stay zero. A request that names a callback is malformed: it was made for
/// multicast, where every machine of the network can copy it.
[[nodiscard]] Result<Request> decode_tcp_request(ByteView bytes);

}  // namespace duet::xvm
