// SPDX-License-Identifier: Apache-2.0
// One request and its reply on a connection to another duet-admind.
#pragma once

#include "core/message/node_request.hpp"
#include "daemon/admind/common/nodes.hpp"
#include "platform/tls/client.hpp"

namespace duet::admind {

/// Until a node has greeted, with all its addresses. A busy virtual machine stands still for over 3 s; of the 10 s of a
/// question (time_limits.hpp) some must be left for the answer.
inline constexpr Duration connect_limit{8s};

/// What a reply says. Whoever answers on that port may have written it, and people read an error in a terminal: its
/// texts are escaped.
[[nodiscard]] NodeAnswer answer_in(NodeReply reply);

/// Errors: what the other side says; unknown_result if the connection ended before its answer.
[[nodiscard]] NodeAnswer exchange(tls::Client& client, const NodeRequest& request, Instant deadline);

}  // namespace duet::admind
