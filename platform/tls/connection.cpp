// SPDX-License-Identifier: Apache-2.0
// See connection.hpp. After each handler `alive_` is looked at before anything else.
#include "platform/tls/connection.hpp"

#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

namespace duet::tls {

Result<std::unique_ptr<Connection>> Connection::create(Loop& loop, UniqueFd fd, std::unique_ptr<Session> session,
                                                       std::size_t queue_limit, Handlers handlers) {
  std::unique_ptr<Connection> made{
      new Connection{loop, std::move(fd), std::move(session), queue_limit, std::move(handlers)}};
  auto watch = DUET_TRY(loop.watch(made->fd_.get(), POLLIN, [raw = made.get()](short events) { raw->ready(events); }));
  made->watch_ = std::move(watch);
  return made;
}

Connection::Connection(Loop& loop, UniqueFd fd, std::unique_ptr<Session> session, std::size_t queue_limit,
                       Handlers handlers)
    : loop_{loop},
      fd_{std::move(fd)},
      session_{std::move(session)},
      queue_limit_{queue_limit},
      handlers_{std::move(handlers)} {}

Connection::~Connection() {
  *alive_ = false;
  watch_.reset();
  session_->finish();
  static_cast<void>(flush());
}

void Connection::ready(short events) {
  if ((events & POLLOUT) != 0) {
    const auto alive = alive_;
    if (auto written = flush(); !written) return end(written.error().what);
    if (queue_.empty()) handlers_.active();
    if (!*alive || ended_) return;
    update_events();
  }
  if ((events & (POLLIN | POLLHUP | POLLERR)) == 0) return;
  if (reading_) return read_some();
  if ((events & (POLLHUP | POLLERR)) != 0) end("the peer disconnected");
}

void Connection::read_some() {
  std::array<std::uint8_t, 16 * 1024> data;
  // Of a stranger only what it may send at all: one turn of the loop stays short.
  const std::size_t size = session_->established() ? data.size() : data.size() / 4;
  const ssize_t got = recv(fd_.get(), data.data(), size, 0);
  if (got < 0) {
    if (errno != EAGAIN && errno != EINTR) end(std::strerror(errno));
    return;
  }
  if (got == 0) return end("the peer closed the connection without a TLS shutdown");
  auto fed = session_->feed(ByteView{data}.first(static_cast<std::size_t>(got)));
  const auto flushed = flush();  // the answer of the handshake, or the alert that says what was wrong
  if (!fed) return end(fed.error().why.empty() ? fed.error().what : fed.error().what + ": " + fed.error().why);
  if (!flushed) return end(flushed.error().what);
  const auto alive = alive_;
  if (session_->established() && !told_) {
    told_ = true;
    const auto established = handlers_.established;
    established();
    if (!*alive || ended_) return;
  }
  update_events();
  deliver();
}

void Connection::deliver() {
  const auto alive = alive_;
  while (reading_) {
    auto frame = session_->next_frame();
    if (!frame) return end(frame.error().what);
    if (!*frame) break;
    const auto take = handlers_.frame;
    take(std::move(**frame));
    if (!*alive || ended_) return;
  }
  if (session_->peer_finished()) return end(session_->receiving() ? "the peer closed in the middle of a frame" : "");
  const auto active = handlers_.active;
  active();
}

Result<void> Connection::send(ByteView payload) {
  if (ended_) return fail(Errc::disconnected, "the connection has ended");
  if (waiting() > 0 && payload.size() > queue_limit_ - std::min(waiting(), queue_limit_)) {
    return fail(Errc::limit, "the peer does not read: its queue is full");
  }
  DUET_TRY(session_->send(payload));
  DUET_TRY(flush());
  update_events();
  return {};
}

Result<void> Connection::flush() {
  if (queue_at_ > 0) {
    queue_.erase(queue_.begin(), queue_.begin() + static_cast<std::ptrdiff_t>(queue_at_));
    queue_at_ = 0;
  }
  queue_.append_range(session_->take_output());
  while (waiting() > 0) {
    const ssize_t sent = ::send(fd_.get(), queue_.data() + queue_at_, waiting(), MSG_NOSIGNAL);
    if (sent < 0) {
      if (errno == EINTR) continue;
      if (errno == EAGAIN) return {};
      return fail(Errc::disconnected, std::strerror(errno));
    }
    queue_at_ += static_cast<std::size_t>(sent);
  }
  queue_ = {};
  queue_at_ = 0;
  return {};
}

void Connection::set_reading(bool reading) {
  if (reading_ == reading || ended_) return;
  reading_ = reading;
  update_events();
  if (!reading) return;
  // Whole frames may wait in the session, for which no readiness will be reported again.
  loop_.post([this, alive = alive_] {
    if (*alive && !ended_) deliver();
  });
}

void Connection::update_events() {
  if (ended_) return;
  watch_.set_events(static_cast<short>((reading_ ? POLLIN : 0) | (waiting() > 0 ? POLLOUT : 0)));
}

void Connection::end(const std::string& why) {
  if (ended_) return;
  ended_ = true;
  watch_.reset();
  const auto ended = handlers_.ended;
  ended(why);
}

}  // namespace duet::tls
