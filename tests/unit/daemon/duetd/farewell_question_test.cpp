// SPDX-License-Identifier: Apache-2.0
// What duetd makes of the replies of duet-admind to its question for the peer's farewell.
#include "daemon/duetd/farewell_question.hpp"

#include <filesystem>

#include "core/base/limits.hpp"
#include "core/codec/setup_codec.hpp"
#include "platform/ipc/listen.hpp"
#include "platform/ipc/server.hpp"
#include "tests/catch.hpp"
#include "tests/waiting.hpp"

namespace duet {

TEST_CASE("farewell question: each has one answer, and only a farewell is no error", "[duetd]") {
  std::string directory = "/tmp/duet-farewell-question-XXXXXX";
  REQUIRE(mkdtemp(directory.data()) != nullptr);
  const auto loop = std::move(*Loop::create());
  const Incarnation leaver{BootId{std::string(64, 'b')}, 3};
  std::vector<FarewellAnswered> answers;
  FarewellQuestion question{*loop, directory + "/socket", [&](const auto& answer) { answers.push_back(answer); }};
  const auto ask = [&](std::uint64_t number) {
    question.ask({number, "server4", leaver});
    REQUIRE(test::run_until(*loop, [&] { return answers.size() == number; }));
    CHECK(answers.back().question == number);
    return answers.back().farewell;
  };
  CHECK(ask(1).error().code == Errc::disconnected);
  SetupResult result;
  std::string asked;
  std::unique_ptr<ipc::Server> server;
  const auto reply = [&](ipc::ConnectionId client, const Bytes& frame) {
    asked = std::get<AskDuetdOn>(decode_setup_request(frame).value().body).request.question;
    server->send(client, encode(SetupReply{1, result}));
  };
  server = std::move(
      *ipc::Server::create(*loop, std::move(*ipc::listen_on_path(directory + "/socket", 0600)), {},
                           {[](ipc::ConnectionId, const ipc::PeerCredentials&) { return limits::ipc_frame_admin; },
                            reply, [](ipc::ConnectionId, const std::string&) {}}));
  CHECK(ask(2).error().code == Errc::malformed);
  result.answer = asked;
  CHECK(ask(3).value() == leaver);
  result.error = Error{Errc::not_found, "no farewell"};
  CHECK(ask(4).error().code == Errc::not_found);
  std::filesystem::remove_all(directory);
}

}  // namespace duet
