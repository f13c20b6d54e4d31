// SPDX-License-Identifier: Apache-2.0
// Who gets in, what each may cost, and that strangers never touch those who are known (SEC-TLS 4, 5, 7).
#include "platform/tls/server.hpp"

#include <poll.h>
#include <sys/socket.h>

#include "platform/ipc/wait.hpp"
#include "platform/tls/client.hpp"
#include "platform/tls/context.hpp"
#include "platform/tls/session.hpp"
#include "tests/catch.hpp"
#include "tests/unit/platform/tls/key_files.hpp"
#include "tests/unit/platform/tls/test_server.hpp"

using namespace duet;
using namespace duet::tls;
using duet::test::connect_plain;
using duet::test::is_closed;
using duet::test::new_identity;
using duet::test::OwnerView;
using duet::test::TestServer;

namespace {

Result<Client> connect(const Identity& identity, const TestServer& server) {
  return Client::connect(identity, {.name = "server4", .endpoints = {server.endpoint()}, .fingerprints = {}},
                         boot_now() + test::patience);
}

Client must_connect(const Identity& identity, const TestServer& server) {
  auto client = connect(identity, server);
  if (!client) FAIL(client.error().what << ": " << client.error().why);
  return std::move(*client);
}

bool echoes(Client& client, std::size_t size = 100) {
  const Bytes message(size, 9);
  return client.send(message, boot_now() + test::patience) && client.receive(boot_now() + test::patience) == message;
}

/// What a client says first, for those who say no more.
Bytes greeting_of(const Identity& identity) {
  auto session = Session::create(*make_context(identity, Role::client), Role::client);
  REQUIRE(session);
  return (*session)->take_output();
}

}  // namespace

TEST_CASE("server: a known node is served, and both ends know who is there", "[tls]") {
  const Identity ours = new_identity();
  const Identity theirs = new_identity();
  TestServer server{theirs};
  server.trust(ours);
  Client client = must_connect(ours, server);
  CHECK(client.trusted());
  CHECK(client.peer_fingerprint() == theirs.fingerprint());
  CHECK(echoes(client));
  CHECK(echoes(client, frame_max));
  const Peer peer = server.in_loop([](Server&, OwnerView& view) { return view.peers.at(0); });
  CHECK(peer.fingerprint == ours.fingerprint());
  CHECK(peer.source.address == "127.0.0.1");
  CHECK(peer.exporter == client.exporter());
}

TEST_CASE("server: who is refused learns so, and nothing that it says is read", "[tls][F57]") {
  const Identity removed = new_identity();
  TestServer server{new_identity()};
  server.in_loop([](Server&, OwnerView& view) { view.strangers = false; });
  const auto client = connect(removed, server);
  REQUIRE_FALSE(client);
  CHECK(client.error().code == Errc::not_permitted);
  CHECK(client.error().what == "server4 does not accept the key of this machine");
  CHECK(server.in_loop([](Server& real, OwnerView& view) { return view.frames.empty() && real.connections() == 0; }));
}

TEST_CASE("server: a stranger may say little, and much once it is trusted", "[tls][V18]") {
  const Identity ours = new_identity();
  TestServer server{new_identity()};
  Client first = must_connect(ours, server);
  CHECK_FALSE(first.trusted());
  CHECK(echoes(first, 1000));
  CHECK_FALSE(echoes(first, stranger_data_max));
  Client second = must_connect(ours, server);
  CHECK(echoes(second, 1000));
  server.in_loop([](Server& real, OwnerView&) { real.trust(2); });
  CHECK(echoes(second, frame_max));
}

TEST_CASE("server: strangers have to hurry, known nodes do not", "[tls][V3]") {
  const Identity known = new_identity();
  CHECK(test::with_growing_limit(1s, [&](Duration limit) {
    TestServer server{new_identity(), {.handshake = limit, .stranger = 2 * limit}};
    server.trust(known);
    const Instant start = boot_now();
    const UniqueFd silent = connect_plain(server.endpoint());
    auto stranger = connect(new_identity(), server);
    auto node = connect(known, server);
    if (!stranger || !node) return false;
    REQUIRE(test::eventually([&] { return is_closed(silent); }));
    const auto only_silent_ended = [](Server& real, OwnerView& view) {
      return real.connections() == 2 && view.rejected.size() == 1;
    };
    if (!server.in_loop(only_silent_ended)) return false;
    REQUIRE(server.wait_until([](Server& real, OwnerView&) { return real.connections() == 1; }));
    CHECK(boot_now() - start >= 2 * limit);
    CHECK_FALSE(echoes(*stranger));
    CHECK(echoes(*node));
    CHECK(server.in_loop([](Server&, OwnerView& view) { return view.rejected.size() == 1 && view.ended.size() == 1; }));
    return true;
  }));
}

