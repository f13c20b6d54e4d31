// SPDX-License-Identifier: Apache-2.0
// The probe of `crash-test --probe` against a server of the test that answers, falls silent, and answers again.
#include "cli/shell/http_probe.hpp"

#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <atomic>
#include <thread>

#include "platform/clock/clock.hpp"
#include "platform/loop/unique_fd.hpp"
#include "tests/catch.hpp"
#include "tests/waiting.hpp"

namespace duet::cli {

namespace {

class Server {
 public:
  Server() : socket_{::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)} {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    auto* const generic = reinterpret_cast<sockaddr*>(&address);  // NOLINT: as the calls want it
    socklen_t length = sizeof address;
    REQUIRE(::bind(socket_.get(), generic, length) == 0);
    REQUIRE(::listen(socket_.get(), 100) == 0);
    REQUIRE(::getsockname(socket_.get(), generic, &length) == 0);
    port_ = ntohs(address.sin_port);
    worker_ = std::jthread{[this](const std::stop_token& stop) { run(stop); }};
  }
  [[nodiscard]] std::string url() const { return "http://127.0.0.1:" + std::to_string(port_) + "/health"; }
  std::atomic<const char*> answer = "HTTP/1.1 200 OK\r\n\r\n";

 private:
  void run(const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      pollfd ready{socket_.get(), POLLIN, 0};
      if (::poll(&ready, 1, 10) <= 0) continue;
      const UniqueFd client{::accept4(socket_.get(), nullptr, nullptr, SOCK_CLOEXEC)};
      std::array<char, 256> question{};
      if (::recv(client.get(), question.data(), question.size(), 0) <= 0) continue;
      const std::string text = answer.load();
      static_cast<void>(::send(client.get(), text.data(), text.size(), MSG_NOSIGNAL));
    }
  }

  UniqueFd socket_;
  std::uint16_t port_ = 0;
  std::jthread worker_;
};

}  // namespace

TEST_CASE("probe: an error of the service is none of its answers, and the gap is told", "[cli][drill]") {
  Server server;
  const auto probe = probe_with(DUET_SERVICE_CHECK, server.url());
  REQUIRE(probe);
  REQUIRE(duet::test::eventually([&] { return (*probe)->seen().answers > 2; }));
  server.answer = "HTTP/1.1 503 Service Unavailable\r\n\r\n";
  REQUIRE(duet::test::eventually([&] { return (*probe)->seen().silent_ms > 300; }));
  server.answer = "HTTP/1.1 404 Not Found\r\n\r\n";  // it lives
  const auto before = (*probe)->seen();
  REQUIRE(duet::test::eventually([&] { return (*probe)->seen().answers > before.answers; }));
  CHECK((*probe)->seen().longest_ms >= 300);
}

TEST_CASE("probe: only addresses that it can ask are taken", "[cli][drill]") {
  for (const char* url :
       {"ftp://10.0.0.1/", "10.0.0.1", "http://", "http:///x", "http://[::1", "http://a b/", "http://a\r\nX: y/"}) {
    const auto probe = http_probe(url);
    REQUIRE_FALSE(probe);
    CHECK(probe.error().code == Exit::usage);
  }
  CHECK(probe_with("/bin/echo", "http://a/").error().code == Exit::not_found);  // it reports no verdict
}

TEST_CASE("probe: a port may have a name", "[cli][drill]") {
  CHECK(http_probe("http://127.0.0.1:x/").error().code == Exit::not_found);
  // echo reports its arguments.
  CHECK_THAT(probe_with("/bin/echo", "http://[::1]:http/a:b").error().why, Catch::Contains("=http://[::1]:80/a:b "));
}

}  // namespace duet::cli
