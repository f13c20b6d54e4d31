// SPDX-License-Identifier: Apache-2.0
// See remote_connection.hpp.
#include "cli/shell/remote_connection.hpp"

#include "cli/shell/setup_failure.hpp"
#include "core/codec/ipc_codec.hpp"

namespace duet::cli {

namespace {

class RemoteConnection final : public Connection {
 public:
  RemoteConnection(Setup& setup, std::string node) : setup_{setup}, node_{std::move(node)} {}

  Outcome<IpcReplyBody> call(IpcRequestBody body, const CallOptions& /*options*/) override {
    const Bytes question = encode(IpcRequest{++number_, std::move(body)});
    const auto result = DUET_TRY(setup_.call(AskDuetdOn{node_, {std::string{question.begin(), question.end()}}}, {}));
    if (result.error) return failure(failure_of(*result.error));
    auto reply = decode_ipc_reply(as_bytes(result.answer));
    if (!reply) return failure(to_failure(reply.error()));
    if (const auto* refusal = std::get_if<AdminReply>(&reply->body); refusal != nullptr && refusal->error) {
      return failure(to_failure(*refusal->error));
    }
    return std::move(reply->body);
  }

 private:
  Setup& setup_;
  std::string node_;
  std::uint64_t number_ = 0;
};

}  // namespace

std::unique_ptr<Connection> remote_connection(Setup& setup, std::string node) {
  return std::make_unique<RemoteConnection>(setup, std::move(node));
}

}  // namespace duet::cli
