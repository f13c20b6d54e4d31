// SPDX-License-Identifier: Apache-2.0
// See duetd_questions.hpp.
#include "daemon/admind/facts/duetd_questions.hpp"

#include <unistd.h>

#include "core/codec/handover_codec.hpp"
#include "core/codec/ipc_codec.hpp"
#include "daemon/admind/common/time_limits.hpp"
#include "platform/clock/clock.hpp"
#include "platform/ipc/client.hpp"
#include "platform/process/run_record.hpp"

namespace duet::admind {

namespace {

Result<Bytes> call_duetd(const std::string& socket, const IpcRequest& request, Duration limit) {
  const Instant deadline = boot_now() + limit;
  auto client = ipc::Client::connect(socket, {0, geteuid()});
  if (!client) return fail(client.error().code, "duetd", client.error().what, "duet cluster start");
  DUET_TRY(client->send(encode(request), deadline));
  return client->receive(deadline, ipc_reply_max);
}

}  // namespace

Result<void> tell_duetd(const std::string& socket, const IpcRequestBody& request, Duration limit) {
  const auto answer = DUET_TRY(call_duetd(socket, {1, request}, limit));
  const auto reply = DUET_TRY(decode_ipc_reply(answer));
  const auto* const done = std::get_if<AdminReply>(&reply.body);
  return done != nullptr && done->error ? std::unexpected{*done->error} : Result<void>{};
}

Result<DuetdAnswer> ask_duetd(const std::string& socket, const AskDuetd& ask) {
  const auto request = DUET_TRY(decode_ipc_request(as_bytes(ask.question)));
  if (std::holds_alternative<AdminRequest>(request.body) || std::holds_alternative<JobList>(request.body)) {
    return fail(Errc::refused, "duetd accepts only read-only requests from other machines", "",
                "run the command on that node");
  }
  // Encoded anew: nothing but what was understood goes on. The limit ends before whoever asked gives up.
  const auto answer = DUET_TRY(call_duetd(socket, request, duetd_limit - 1s));
  if (answer.size() > duetd_answer_max) {
    return fail(Errc::limit, "duetd's answer is too large to send to another machine", "",
                "run the command on that node");
  }
  return DuetdAnswer{{answer.begin(), answer.end()}};
}

bool asks_for_farewell(const AskDuetd& ask) {
  return decode_farewell(as_bytes(ask.question)).has_value();
}

Result<DuetdAnswer> read_farewell(const std::string& file) {
  const Bytes record = RunRecord::peek(file);
  if (decode_farewell(record)) return DuetdAnswer{{record.begin(), record.end()}};
  return fail(Errc::not_found, "it has booted or started duetd since, or its duetd has left no farewell");
}

}  // namespace duet::admind
