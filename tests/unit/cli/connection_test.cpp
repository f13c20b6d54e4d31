// SPDX-License-Identifier: Apache-2.0
// The connection to duetd against a socket that answers as duetd may: E18, E19, E27.
#include "cli/shell/connection.hpp"

#include <pwd.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <thread>

#include "cli/shell/setup_connection.hpp"
#include "core/codec/ipc_codec.hpp"
#include "core/codec/setup_codec.hpp"
#include "platform/ipc/frame.hpp"
#include "platform/ipc/listen.hpp"
#include "tests/catch.hpp"
#include "tests/waiting.hpp"

namespace duet::cli::test {

namespace {

/// The answer to a request; empty: it hangs up.
using Answerer = std::function<Bytes(const Bytes& request)>;

Answerer duetd_says(std::optional<IpcReplyBody> answer) {
  return [answer = std::move(answer)](const Bytes& bytes) {
    const auto request = decode_ipc_request(bytes);
    return request && answer ? encode(IpcReply{request->number, *answer}) : Bytes{};
  };
}

/// One connection: answers one request after the other.
class OneAnswer {
 public:
  explicit OneAnswer(std::optional<IpcReplyBody> answer) : OneAnswer{duetd_says(std::move(answer))} {}
  explicit OneAnswer(Answerer answer) : answer_{std::move(answer)} {
    std::string name = "/tmp/duet-cli-XXXXXX";
    REQUIRE(::mkdtemp(name.data()) != nullptr);
    folder_ = name;
    auto listener = ipc::listen_on_path(path(), 0600);
    REQUIRE(listener);
    listener_ = std::move(*listener);
    thread_ = std::thread{[this] { serve(); }};
  }
  OneAnswer(const OneAnswer&) = delete;
  OneAnswer& operator=(const OneAnswer&) = delete;
  ~OneAnswer() {
    thread_.join();
    std::filesystem::remove_all(folder_);
  }
  [[nodiscard]] std::string path() const { return (folder_ / "socket").string(); }
  void hang_up() const { ::shutdown(accepted_, SHUT_RDWR); }

 private:
  void serve() {
    int peer = -1;
    if (!duet::test::eventually([&] { return (peer = ::accept(listener_.get(), nullptr, nullptr)) >= 0; })) return;
    const UniqueFd connection{peer};
    accepted_ = peer;
    ipc::FrameReader reader{1UL << 20U};
    std::array<std::uint8_t, 4096> buffer{};
    while (true) {
      const auto size = ::read(peer, buffer.data(), buffer.size());
      if (size <= 0) return;
      reader.feed(ByteView{buffer}.first(static_cast<std::size_t>(size)));
      const auto frame = reader.next();
      if (!frame) return;
      if (!*frame) continue;
      const Bytes answer = answer_(**frame);
      if (answer.empty()) return;
      const Bytes reply = ipc::make_frame(answer);
      if (::send(peer, reply.data(), reply.size(), MSG_NOSIGNAL) < 0) return;
    }
  }

