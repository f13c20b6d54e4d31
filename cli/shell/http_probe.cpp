// SPDX-License-Identifier: Apache-2.0
// See probe.hpp. Attempts overlap: one that hangs, as while an address is on its way, does not keep the next from being
// the first that is answered.
#include <fmt/core.h>
#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cstring>
#include <list>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "cli/shell/probe.hpp"
#include "platform/clock/clock.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet::cli {

namespace {

constexpr Duration every = 10ms;        // each end of a gap is known so well
constexpr Duration attempt_limit = 1s;  // so that at most 100 are under way

struct Target {
  sockaddr_storage address{};
  socklen_t length = 0;
  int family = AF_UNSPEC;
  std::string request;
};

struct Attempt {
  UniqueFd fd;
  Instant began;
  bool asked = false;
};

/// "HTTP/1.1 200 ..."
bool is_answer(const char* text, ssize_t size) {
  constexpr std::size_t place = 9;
  return size > static_cast<ssize_t>(place) && std::memcmp(text, "HTTP/1.", 7) == 0 && text[place] >= '1' &&
         text[place] < '5';
}

class HttpProbe final : public Probe {
 public:
  explicit HttpProbe(Target target)
      : target_{std::move(target)}, worker_{[this](const std::stop_token& stop) { run(stop); }} {}

  [[nodiscard]] ProbeFinding seen() const override {
    const std::lock_guard lock{mutex_};
    ProbeFinding now = finding_;
    if (now.answers == 0 || !asked_) return now;
    now.silent_ms = (boot_now() - *asked_) / 1ms;
    now.longest_ms = std::max(now.longest_ms, now.silent_ms);
    return now;
  }

 private:
  void run(const std::stop_token& stop) {
    std::list<Attempt> attempts;
    Instant next = boot_now();
    while (!stop.stop_requested()) {
      const Instant now = boot_now();
      if (now >= next) {
        asks(now);
        begin(attempts, now);
        next = now + every;
      }
      attempts.remove_if([&](const Attempt& attempt) { return now - attempt.began > attempt_limit; });
      wait(attempts, static_cast<int>((next - now) / 1ms) + 1);
      attempts.remove_if([this](Attempt& attempt) { return advance(attempt); });
    }
  }

  void begin(std::list<Attempt>& attempts, Instant now) const {
    UniqueFd fd{::socket(target_.family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0)};
    if (!fd) return;
    const auto* address = reinterpret_cast<const sockaddr*>(&target_.address);  // NOLINT: as connect(2) wants it
    if (::connect(fd.get(), address, target_.length) != 0 && errno != EINPROGRESS) return;
    attempts.push_back({std::move(fd), now});
  }

  static void wait(const std::list<Attempt>& attempts, int limit_ms) {
    std::vector<pollfd> fds;
    for (const Attempt& attempt : attempts) {
      fds.push_back({attempt.fd.get(), static_cast<short>(attempt.asked ? POLLIN : POLLOUT), 0});
    }
    ::poll(fds.data(), fds.size(), limit_ms);
  }

  /// True: it has ended, one way or the other. Both calls say EAGAIN while there is nothing to do, and what is wrong
  /// with the connection otherwise.
  bool advance(Attempt& attempt) {
    if (!attempt.asked) {
      const ssize_t sent = ::send(attempt.fd.get(), target_.request.data(), target_.request.size(), MSG_NOSIGNAL);
      attempt.asked = sent > 0;
      if (sent < 0 && errno == ECONNREFUSED) refused_ = std::max(refused_, attempt.began);
      return sent <= 0 && errno != EAGAIN && errno != ENOTCONN;
    }
    std::array<char, 64> text{};
    const ssize_t size = ::recv(attempt.fd.get(), text.data(), text.size(), 0);
    if (size < 0 && errno == EAGAIN) return false;
    // When its address is back the kernel sends what a service had said before its end: that ends no gap.
    if (is_answer(text.data(), size) && attempt.began > refused_) answered();
    return true;
  }

  void asks(Instant now) {
    const std::lock_guard lock{mutex_};
    if (!asked_) asked_ = now;
  }

  void answered() {
    const std::lock_guard lock{mutex_};
    if (finding_.answers++ > 0 && asked_) {
      finding_.longest_ms = std::max<std::int64_t>(finding_.longest_ms, (boot_now() - *asked_) / 1ms);
    }
    asked_.reset();
  }

  const Target target_;
  Instant refused_;  // begin of the newest attempt that nobody listened for; the worker's own
  mutable std::mutex mutex_;
  ProbeFinding finding_;
  std::optional<Instant> asked_;  // the first question since the last answer
  std::jthread worker_;           // last: it uses the others
};

tl::unexpected<Failure> not_such(const std::string& url) {
  return usage_failure(fmt::format("--probe={} is not a valid HTTP URL", url), "--probe=http://HOST[:PORT][/PATH]");
}

}  // namespace

Outcome<std::unique_ptr<Probe>> http_probe(const std::string& url) {
  constexpr std::string_view scheme = "http://";
  const bool printable = std::all_of(url.begin(), url.end(), [](char c) { return c > ' ' && c < '\x7f'; });
  if (!url.starts_with(scheme) || !printable) return not_such(url);
  const std::string rest = url.substr(scheme.size());
  const std::string host_port = rest.substr(0, rest.find('/'));
  const std::string path = rest.substr(host_port.size());
  const bool bracketed = host_port.starts_with('[');
  const std::size_t end = bracketed ? host_port.find(']') : host_port.find(':');
  const std::string host = host_port.substr(bracketed ? 1 : 0, bracketed ? end - 1 : end);
  const std::size_t colon = host_port.find(':', bracketed ? end : 0);
  const std::string port = colon == std::string::npos ? "80" : host_port.substr(colon + 1);
  if (host.empty() || (bracketed && end == std::string::npos)) return not_such(url);

  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  const int error = ::getaddrinfo(host.c_str(), port.c_str(), &wanted, &found);
  if (error != 0) {
    return failure({.code = Exit::not_found, .what = "cannot probe " + url, .why = ::gai_strerror(error)});
  }
  Target target;
  std::memcpy(&target.address, found->ai_addr, found->ai_addrlen);
  target.length = found->ai_addrlen;
  target.family = found->ai_family;
  ::freeaddrinfo(found);
  target.request = fmt::format("GET {} HTTP/1.0\r\nHost: {}\r\nUser-Agent: duet\r\nConnection: close\r\n\r\n",
                               path.empty() ? "/" : path, host_port);
  return std::unique_ptr<Probe>{std::make_unique<HttpProbe>(std::move(target))};
}

}  // namespace duet::cli
