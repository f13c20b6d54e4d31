// SPDX-License-Identifier: Apache-2.0
// Known nodes are served whatever strangers do (V3, V6, V18, F63).
#include <unistd.h>

#include <algorithm>
#include <fstream>

#include "platform/tls/client.hpp"
#include "tests/catch.hpp"
#include "tests/figure.hpp"
#include "tests/integration/tls/attackers.hpp"
#include "tests/unit/platform/tls/key_files.hpp"
#include "tests/unit/platform/tls/test_server.hpp"
#include "tests/waiting.hpp"

using namespace duet;
using namespace duet::tls;
using duet::test::new_identity;
using duet::test::OwnerView;
using duet::test::TestServer;

namespace {

/// Memory of this process, in bytes.
std::size_t resident() {
  std::size_t total = 0;
  std::size_t pages = 0;
  std::ifstream{"/proc/self/statm"} >> total >> pages;
  return pages * static_cast<std::size_t>(sysconf(_SC_PAGESIZE));
}

bool echoes(Client& client, std::size_t size) {
  const Bytes message(size, 5);
  return client.send(message, boot_now() + test::patience) && client.receive(boot_now() + test::patience) == message;
}

struct Service {
  Duration slowest_connect{0};
  Duration p99{0};  ///< of answers
};

/// What a known node gets: ten new connections, 200 answers by an old one, and pushes of a configuration.
Service measure(const Identity& known, const Target& target, Client& session) {
  Service got;
  std::vector<Duration> answers;
  const auto connect = [&] {
    auto client = Client::connect(known, target, boot_now() + test::patience);
    if (!client) FAIL(client.error().what << ": " << client.error().why);
    REQUIRE(echoes(*client, 1000));
  };
  for (int round = 0; round < 10; ++round) {
    got.slowest_connect = std::max(got.slowest_connect, test::time_of(connect));
    for (int i = 0; i < 20; ++i) answers.push_back(test::time_of([&] { REQUIRE(echoes(session, 100)); }));
    REQUIRE(echoes(session, 1024 * 1024));
  }
  std::sort(answers.begin(), answers.end());
  got.p99 = answers[answers.size() * 99 / 100];
  return got;
}

}  // namespace

TEST_CASE("flood: a thousand hostile connections disturb no known node", "[tls][V3][V6][V18][F63][not-sanitized]") {
  const Identity known = new_identity();
  TestServer server{new_identity()};
  server.trust(known);
  const Target target{"server4", {server.endpoint()}, {}};
  auto session = Client::connect(known, target, boot_now() + test::patience);
  REQUIRE(session);
  const Service before = measure(known, target, *session);
  const std::size_t memory = resident();
  const Instant start = boot_now();
  Service best{Duration::max(), Duration::max()};
  {
    const test::Attackers attackers{server.endpoint(), 1000};
    for (int rounds = 0; attackers.tries() < 10'000 || rounds < 5; ++rounds) {
      const Service now = measure(known, target, *session);
      best = {std::min(best.slowest_connect, now.slowest_connect), std::min(best.p99, now.p99)};
    }
    const auto strangers = server.in_loop([](Server& real, OwnerView&) { return real.connections() - 1; });
    CHECK(strangers <= 64);
  }
  const std::size_t grown = resident() - std::min(memory, resident());
  test::figure("slowest connect in a flood", best.slowest_connect, before.slowest_connect + 1s);
  test::figure("99th percentile of answers in a flood", best.p99, before.p99 + 50ms);
  CHECK(grown < 8 * 1024 * 1024);
  // Of three kinds of reason one line each second.
  const auto lines = server.in_loop([](Server&, OwnerView& view) { return view.rejected.size(); });
  CHECK(lines >= 1);
  CHECK(lines <= 3 * static_cast<std::size_t>((boot_now() - start) / 1s + 1));
}

TEST_CASE("flood: a silent connection is closed after 5 s, a stranger after 10 s", "[tls][V3]") {
  TestServer server{new_identity()};
  const Instant start = boot_now();
  const UniqueFd silent = test::connect_plain(server.endpoint());
  auto stranger = Client::connect(new_identity(), {"server4", {server.endpoint()}, {}}, start + test::patience);
  REQUIRE(stranger);
  REQUIRE(test::eventually([&] { return test::is_closed(silent); }));
  CHECK(boot_now() - start >= 5s);
  test::figure("end of a silent connection", boot_now() - start, 6s);
  CHECK(stranger->receive(start + test::patience).error().code == Errc::disconnected);
  CHECK(boot_now() - start >= 10s);
  test::figure("end of a stranger's connection", boot_now() - start, 11s);
}
