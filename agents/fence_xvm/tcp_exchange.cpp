// SPDX-License-Identifier: Apache-2.0
// See tcp_exchange.hpp. A request is sent again only if the host cannot have changed anything because of it.
#include "agents/fence_xvm/tcp_exchange.hpp"

#include <netinet/tcp.h>
#include <poll.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "agents/fence_xvm/addresses.hpp"
#include "agents/fence_xvm/session_socket.hpp"
#include "core/xvm/tcp_request.hpp"
#include "platform/clock/clock.hpp"
#include "platform/clock/random.hpp"
#include "platform/net/ip_address.hpp"

namespace duet::xvm {

namespace {

/// Covers two lost SYNs, and a restart of the daemon (V41). A dead host must not keep the next device waiting longer.
constexpr Duration connect_limit = 5s;
constexpr Duration reconnect_pause = 100ms;
/// A host closes the connection on a wrong key, but also when it is stopped or flooded.
constexpr unsigned rejections_max = 3;

/// Waits for `events` on `fd`; returns false at the deadline. With an `fd` of -1, just sleeps until the deadline.
bool wait_for(int fd, short events, Instant deadline) {
  for (;;) {
    const Duration left = std::max(deadline - boot_now(), Duration{0});
    const timespec limit{.tv_sec = left / 1s, .tv_nsec = (left % 1s).count()};
    pollfd polled{fd, events, 0};
    const int ready = ::ppoll(&polled, 1, &limit, nullptr);
    if (ready >= 0 || errno != EINTR) return ready > 0;
  }
}

/// If the kernel would connect from an avoided address, binds to another one of that interface. False if there is none.
bool choose_source(const UniqueFd& socket, const AgentOptions& options, const net::SocketAddress& host) {
  if (options.avoided.empty()) return true;
  const UniqueFd probe{::socket(static_cast<int>(options.family), SOCK_DGRAM | SOCK_CLOEXEC, 0)};  // sends nothing
  net::SocketAddress usual;
  if (::connect(probe.get(), host.get(), host.length) != 0 ||
      ::getsockname(probe.get(), usual.get(), &usual.length) != 0 || !options.avoids(net::address_of(usual.get()))) {
    return true;
  }
  const auto all = usable_addresses(local_addresses(options.family).value_or(std::vector<LocalAddress>{}));
  const auto former = std::ranges::find(all, net::address_of(usual.get()), &LocalAddress::address);
  const auto other = std::ranges::find_if(all, [&](const LocalAddress& local) {
    return former != all.end() && local.index == former->index && !options.avoids(local.address);
  });
  if (other == all.end()) return false;
  const net::SocketAddress source = net::socket_address(other->address, 0, static_cast<int>(other->index));
  return ::bind(socket.get(), source.get(), source.length) == 0;
}

/// Returns 0 on success, otherwise an errno value.
int connect_socket(const UniqueFd& socket, const AgentOptions& options, Instant deadline) {
  const int on = 1;
  ::setsockopt(socket.get(), IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  const net::SocketAddress host = net::socket_address(options.group, options.port);
  if (!choose_source(socket, options, host)) return EADDRNOTAVAIL;
  if (::connect(socket.get(), host.get(), host.length) != 0 && errno != EINPROGRESS) return errno;
  if (!wait_for(socket.get(), POLLOUT, deadline)) return ETIMEDOUT;
  int error = 0;
  socklen_t size = sizeof error;
  return ::getsockopt(socket.get(), SOL_SOCKET, SO_ERROR, &error, &size) == 0 ? error : errno;
}

/// Empty if there is no connection by the deadline; `outcome` then has the reason.
UniqueFd connect_to_host(const AgentOptions& options, Instant deadline, Outcome& outcome) {
  for (;;) {
    UniqueFd socket{::socket(static_cast<int>(options.family), SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)};
    const int error = socket ? connect_socket(socket, options, deadline) : errno;
    if (error == 0) return socket;
    // Keep the earlier error on a timeout: the deadline may just have cut the last attempt short.
    if (error != ETIMEDOUT || outcome.errors.empty()) {
      outcome.errors = {std::strerror(error)};
      outcome.nobody_listens = error == ECONNREFUSED;
    }
    const Instant next = boot_now() + reconnect_pause;
    if (next >= deadline) return UniqueFd{};
    wait_for(-1, 0, next);
  }
}

Outcome ask_on(const UniqueFd& socket, const AgentOptions& options, const Question& question, const Secret* secret) {
  const std::uint32_t seqno = new_seqno();
  const Datagram request = encode_tcp_request(request_for(options, question, seqno), secret);
  AgentSession session{session_setup(options, question, secret, seqno)};
  if (::send(socket.get(), request.data(), request.size(), MSG_NOSIGNAL) != static_cast<ssize_t>(request.size())) {
    session.close();
  }
  const Duration limit = std::chrono::seconds{options.timeout};
  Instant deadline = boot_now() + limit;
  while (!session.ended()) {
    if (advance_session(socket, session)) {
      if (session.trusted()) deadline = boot_now() + limit;  // only an authenticated peer can extend the deadline
    } else if (!session.ended() && !wait_for(socket.get(), POLLIN, deadline)) {
      session.time_out();
    }
  }
  Outcome outcome;
  outcome.end = session.end();
  outcome.kind = outcome.end.kind == SessionEnd::Kind::answered ? Outcome::Kind::answered : Outcome::Kind::failed;
  outcome.peer = options.group;
  if (outcome.end.kind == SessionEnd::Kind::wrong_response) {
    outcome.clue = explain_response(*secret, session.challenge(), outcome.end.response);
  }
  net::SocketAddress own;
  if (::getsockname(socket.get(), own.get(), &own.length) == 0) outcome.source = net::address_of(own.get());
  return outcome;
}

/// Whether the host closed the connection before proving the key. With auth none, any close may be a rejection.
bool is_rejection(const SessionEnd& end, const AgentOptions& options) {
  return end.kind == SessionEnd::Kind::closed &&
         (end.phase == SessionPhase::response || options.auth == HashType::none);
}

}  // namespace

Outcome tcp_exchange(const AgentOptions& options, const Question& question, const Secret* secret) {
  const Instant give_up = boot_now() + std::chrono::seconds{options.timeout};
  for (unsigned rejections = 0;;) {
    Outcome outcome;
    const UniqueFd socket = connect_to_host(options, std::min(give_up, boot_now() + connect_limit), outcome);
    if (!socket) return outcome;
    outcome = ask_on(socket, options, question, secret);
    const SessionEnd& end = outcome.end;
    // A retry is safe if the host has sent nothing, because it has then not received our proof either.
    const bool harmless =
        is_repeatable_query(question.operation, end) ||
        (is_rejection(end, options) && end.phase == SessionPhase::response && end.bytes_in_phase == 0);
    if (is_rejection(end, options)) ++rejections;
    const Instant next = boot_now() + reconnect_pause;
    if (!harmless || rejections == rejections_max || next + reconnect_pause >= give_up) return outcome;
    wait_for(-1, 0, next);
  }
}

}  // namespace duet::xvm
