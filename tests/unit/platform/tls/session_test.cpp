// SPDX-License-Identifier: Apache-2.0
// Two ends of a session in memory: what they agree on, what they refuse, and what a stranger may send.
#include "platform/tls/session.hpp"

#include <openssl/ssl.h>

#include "tests/catch.hpp"
#include "tests/unit/platform/tls/key_files.hpp"

using namespace duet;
using namespace duet::tls;
using duet::test::identity_of;
using duet::test::new_identity;

namespace {

std::shared_ptr<SSL_CTX> context_of(const Identity& identity, Role role) {
  auto made = make_context(identity, role);
  REQUIRE(made);
  return *made;
}

/// Both ends, and what each of them said last.
struct Pair {
  std::unique_ptr<Session> client;
  std::unique_ptr<Session> server;
  Result<void> client_result;
  Result<void> server_result;

  Pair(std::shared_ptr<SSL_CTX> client_context, std::shared_ptr<SSL_CTX> server_context,
       std::vector<std::string> pins = {}) {
    auto one = Session::create(std::move(client_context), Role::client, std::move(pins));
    auto other = Session::create(std::move(server_context), Role::server);
    REQUIRE(one);
    REQUIRE(other);
    client = std::move(*one);
    server = std::move(*other);
  }
  Pair(const Identity& client_identity, const Identity& server_identity)
      : Pair{context_of(client_identity, Role::client), context_of(server_identity, Role::server)} {}

  /// Carries bytes until neither has any more, or one has refused something and the other has been told.
  void run() {
    while (true) {
      const Bytes up = client->take_output();
      if (!up.empty() && server_result) server_result = server->feed(up);
      const Bytes down = server->take_output();
      if (!down.empty() && client_result) client_result = client->feed(down);
      if (up.empty() && down.empty()) return;
    }
  }
  [[nodiscard]] bool established() const {
    return client_result && server_result && client->established() && server->established();
  }
};

}  // namespace

TEST_CASE("session: both ends know the other's key and share a secret that no other session has", "[tls]") {
  const Identity one = new_identity();
  const Identity other = new_identity();
  Pair pair{one, other};
  pair.run();
  REQUIRE(pair.established());
  CHECK(pair.client->peer_fingerprint() == other.fingerprint());
  CHECK(pair.server->peer_fingerprint() == one.fingerprint());
  CHECK(pair.client->exporter().size() == 32);
  CHECK(pair.client->exporter() == pair.server->exporter());
  Pair again{one, other};
  again.run();
  CHECK(again.client->exporter() != pair.client->exporter());
}

TEST_CASE("session: keys of Ed25519 are taken, and no date is looked at", "[tls][F56]") {
  Pair pair{identity_of({.not_after = "19990101000000Z"}), identity_of({.not_after = "20000101000000Z"})};
  pair.run();
  CHECK(pair.established());
}

TEST_CASE("session: nothing older or weaker is agreed on", "[tls]") {
  const Identity identity = new_identity();
  auto context = context_of(identity, Role::client);
  SECTION("TLS 1.2") {
    REQUIRE(SSL_CTX_set_min_proto_version(context.get(), TLS1_2_VERSION) == 1);
    REQUIRE(SSL_CTX_set_max_proto_version(context.get(), TLS1_2_VERSION) == 1);
  }
  SECTION("another protocol") {
    REQUIRE(SSL_CTX_set_alpn_protos(context.get(), reinterpret_cast<const unsigned char*>("\x02h2"), 3) == 0);
  }
  SECTION("no protocol") {
    REQUIRE(SSL_CTX_set_alpn_protos(context.get(), nullptr, 0) == 0);
  }
  SECTION("a group that needs a second greeting") {
    REQUIRE(SSL_CTX_set1_groups_list(context.get(), "P-384:X25519") == 1);
  }
  SECTION("an RSA key") {
    context = context_of(identity_of({.algorithm = "RSA"}), Role::client);
  }
  SECTION("no certificate") {
    SSL_CTX_set_cert_cb(
        context.get(),
        [](SSL* ssl, void*) {
          SSL_certs_clear(ssl);
          return 1;
        },
        nullptr);
  }
  Pair pair{context, context_of(new_identity(), Role::server)};
  pair.run();
  CHECK_FALSE(pair.server->established());
  REQUIRE_FALSE(pair.server_result);
  CHECK(pair.server_result.error().code == Errc::malformed);
}

