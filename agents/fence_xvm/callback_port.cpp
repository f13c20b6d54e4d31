// SPDX-License-Identifier: Apache-2.0
// See callback_port.hpp. A free port is the last resort: behind a firewall, each request that names one stops
// fence_virtd for 5 s.
#include "agents/fence_xvm/callback_port.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "core/base/concat.hpp"
#include "platform/net/ip_address.hpp"

namespace duet::xvm {

namespace {

constexpr int listen_backlog = 64;
/// A host on the same network calls back within milliseconds.
constexpr Duration short_turn = 250ms;
/// Longer than a host with a leftover definition waits for the host that runs the domain to call.
constexpr Duration long_turn = 600ms;
/// How long to wait for a program that ignores the lock, such as the original agent. duetd allows a status query 1 s.
constexpr Duration stranger_patience = 500ms;
/// Turns are short. If this agent gets none in this time, the process that holds the lock has been stopped.
constexpr Duration turn_patience_max = 5s;
constexpr Duration poll_min = 5ms;
constexpr Duration poll_max = 250ms;
/// Polling prolongs a wait by at most 1/poll_divisor of its length.
constexpr int poll_divisor = 10;

UniqueFd listen_on(net::Family family, std::uint16_t port) {
  UniqueFd socket{::socket(static_cast<int>(family), SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)};
  if (!socket) return socket;
  const int on = 1;
  ::setsockopt(socket.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  net::SocketAddress any = net::socket_address(net::IpAddress{family}, port);
  if (::bind(socket.get(), any.get(), any.length) != 0 || ::listen(socket.get(), listen_backlog) != 0)
    return UniqueFd{};
  return socket;
}

}  // namespace

UniqueFd listen_on_free_port(net::Family family, std::uint16_t& number) {
  UniqueFd socket = listen_on(family, 0);
  net::SocketAddress bound;
  if (!socket || ::getsockname(socket.get(), bound.get(), &bound.length) != 0) return UniqueFd{};
  number = bound.port();
  return socket;
}

CallbackPort::CallbackPort(const AgentOptions& options, bool changes_power)
    : changes_power_{changes_power},
      family_{options.family},
      wanted_{options.callback_port.value_or(options.port)},
      turn_patience_{std::min<Duration>(turn_patience_max, options.timeout * 750ms)},
      shared_{wanted_} {}

bool CallbackPort::acquire(Instant now) {
  if (wanted_ == 0) return open_free();
  if (fixed_) return false;
  if (!waits_since_) waits_since_ = now;
  if (!shared_.take_turn()) return now - *waits_since_ >= turn_patience_ && open_free();
  fixed_ = listen_on(family_, wanted_);
  if (!fixed_) {
    shared_.leave();
    return now - *waits_since_ >= stranger_patience && open_free();
  }
  ++turns_;
  turn_began_ = now;
  stored_ = shared_.load();
  earlier_ = stored_.begin(changes_power_, now);
  shared_.store(stored_);
  return true;
}

bool CallbackPort::open_free() {
  if (free_) return false;
  free_ = listen_on_free_port(family_, free_number_);
  if (!free_) error_ = concat("Failed to listen on a TCP port: ", std::strerror(errno));
  return static_cast<bool>(free_);
}

void CallbackPort::caught_up(const net::IpAddress& host, bool served) {
  if (!fixed_) return;
  earlier_.caught_up(host);
  if (changes_power_ && !served) return;
  stored_.caught_up(host);
  shared_.store(stored_);
}

void CallbackPort::release(bool answered) {
  if (fixed_ && answered) {
    stored_.answered();
    shared_.store(stored_);
  }
  fixed_ = UniqueFd{};
  waits_since_.reset();
  shared_.leave();
}

/// Backs off, because many agents polling at the shortest interval would starve the lock holder of CPU time. The host
/// would then disconnect the holder for being slow, and the queue would never get shorter.
Duration CallbackPort::poll_interval(Instant now) const {
  if (fixed_ || !waits_since_) return poll_min;
  return std::clamp<Duration>((now - *waits_since_) / poll_divisor, poll_min, poll_max);
}

bool CallbackPort::should_yield(Instant now, bool called) const {
  const Duration turn = called || turns_ > 1 ? long_turn : short_turn;
  return fixed_ && now - turn_began_ >= turn && shared_.others_wait();
}

}  // namespace duet::xvm
