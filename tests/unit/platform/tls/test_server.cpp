// SPDX-License-Identifier: Apache-2.0
// See test_server.hpp.
#include "tests/unit/platform/tls/test_server.hpp"

#include <sys/socket.h>

#include <array>
#include <cerrno>

#include "tests/catch.hpp"

namespace duet::test {

TestServer::TestServer(const tls::Identity& identity, tls::ServerOptions options, const char* address)
    : loop_{std::move(*Loop::create())} {
  tls::ServerHandlers handlers;
  handlers.connected = [this](tls::ConnectionId, const tls::Peer& peer) {
    view_.peers.push_back(peer);
    if (view_.trusted.contains(peer.fingerprint)) return tls::Verdict::trusted;
    return view_.strangers ? tls::Verdict::stranger : tls::Verdict::refuse;
  };
  handlers.frame = [this](tls::ConnectionId id, Bytes frame) {
    if (view_.answer) server_->send(id, frame);
    view_.frames.push_back(std::move(frame));
    if (view_.frames.size() > 10) view_.frames.erase(view_.frames.begin());
  };
  handlers.closed = [this](tls::ConnectionId, const std::string& why) { view_.ended.push_back(why); };
  handlers.rejected = [this](const std::string& line) { view_.rejected.push_back(line); };
  auto made = tls::Server::create(*loop_, identity, options, std::move(handlers));
  REQUIRE(made);
  server_ = std::move(*made);
  REQUIRE(server_->set_addresses({{address, 0}}).empty());
  endpoint_ = server_->addresses().at(0);
  thread_ = std::thread{[this] { loop_->run(); }};
}

TestServer::~TestServer() {
  loop_->post([this] {
    server_.reset();
    loop_->stop();
  });
  thread_.join();
}

UniqueFd connect_plain(const tls::Endpoint& target, const std::string& source) {
  const auto from = tls::to_socket_address({source, 0});
  const auto to = tls::to_socket_address(target);
  REQUIRE(from);
  REQUIRE(to);
  UniqueFd fd{socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0)};
  REQUIRE(bind(fd.get(), from->get(), from->length) == 0);
  REQUIRE((connect(fd.get(), to->get(), to->length) == 0 || errno == EINPROGRESS));
  return fd;
}

bool is_closed(const UniqueFd& fd) {
  std::array<std::uint8_t, 4096> data;
  while (true) {
    const ssize_t got = recv(fd.get(), data.data(), data.size(), 0);
    if (got > 0) continue;
    return got == 0 || errno != EAGAIN;
  }
}

}  // namespace duet::test