TEST_CASE("session: no ticket is given, so no session is taken up again", "[tls]") {
  const auto context = context_of(new_identity(), Role::client);
  static int tickets = 0;
  tickets = 0;
  SSL_CTX_set_session_cache_mode(context.get(), SSL_SESS_CACHE_CLIENT | SSL_SESS_CACHE_NO_INTERNAL);
  SSL_CTX_sess_set_new_cb(context.get(), [](SSL*, SSL_SESSION*) { return ++tickets * 0; });
  Pair pair{context, context_of(new_identity(), Role::server)};
  pair.run();
  REQUIRE(pair.established());
  REQUIRE(pair.server->send(as_bytes("welcome")));
  pair.run();
  REQUIRE(pair.client->next_frame());
  CHECK(tickets == 0);
}

TEST_CASE("session: a key that is not pinned is told nothing, not even who asks", "[tls][V19]") {
  const Identity expected = new_identity();
  const Identity next = new_identity();
  const Identity middle = new_identity();
  const auto mine = context_of(new_identity(), Role::client);
  Pair refused{mine, context_of(middle, Role::server), {expected.fingerprint(), next.fingerprint()}};
  refused.run();
  REQUIRE_FALSE(refused.client_result);
  CHECK(refused.client_result.error().code == Errc::not_permitted);
  CHECK(refused.client_result.error().why == middle.fingerprint());
  CHECK_FALSE(refused.client->send(as_bytes("secret")));
  CHECK_FALSE(refused.server->established());
  CHECK(refused.server->peer_fingerprint().empty());
  // While a key is being replaced the old and the new one are right.
  for (const Identity& right : {expected, next}) {
    Pair pair{mine, context_of(right, Role::server), {expected.fingerprint(), next.fingerprint()}};
    pair.run();
    CHECK(pair.established());
  }
}

TEST_CASE("session: frames of every size arrive whole", "[tls]") {
  Pair pair{new_identity(), new_identity()};
  pair.run();
  pair.server->trust();
  for (const std::size_t size : {std::size_t{1}, std::size_t{16384}, std::size_t{100'000}, frame_max}) {
    CAPTURE(size);
    const Bytes sent(size, 7);
    REQUIRE(pair.client->send(sent));
    pair.run();
    const auto got = pair.server->next_frame();
    REQUIRE(got);
    REQUIRE(*got);
    CHECK(**got == sent);
  }
  CHECK_FALSE(pair.client->send(Bytes(frame_max + 1, 7)));
  pair.client->finish();
  pair.run();
  REQUIRE(pair.server->next_frame());
  CHECK(pair.server->peer_finished());
}

TEST_CASE("session: a stranger may send 4 KiB, however it is cut", "[tls][V18]") {
  Pair pair{new_identity(), new_identity()};
  pair.run();
  const std::size_t piece = GENERATE(1000U, 100U, 4092U);
  const std::size_t frames = stranger_data_max / (piece + ipc::frame_header);
  for (std::size_t i = 0; i < frames; ++i) {
    REQUIRE(pair.client->send(Bytes(piece, 1)));
    pair.run();
    const auto got = pair.server->next_frame();
    REQUIRE(got);
    REQUIRE(*got);
  }
  REQUIRE(pair.client->send(Bytes(piece, 1)));
  pair.run();
  const auto last = pair.server_result ? pair.server->next_frame() : Result<std::optional<Bytes>>{std::nullopt};
  const bool refused = !pair.server_result || !last;
  CHECK(refused);
}

TEST_CASE("session: bytes that are no TLS end it at any stage", "[tls][V18]") {
  const Identity identity = new_identity();
  auto server = Session::create(context_of(identity, Role::server), Role::server);
  REQUIRE(server);
  CHECK_FALSE((*server)->feed(as_bytes("GET / HTTP/1.1\r\n\r\n")));
  CHECK_FALSE((*server)->greeted());
  Pair pair{identity, new_identity()};
  REQUIRE(pair.server->feed(pair.client->take_output()));
  CHECK(pair.server->greeted());
  CHECK_FALSE(pair.server->feed(Bytes(1000, 23)));
}
