// SPDX-License-Identifier: Apache-2.0
// See dialer.hpp.
#include "platform/tls/dialer.hpp"

#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "platform/clock/clock.hpp"

namespace duet::tls {

namespace {

constexpr Duration head_start{250ms};  // as RFC 8305 (Happy Eyeballs) proposes
/// In its place while an answer is awaited: the next address probably leads to the same machine, and if that is slow a
/// second handshake does not make it quicker.
constexpr Duration time_to_answer{1s};

/// What a finished connect says about itself; 0: connected.
int outcome(int fd) {
  int error = 0;
  socklen_t size = sizeof error;
  return getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &size) == 0 ? error : errno;
}

bool runs(const Dialer::Call& call) {
  return call.fd || call.awaited >= 0;
}

}  // namespace

Dialer::Dialer(const std::vector<Endpoint>& endpoints, Instant connect_until, Instant deadline)
    : connect_until_{std::min(connect_until, deadline)}, deadline_{deadline} {
  for (const Endpoint& endpoint : endpoints) calls_.push_back({endpoint, {}});
}

void Dialer::begin(Call& call) {
  call.begun = true;
  call.error = 0;
  const auto address = to_socket_address(call.endpoint);
  call.fd = address ? UniqueFd{socket(address->storage.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0)}
                    : UniqueFd{};
  if (!address) errno = EINVAL;
  if (call.fd) prepare_stream(call.fd.get());
  if (call.fd && (connect(call.fd.get(), address->get(), address->length) == 0 || errno == EINPROGRESS)) return;
  call.error = errno;
  call.fd.reset();
}

Instant Dialer::next_begin() const {
  const bool awaits = std::ranges::any_of(calls_, [](const Call& call) { return call.awaited >= 0; });
  return last_begin_ + (awaits ? time_to_answer : head_start);
}

void Dialer::begin_due(Instant now) {
  for (Call& call : calls_) {
    if (call.begun) continue;
    if (now < next_begin() && std::any_of(calls_.begin(), calls_.end(), runs)) return;
    begin(call);
    last_begin_ = now;
  }
}

void Dialer::end_connects() {
  for (Call& call : calls_) {
    if (call.fd || !call.begun) call.error = ETIMEDOUT;
    call.fd.reset();
    call.begun = true;
  }
}

std::optional<std::size_t> Dialer::next() {
  while (true) {
    const Instant now = boot_now();
    if (now >= connect_until_) end_connects();
    begin_due(now);
    if (now >= deadline_ || std::none_of(calls_.begin(), calls_.end(), runs)) return std::nullopt;
    if (auto number = wait()) return number;
  }
}

/// When something is to be done although nothing has happened.
Instant Dialer::next_due() const {
  if (!std::ranges::all_of(calls_, &Call::begun)) return std::min(connect_until_, next_begin());
  const bool connecting = std::ranges::any_of(calls_, [](const Call& call) { return static_cast<bool>(call.fd); });
  return connecting ? connect_until_ : deadline_;
}

/// Until one of them has an outcome or the next one is to begin.
std::optional<std::size_t> Dialer::wait() {
  std::vector<pollfd> waiting;
  for (const Call& call : calls_) {
    waiting.push_back(call.fd ? pollfd{call.fd.get(), POLLOUT, 0} : pollfd{call.awaited, POLLIN, 0});  // -1: skipped
  }
  const Duration left = next_due() - boot_now();
  const auto limit = std::max<std::int64_t>(0, std::chrono::ceil<std::chrono::milliseconds>(left).count());
  if (poll(waiting.data(), waiting.size(), static_cast<int>(limit)) <= 0) return std::nullopt;
  for (std::size_t i = 0; i < calls_.size(); ++i) {
    if (waiting[i].revents == 0) continue;
    if (std::exchange(calls_[i].awaited, -1) >= 0) return i;
    calls_[i].error = outcome(calls_[i].fd.get());
    if (calls_[i].error == 0) return i;
    calls_[i].fd.reset();
  }
  return std::nullopt;
}

void Dialer::again(std::size_t number) {
  begin(calls_[number]);
}

}  // namespace duet::tls
