// SPDX-License-Identifier: Apache-2.0
// What a client makes of those who do not answer as they should, in the words that people read.
#include "platform/tls/client.hpp"

#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <functional>
#include <latch>

#include "platform/ipc/wait.hpp"
#include "tests/catch.hpp"
#include "tests/unit/platform/tls/key_files.hpp"
#include "tests/unit/platform/tls/test_server.hpp"

using namespace duet;
using namespace duet::tls;
using duet::test::connect_plain;
using duet::test::new_identity;
using duet::test::OwnerView;
using duet::test::TestServer;

namespace {

/// Listens and does nothing else.
struct Listener {
  UniqueFd fd{socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  Endpoint endpoint;
  explicit Listener(int backlog) {
    const auto address = to_socket_address({"127.0.0.1", 0});
    REQUIRE(bind(fd.get(), address->get(), address->length) == 0);
    REQUIRE(listen(fd.get(), backlog) == 0);
    net::SocketAddress bound;
    REQUIRE(getsockname(fd.get(), bound.get(), &bound.length) == 0);
    endpoint = to_endpoint(bound);
  }
};

/// The server does nothing until `meanwhile` has returned. Its kernel accepts connections all the same.
class Standstill {
 public:
  Standstill(TestServer& server, std::function<void()> meanwhile)
      : thread_{[this, &server, meanwhile = std::move(meanwhile)] {
          server.in_loop([&](Server&, OwnerView&) {
            begun_.count_down();
            meanwhile();
          });
        }} {
    begun_.wait();
  }

 private:
  std::latch begun_{1};
  std::jthread thread_;
};

Error error_at(const Endpoint& endpoint, Duration limit) {
  const Identity ours = new_identity();
  auto client = Client::connect(ours, {"server4", {endpoint}, {}}, boot_now() + limit);
  REQUIRE_FALSE(client);
  return client.error();
}

}  // namespace

TEST_CASE("client: nobody listens (E08)", "[tls][E08]") {
  Endpoint closed;
  {
    const Listener listener{1};
    closed = listener.endpoint;
  }
  const Error error = error_at(closed, test::patience);
  CHECK(error.code == Errc::not_running);
  CHECK(error.what == "server4 does not answer on " + closed.to_string() + " (connection refused)");
  CHECK(error.id == MessageId::connection_refused);
  CHECK(error.why == "duet-admind is not running there");
  CHECK(error.fix == "on server4: systemctl enable --now duet-admind");
}

TEST_CASE("client: packets are dropped (E09)", "[tls][E09]") {
  const Listener listener{0};
  const UniqueFd first = connect_plain(listener.endpoint);  // fills the backlog: the kernel drops what comes now
  const UniqueFd second = connect_plain(listener.endpoint);
  const Error error = error_at(listener.endpoint, 1s);
  CHECK(error.code == Errc::timeout);
  CHECK(error.what == "server4 does not answer on " + listener.endpoint.to_string() + " (time-out)");
  CHECK(error.id == MessageId::connection_timed_out);
  CHECK(error.why.find("server4 is off or cut off, or a firewall drops tcp ") == 0);
  CHECK(error.fix.find("if it is running, on server4: firewall-cmd --permanent --add-port=") == 0);
}

TEST_CASE("client: a server that accepts and says nothing is told apart from a firewall", "[tls]") {
  const Listener listener{8};
  CHECK(test::with_growing_limit(1s, [&](Duration limit) {
    const Error error = error_at(listener.endpoint, limit);
    CHECK(error.code == Errc::timeout);
    return error.why.find("is hung") != std::string::npos;
  }));
}

TEST_CASE("client: another program on the port", "[tls]") {
  const Listener listener{8};
  std::thread other{[&] {
    const UniqueFd fd{accept(listener.fd.get(), nullptr, nullptr)};
    constexpr std::string_view answer = "HTTP/1.1 400 Bad Request\r\n\r\n";
    static_cast<void>(send(fd.get(), answer.data(), answer.size(), MSG_NOSIGNAL));
  }};
  const Error error = error_at(listener.endpoint, test::patience);
  other.join();
  CHECK(error.code == Errc::malformed);
  CHECK(error.what == "the service on " + listener.endpoint.to_string() + " is not duet-admind");
}

TEST_CASE("client: a machine in the middle with a key of its own gets no byte", "[tls][V19]") {
  const Identity ours = new_identity();
  const Identity expected = new_identity();
  const Identity evil = new_identity();
  TestServer middle{evil};
  auto client =
      Client::connect(ours, {"server4", {middle.endpoint()}, {expected.fingerprint()}}, boot_now() + test::patience);
  REQUIRE_FALSE(client);
  CHECK(client.error().code == Errc::not_permitted);
  CHECK(client.error().what == "server4 has an unexpected key on " + middle.endpoint().to_string());
  CHECK(client.error().why.find(evil.fingerprint()) != std::string::npos);
  REQUIRE(middle.wait_until([](Server&, OwnerView& view) { return !view.rejected.empty(); }));
  // It has not even learnt whose connection it was.
  CHECK(middle.in_loop([](Server&, OwnerView& view) { return view.peers.empty() && view.frames.empty(); }));
}

TEST_CASE("client: the next address is tried when one does not answer", "[tls]") {
  const Identity ours = new_identity();
  TestServer server{new_identity()};
  const Listener silent{8};
  const Target target{"server4", {silent.endpoint, server.endpoint()}, {}, test::patience};
  const auto client = Client::connect(ours, target, boot_now() + test::patience);
  REQUIRE(client);
  CHECK(client->endpoint() == server.endpoint());
  CHECK(test::with_growing_limit(2s, [&](Duration limit) {
    const auto neither =
        Client::connect(ours, {"server4", {silent.endpoint, {"127.0.0.9", 9}}, {}}, boot_now() + limit);
    REQUIRE_FALSE(neither);
    return neither.error().code == Errc::timeout &&
           neither.error().why.find("(also tried: 127.0.0.9:9)") != std::string::npos;
  }));
}

TEST_CASE("client: a slow machine is still awaited when its next address is tried", "[tls]") {
  TestServer server{new_identity()};
  const Listener next{8};
  const Standstill standstill{
      server, [&] { static_cast<void>(ipc::wait_ready(next.fd.get(), POLLIN, boot_now() + test::patience)); }};
  const Target target{"server4", {server.endpoint(), next.endpoint}, {}, test::patience};
  const auto client = Client::connect(new_identity(), target, boot_now() + test::patience);
  REQUIRE(client);
  CHECK(client->endpoint() == server.endpoint());
  CHECK(ipc::wait_ready(next.fd.get(), POLLIN, boot_now() + test::patience));
}

TEST_CASE("client: a machine that has accepted has longer than one that has not", "[tls]") {
  const Identity ours = new_identity();
  const Instant deadline = boot_now() + test::patience;
  SECTION("accepted") {
    TestServer server{new_identity()};
    CHECK(test::with_growing_limit(1s, [&](Duration limit) {
      const Standstill standstill{server, [&] { std::this_thread::sleep_for(2 * limit); }};
      return Client::connect(ours, {"server4", {server.endpoint()}, {}, limit}, deadline).has_value();
    }));
  }
  SECTION("not accepted") {
    const Listener dead{0};
    const UniqueFd first = connect_plain(dead.endpoint);
    const UniqueFd second = connect_plain(dead.endpoint);
    CHECK_FALSE(Client::connect(ours, {"server4", {dead.endpoint}, {}, 100ms}, deadline));
    CHECK(boot_now() < deadline);
  }
}

TEST_CASE("client: an address that sends it away again and again does not hold up the next one", "[tls]") {
  const Listener crowded{8};
  const std::jthread doorman{[&](const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      if (ipc::wait_ready(crowded.fd.get(), POLLIN, boot_now() + 10ms))
        close(accept(crowded.fd.get(), nullptr, nullptr));
    }
  }};
  TestServer server{new_identity()};
  const Target target{"server4", {crowded.endpoint, server.endpoint()}, {}, 2500ms};  // less than it insists
  CHECK(test::eventually(
      [&] { return Client::connect(new_identity(), target, boot_now() + test::patience).has_value(); }));
}

