// SPDX-License-Identifier: Apache-2.0
// See exchange.hpp.
#include "daemon/admind/transport/exchange.hpp"

#include "core/base/escape.hpp"
#include "core/base/limits.hpp"
#include "core/base/wipe.hpp"
#include "core/codec/node_codec.hpp"

namespace duet::admind {

NodeAnswer answer_in(NodeReply reply) {
  if (!reply.error) return std::move(reply.body);
  Error& error = *reply.error;
  for (std::string* text : {&error.what, &error.why, &error.fix}) *text = escape_line(*text, limits::text_length);
  return std::unexpected{std::move(error)};
}

NodeAnswer exchange(tls::Client& client, const NodeRequest& request, Instant deadline) {
  Bytes bytes = encode(request);
  const auto sent = client.send(bytes, deadline);
  wipe(bytes);
  DUET_TRY(sent);
  const auto answer = client.receive(deadline, node_body_max);
  if (!answer) {
    return fail(Errc::unknown_result, answer.error().what, answer.error().why,
                "the request may have been carried out; check that node's log: journalctl -u duet-admind");
  }
  auto reply = DUET_TRY(decode_node_reply(*answer));
  return answer_in(std::move(reply));
}

}  // namespace duet::admind