TEST_CASE("server: silent strangers push out each other, not who has come further", "[tls][V3][V6]") {
  const Identity known = new_identity();
  TestServer server{
      new_identity(),
      {.strangers = 6, .strangers_per_source = 3, .handshake = test::patience, .stranger = test::patience}};
  server.trust(known);
  Client node = must_connect(known, server);
  Client pairing = must_connect(new_identity(), server);
  const UniqueFd greeted = connect_plain(server.endpoint());
  const Bytes hello = greeting_of(known);
  REQUIRE(send(greeted.get(), hello.data(), hello.size(), 0) == static_cast<ssize_t>(hello.size()));
  REQUIRE(ipc::wait_ready(greeted.get(), POLLIN, boot_now() + test::patience));  // the server has read it
  std::vector<UniqueFd> silent;
  for (int i = 0; i < 20; ++i) silent.push_back(connect_plain(server.endpoint()));
  for (int i = 0; i < 20; ++i) silent.push_back(connect_plain(server.endpoint(), "127.0.0." + std::to_string(i + 2)));
  REQUIRE(server.wait_until([](Server& real, OwnerView&) { return real.connections() == 7; }));
  CHECK_FALSE(is_closed(greeted));
  CHECK(test::eventually([&] { return is_closed(silent.front()); }));
  CHECK(echoes(pairing));
  CHECK(echoes(node));
  Client another = must_connect(known, server);  // from the source that has the most
  CHECK(echoes(another));
}

TEST_CASE("server: a removed node is cut off at once, the others are not", "[tls][F57]") {
  const Identity removed = new_identity();
  const Identity other = new_identity();
  TestServer server{new_identity()};
  server.trust(removed);
  server.trust(other);
  Client one = must_connect(removed, server);
  Client two = must_connect(removed, server);
  Client three = must_connect(other, server);
  CHECK(server.in_loop([&](Server& real, OwnerView&) { return real.close_peer(removed.fingerprint()); }) == 2);
  CHECK(one.receive(boot_now() + test::patience).error().code == Errc::disconnected);
  CHECK(two.receive(boot_now() + test::patience).error().code == Errc::disconnected);
  CHECK(echoes(three));
}

TEST_CASE("server: listens where it is told to, and connections outlive their listener", "[tls]") {
  const Identity known = new_identity();
  TestServer server{new_identity()};
  server.trust(known);
  Client node = must_connect(known, server);
  const Endpoint next{"127.0.0.2", server.endpoint().port};
  CHECK(server.in_loop([&](Server& real, OwnerView&) {
    return real.set_addresses({next}).empty() && real.addresses() == std::vector{next};
  }));
  CHECK(connect(known, server).error().code == Errc::not_running);
  CHECK(Client::connect(known, {"server4", {next}, {}}, boot_now() + test::patience));
  CHECK(echoes(node));
  for (const char* everywhere : {"0.0.0.0", "::", "server4", ""}) {
    CAPTURE(everywhere);
    const auto errors = server.in_loop([&](Server& real, OwnerView&) {
      return real.set_addresses({{everywhere, 2224}});
    });
    REQUIRE(errors.size() == 1);
    CHECK(errors[0].code == Errc::invalid_argument);
  }
}

TEST_CASE("server: a port that is in use is taken as soon as it is free", "[tls]") {
  TestServer server{new_identity()};
  auto holder = std::make_unique<TestServer>(new_identity(), ServerOptions{}, "127.0.0.3");
  const Endpoint busy = holder->endpoint();
  const auto errors = server.in_loop([&](Server& real, OwnerView&) { return real.set_addresses({busy}); });
  REQUIRE(errors.size() == 1);
  CHECK(errors[0].code == Errc::busy);
  holder.reset();
  CHECK(server.wait_until([&](Server& real, OwnerView&) { return real.addresses() == std::vector{busy}; }));
}

TEST_CASE("server: a known node is bounded too", "[tls]") {
  const Identity known = new_identity();
  SECTION("idle") {
    CHECK(test::with_growing_limit(1s, [&](Duration limit) {
      TestServer server{new_identity(), {.idle = limit}};
      server.trust(known);
      Client client = must_connect(known, server);
      return echoes(client) && client.receive(boot_now() + test::patience).error().code == Errc::disconnected;
    }));
  }
  SECTION("not idle while it waits for its answer") {
    CHECK(test::with_growing_limit(1s, [&](Duration limit) {
      TestServer server{new_identity(), {.idle = limit}};
      server.trust(known);
      server.in_loop([](Server&, OwnerView& view) { view.answer = false; });
      Client client = must_connect(known, server);
      return client.send(as_bytes("ask"), boot_now() + test::patience) &&
             client.receive(boot_now() + 2 * limit).error().code == Errc::timeout;
    }));
  }
  SECTION("too many connections end the one that was silent longest") {
    TestServer server{new_identity(), {.trusted_per_peer = 2}};
    server.trust(known);
    Client first = must_connect(known, server);
    Client second = must_connect(known, server);
    CHECK(echoes(first));
    Client third = must_connect(known, server);
    CHECK(second.receive(boot_now() + test::patience).error().code == Errc::disconnected);
    CHECK(echoes(first));
    CHECK(echoes(third));
  }
}

TEST_CASE("server: a client that never reads is dropped when its queue is full", "[tls]") {
  const Identity known = new_identity();
  TestServer server{new_identity()};
  server.trust(known);
  Client client = must_connect(known, server);
  const std::size_t sent = server.in_loop([](Server& real, OwnerView&) {
    std::size_t count = 0;
    for (; count < 100 && real.connections() == 1; ++count) real.send(1, Bytes(frame_max, 1));
    return count;
  });
  CHECK(sent == 100);
  CHECK(server.wait_until([](Server& real, OwnerView&) { return real.connections() == 0; }));
}
