// SPDX-License-Identifier: Apache-2.0
// The HTTP server and its bounds against the real library, on a local socket; and the syntax of its address.
#include "platform/http/server.hpp"

#include <sys/socket.h>

#include <array>
#include <filesystem>

#include "platform/http/listen.hpp"
#include "platform/ipc/client.hpp"
#include "platform/ipc/listen.hpp"
#include "tests/catch.hpp"
#include "tests/waiting.hpp"

namespace duet::http {
namespace {

using Catch::Contains;
using Catch::StartsWith;

struct Visitor {
  UniqueFd fd;
  std::string received = {};
  bool closed = false;

  void send(std::string_view text) const { ::send(fd.get(), text.data(), text.size(), MSG_NOSIGNAL); }
  void receive() {
    std::array<char, 4096> buffer{};
    const ssize_t got = recv(fd.get(), buffer.data(), buffer.size(), 0);
    if (got > 0) received.append(buffer.data(), static_cast<std::size_t>(got));
    closed = closed || got == 0 || (got < 0 && errno != EAGAIN);
  }
};

class Serving {
 public:
  Serving() { REQUIRE(mkdtemp(directory_.data()) != nullptr); }
  Serving(const Serving&) = delete;
  Serving& operator=(const Serving&) = delete;
  ~Serving() { std::filesystem::remove_all(directory_); }

  Result<void> start(ServerOptions options) {
    auto listener = ipc::listen_on_path(directory_ + "/socket", 0600);
    REQUIRE(listener);
    auto made = Server::create(*loop, std::move(*listener), std::move(options), [this](const Request& request) {
      requests.push_back(request);
      return plain_response(200, "the answer\n");
    });
    if (!made) return std::unexpected{made.error()};
    server = std::move(*made);
    return {};
  }
  [[nodiscard]] Visitor visit(std::string_view text) const {
    auto fd = ipc::connect_checked(directory_ + "/socket", {geteuid()});
    REQUIRE(fd);
    Visitor visitor{std::move(*fd)};
    visitor.send(text);
    return visitor;
  }
  /// Reads until the server closes the connection or has sent `end`.
  std::string read(Visitor& visitor, std::string_view end = "never sent") const {
    REQUIRE(test::run_until(*loop, [&] {
      visitor.receive();
      return visitor.closed || visitor.received.ends_with(end);
    }));
    return std::exchange(visitor.received, "");
  }

  std::unique_ptr<Loop> loop = std::move(*Loop::create());
  std::vector<Request> requests;
  std::unique_ptr<Server> server;

 private:
  std::string directory_ = "/tmp/duet-http-XXXXXX";
};

TEST_CASE("http: several requests share a connection, and the handler sees path, host and secret", "[http]") {
  Serving serving;
  REQUIRE(serving.start({.headers = {{"X-Always", "yes"}}}));
  Visitor visitor = serving.visit("GET /a?b=c HTTP/1.1\r\nHost: node:1\r\nAuthorization: Bearer token\r\n\r\n");
  CHECK_THAT(serving.read(visitor, "the answer\n"), StartsWith("HTTP/1.1 200") && Contains("X-Always: yes\r\n"));
  visitor.send("HEAD /d HTTP/1.1\r\nHost: node\r\nConnection: close\r\nAuthorization: Basic dXNlcjpwYXNz\r\n\r\n");
  CHECK_THAT(serving.read(visitor), StartsWith("HTTP/1.1 200") && !Contains("the answer"));
  REQUIRE(serving.requests.size() == 2);
  CHECK(serving.requests[0].path == "/a");
  CHECK(serving.requests[0].has_query);
  CHECK(serving.requests[0].host == "node:1");
  CHECK(serving.requests[0].secret == "token");
  CHECK_FALSE(serving.requests[1].has_query);
  CHECK(serving.requests[1].secret == "pass");
}

TEST_CASE("http: other methods, bodies and oversized requests are refused before the handler", "[http][V18]") {
  Serving serving;
  REQUIRE(serving.start({}));
  const std::string filler(40'000, 'x');
  const std::vector<std::pair<std::string, std::string>> refused{
      {"POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 1000000000\r\n\r\n", "405"},
      {"GET / HTTP/1.1\r\nHost: a\r\nContent-Length: 1000000000\r\n\r\n", "413"},
      {"GET / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n", "413"},
      {"GET /" + filler, "414"},
      {"GET / HTTP/1.1\r\nCookie: " + filler, "431"}};
  for (const auto& [request, status] : refused) {
    Visitor visitor = serving.visit(request);
    CHECK_THAT(serving.read(visitor), StartsWith("HTTP/1.1 " + status));
  }
  CHECK(serving.requests.empty());
}

TEST_CASE("http: the cookie of a sign-on proxy is accepted", "[http]") {
  Serving serving;
  REQUIRE(serving.start({}));
  Visitor visitor =
      serving.visit("GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\nUser-Agent: " + std::string(1000, 'x') +
                    "\r\nCookie: a=" + std::string(4094, 'x') + "\r\n\r\n");
  CHECK_THAT(serving.read(visitor), StartsWith("HTTP/1.1 200"));
}

TEST_CASE("http: a crowd of slow clients is displaced, oldest first, and delays no new one", "[http][V3]") {
  Serving serving;
  REQUIRE(serving.start({.connections = 5, .deadline = 1h}));
  std::vector<Visitor> crowd;
  crowd.reserve(100);
  for (int i = 0; i < 100; ++i) crowd.push_back(serving.visit("GET / HT"));
  Visitor last = serving.visit("GET / HTTP/1.0\r\n\r\n");
  CHECK_THAT(serving.read(last), Catch::EndsWith("the answer\n"));
  CHECK(serving.server->connections() <= 5);
  CHECK(serving.read(crowd.front()).empty());
  crowd.back().send("TP/1.0\r\n\r\n");
  CHECK_THAT(serving.read(crowd.back()), Catch::EndsWith("the answer\n"));
}

TEST_CASE("http: a client that keeps trickling is closed at its deadline", "[http][V3]") {
  Serving serving;
  REQUIRE(serving.start({.deadline = 100ms}));
  Visitor visitor = serving.visit("GET /");
  CHECK(test::run_until(*serving.loop, [&] {
    visitor.send("x");
    visitor.receive();
    return visitor.closed;
  }));
  CHECK(visitor.received.empty());  // not the answer to an oversized request
}

TEST_CASE("http: a certificate that cannot be used stops the start", "[http][V28]") {
  Serving serving;
  const auto started = serving.start({.certificate = "not PEM", .key = "not PEM"});
  REQUIRE_FALSE(started);
  CHECK_THAT(started.error().fix, Contains("PEM"));
}

TEST_CASE("http: an address is numeric, with an optional port", "[http]") {
  CHECK(ListenAddress::parse("192.0.2.1", 9664)->to_string() == "192.0.2.1:9664");
  CHECK(ListenAddress::parse("[::1]:8443", 9664)->to_string() == "[::1]:8443");
  for (const char* bad : {"", "localhost", "::1", "[::1", "[::1]80", "1.2.3.4:", "1.2.3.4:0", "1.2.3.4:65536", ":80"}) {
    CAPTURE(bad);
    CHECK_FALSE(ListenAddress::parse(bad, 9664));
  }
}

}  // namespace
}  // namespace duet::http