  Answerer answer_;
  std::filesystem::path folder_;
  UniqueFd listener_;
  std::atomic<int> accepted_{-1};
  std::thread thread_;
};

Failure failure_at(const std::string& path, IpcRequestBody body) {
  const passwd* self = ::getpwuid(::geteuid());
  REQUIRE(self != nullptr);
  auto reply = socket_connection({.path = path, .timeout = duet::test::patience, .service_user = self->pw_name})
                   ->call(std::move(body), {});
  REQUIRE_FALSE(reply);
  return reply.error();
}

AdminRequest change() {
  AdminRequest request;
  request.command = "property set maintenance-mode=true";
  request.body = std::vector<ConfigEdit>{SetAttributes{AttributeScope::properties, {{"maintenance-mode", "true"}}}};
  return request;
}

}  // namespace

TEST_CASE("connection: nobody listens: E18, with the way to start it", "[cli][messages]") {
  const Failure none = failure_at("/tmp/duet-no-such-socket", GetCluster{});
  CHECK(none.id == "E18");
  CHECK(none.code == Exit::not_running);
  CHECK(none.what == "duetd is not running on this node");
  CHECK(none.fix == "duet cluster start");
}

TEST_CASE("connection: the duetd that finishes an interrupted leave is asked", "[cli][messages]") {
  const OneAnswer leaver{AdminReply{}};
  const passwd* self = ::getpwuid(::geteuid());
  REQUIRE(self != nullptr);
  CHECK(socket_connection({.path = leaver.path() + ".gone",
                           .timeout = duet::test::patience,
                           .service_user = self->pw_name,
                           .leaver_path = leaver.path()})
            ->call(GetCluster{}, {}));
}

TEST_CASE("connection: a reader's change is refused: E19", "[cli][messages]") {
  AdminReply refused;
  refused.error = Error{Errc::not_permitted, "only administrators may change the cluster"};
  const OneAnswer duetd{refused};
  const Failure failure = failure_at(duetd.path(), change());
  CHECK(failure.id == "E19");
  CHECK(failure.code == Exit::not_permitted);
  CHECK_THAT(failure.what, Catch::EndsWith(" may not change the cluster"));
  CHECK(failure.fix == "add the user to group haclient, or use sudo");
}

TEST_CASE("connection: a change that duetd would not even read is refused, not unknown", "[cli][messages]") {
  const OneAnswer duetd{std::nullopt};
  AdminRequest request = change();
  const std::vector<ConfigEdit> one{
      SetAttributes{AttributeScope::properties, {{"maintenance-mode", std::string(8000, 'x')}}}};
  auto& edits = std::get<std::vector<ConfigEdit>>(request.body);
  while (edits.size() <= limits::change_size / 8000) edits.insert(edits.end(), one.begin(), one.end());
  const Failure failure = failure_at(duetd.path(), request);
  CHECK(failure.code == Exit::usage);
  CHECK(failure.what == "the change is too large for one commit");
}

TEST_CASE("connection: it ends after a change was sent: E27, for nobody knows whether it was made", "[cli][messages]") {
  const OneAnswer duetd{std::nullopt};
  const Failure failure = failure_at(duetd.path(), change());
  CHECK(failure.id == "E27");
  CHECK(failure.code == Exit::unknown_result);
  CHECK_THAT(failure.what, Catch::Matches("result unknown: connection lost [0-9]+[.][0-9] s after .*"));
  CHECK(failure.fix == "duet history -n 3");
}

TEST_CASE("connection: a set-up that destroys a running cluster may be silent for long", "[cli][setup]") {
  const OneAnswer admind{[](const Bytes& bytes) {
    std::this_thread::sleep_for(600ms);  // its resources stop
    return encode(SetupReply{decode_setup_request(bytes)->number, SetupResult{}});
  }};
  const passwd* self = ::getpwuid(::geteuid());
  const auto connection = setup_connection({.path = admind.path(), .timeout = 200ms, .service_user = self->pw_name});
  SetUpCluster wanted;
  wanted.name = "new";
  wanted.nodes = {{"server1", {}}, {"server4", {}}};
  wanted.overwrite = true;
  CHECK(connection->call(wanted, {}));
}

TEST_CASE("connection: one that duet-admind has closed between two requests is made again", "[cli]") {
  const Answerer done = [](const Bytes& bytes) {
    return encode(SetupReply{decode_setup_request(bytes).value().number, SetupResult{}});
  };
  const OneAnswer first{done};
  const OneAnswer second{done};
  const passwd* self = ::getpwuid(::geteuid());
  REQUIRE(self != nullptr);
  const auto connection =
      setup_connection({.path = first.path(), .timeout = duet::test::patience, .service_user = self->pw_name});
  REQUIRE(connection->call(ListHosts{}, {}));
  first.hang_up();
  std::filesystem::rename(second.path(), first.path());
  CHECK(connection->call(ListHosts{}, {}));
}

}  // namespace duet::cli::test
