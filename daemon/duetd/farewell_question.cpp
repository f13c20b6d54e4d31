// SPDX-License-Identifier: Apache-2.0
// See farewell_question.hpp. Each question has its own connection, so no answer can be taken for that of a later one.
#include "daemon/duetd/farewell_question.hpp"

#include <unistd.h>

#include <utility>
#include <variant>

#include "core/base/limits.hpp"
#include "core/codec/handover_codec.hpp"
#include "core/codec/setup_codec.hpp"

namespace duet {

FarewellQuestion::FarewellQuestion(Loop& loop, std::string socket, Report report)
    : loop_{loop}, socket_{std::move(socket)}, report_{std::move(report)}, switch_{loop, [this] {
                                                                                     connect_or_close();
                                                                                   }} {}

void FarewellQuestion::ask(AskForFarewell question) {
  next_ = std::move(question);
  switch_.arm_in(Duration{0});
}

void FarewellQuestion::connect_or_close() {
  open_.reset();
  channel_.reset();
  const auto asked = std::exchange(next_, std::nullopt);
  if (!asked) return;
  open_ = asked->question;
  const Bytes expected = encode_farewell(asked->leaver);
  const SetupRequest request{1, AskDuetdOn{asked->node, AskDuetd{std::string(expected.begin(), expected.end())}}};
  channel_ = std::make_unique<ipc::Channel>(
      loop_, ipc::ChannelOptions{.path = socket_, .owners = {0, geteuid()}, .frame_limit = limits::ipc_frame_admin},
      ipc::ChannelHandlers{
          [this, frame = encode(request)] { static_cast<void>(channel_->send(frame)); },
          [this](const Bytes& frame) { receive(frame); },
          [this](const std::string& why) { finish(fail(Errc::disconnected, "duet-admind on this node: " + why)); }});
}

void FarewellQuestion::receive(const Bytes& frame) {
  const auto reply = decode_setup_reply(frame);
  if (!reply) return finish(std::unexpected{reply.error()});
  const auto* const result = std::get_if<SetupResult>(&reply->body);
  if (result == nullptr) return;
  if (result->error) return finish(std::unexpected{*result->error});
  const auto leaver = decode_farewell(as_bytes(result->answer));
  if (!leaver) return finish(fail(Errc::malformed, "its answer is no farewell"));
  finish(*leaver);
}

void FarewellQuestion::finish(Result<Incarnation> farewell) {
  const auto question = std::exchange(open_, std::nullopt);
  if (!question) return;
  switch_.arm_in(Duration{0});
  report_({*question, std::move(farewell)});
}

}  // namespace duet
