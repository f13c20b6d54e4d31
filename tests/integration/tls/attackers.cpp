// SPDX-License-Identifier: Apache-2.0
// See attackers.hpp.
#include "tests/integration/tls/attackers.hpp"

#include <sys/resource.h>
#include <sys/socket.h>

#include <algorithm>

#include "platform/tls/session.hpp"
#include "tests/catch.hpp"
#include "tests/unit/platform/tls/key_files.hpp"
#include "tests/unit/platform/tls/test_server.hpp"

namespace duet::test {

namespace {

void allow_descriptors(std::size_t count) {
  rlimit limit{};
  REQUIRE(getrlimit(RLIMIT_NOFILE, &limit) == 0);
  limit.rlim_cur = std::min<rlim_t>(limit.rlim_max, count + 1024);
  REQUIRE(setrlimit(RLIMIT_NOFILE, &limit) == 0);
}

}  // namespace

Attackers::Attackers(tls::Endpoint target, std::size_t connections) : target_{std::move(target)}, all_(connections) {
  allow_descriptors(2 * connections);
  const auto context = tls::make_context(new_identity(), tls::Role::client);
  REQUIRE(context);
  greeting_ = (*tls::Session::create(*context, tls::Role::client))->take_output();
  thread_ = std::thread{[this] { run(); }};
}

Attackers::~Attackers() {
  stop_ = true;
  thread_.join();
}

void Attackers::run() {
  constexpr std::size_t new_ones = 20;                                                 // in 10 ms
  for (std::size_t first = 0; !stop_; first = (first + 7 * new_ones) % all_.size()) {  // each gets its turn
    std::size_t begun = 0;
    for (std::size_t step = 0; step < all_.size(); ++step) {
      const std::size_t i = (first + step) % all_.size();
      if (all_[i].fd && !is_closed(all_[i].fd)) {
        annoy(all_[i], i);
      } else if (++begun <= new_ones) {
        begin(all_[i], i);
      }
    }
    std::this_thread::sleep_for(10ms);
  }
}

void Attackers::begin(One& one, std::size_t number) {
  const bool same_source = number % 5 == 0;
  one = {connect_plain(target_, same_source ? "127.0.0.1" : "127.0.1." + std::to_string(number % 200 + 1)), 0};
  ++tries_;
}

void Attackers::annoy(One& one, std::size_t number) {
  const auto say = [&](ByteView bytes) {
    const ssize_t sent = send(one.fd.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
    if (sent > 0) one.sent += static_cast<std::size_t>(sent);
  };
  const ByteView rest = ByteView{greeting_}.subspan(std::min(one.sent, greeting_.size()));
  if (number % 4 == 1 && rest.size() > 1) say(rest.first(1));
  if (number % 4 == 2 && !rest.empty()) say(rest);
  if (number % 4 == 3) say(Bytes(16 * 1024, static_cast<std::uint8_t>(number)));
}

}  // namespace duet::test