TEST_CASE("client: a dead first link costs a quarter of a second, not a share of the time", "[tls]") {
  const Listener dead{0};
  const UniqueFd first = connect_plain(dead.endpoint);
  const UniqueFd second = connect_plain(dead.endpoint);
  TestServer server{new_identity()};
  const Instant start = boot_now();
  const Target target{"server4", {dead.endpoint, server.endpoint()}, {}, test::patience};
  const auto client = Client::connect(new_identity(), target, start + test::patience);
  REQUIRE(client);
  CHECK(boot_now() - start >= 200ms);
  CHECK(boot_now() - start < test::patience / 2);
}

TEST_CASE("client: an address that both machines have is not what counts", "[tls]") {
  const Identity ours = new_identity();
  TestServer ourselves{ours};
  const Identity theirs = new_identity();
  Endpoint closed;
  {
    const Listener listener{1};
    closed = listener.endpoint;
  }
  const std::vector<std::string> pins = GENERATE_COPY(values<std::vector<std::string>>({{theirs.fingerprint()}, {}}));
  ourselves.in_loop([](Server&, OwnerView& view) { view.strangers = false; });
  const auto both =
      Client::connect(ours, {"server4", {ourselves.endpoint(), closed}, pins}, boot_now() + test::patience);
  REQUIRE_FALSE(both);
  CHECK(both.error().code == Errc::not_running);
  const auto one = Client::connect(ours, {"server4", {ourselves.endpoint()}, pins}, boot_now() + test::patience);
  REQUIRE_FALSE(one);
  CHECK(one.error().what == ourselves.endpoint().to_string() + " is not server4 but this machine");
}

TEST_CASE("client: an answer that is late can be waited for again", "[tls]") {
  const Identity ours = new_identity();
  TestServer server{new_identity()};
  server.trust(ours);
  server.in_loop([](Server&, OwnerView& view) { view.answer = false; });
  auto client = Client::connect(ours, {"server4", {server.endpoint()}, {}}, boot_now() + test::patience);
  REQUIRE(client);
  REQUIRE(client->send(as_bytes("ask"), boot_now() + test::patience));
  CHECK(client->receive(boot_now() + 20ms).error().code == Errc::timeout);
  server.in_loop([](Server& real, OwnerView&) { real.send(1, as_bytes("late")); });
  server.in_loop([](Server&, OwnerView&) {});  // it has left
  // Whatever has come, the time is over: else a peer that keeps sending would be listened to for ever.
  CHECK(client->receive(boot_now()).error().code == Errc::timeout);
  const auto answer = client->receive(boot_now() + test::patience);
  REQUIRE(answer);
  CHECK(*answer == Bytes{'l', 'a', 't', 'e'});
}
