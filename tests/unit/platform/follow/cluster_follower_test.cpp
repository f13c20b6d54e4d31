// SPDX-License-Identifier: Apache-2.0
// The follower against a duetd that starts late, restarts, hangs and drops events.
#include "platform/follow/cluster_follower.hpp"

#include "tests/unit/platform/follow/played_duetd.hpp"
#include "tests/waiting.hpp"

namespace duet {
namespace {

struct Following {
  explicit Following(Duration answer_timeout = test::patience)
      : follower{*loop,
                 {.path = duetd.path(), .owners = {geteuid()}, .pause = 2ms, .answer_timeout = answer_timeout},
                 {[this](std::span<const ClusterEvent> news, bool first) {
                    connections += first ? 1 : 0;
                    for (const ClusterEvent& event : news) received.push_back(event.text);
                  },
                  [this](const std::string& why) { loss = why; }}} {}
  bool until(const std::function<bool()>& condition) const { return test::run_until(*loop, condition); }

  std::unique_ptr<Loop> loop = std::move(*Loop::create());
  test::PlayedDuetd duetd{*loop};
  std::vector<std::string> received;
  std::string loss;
  int connections = 0;
  ClusterFollower follower;
};

TEST_CASE("follower: reports each event once, and forgets those that duetd has dropped", "[follow]") {
  Following f;
  REQUIRE(f.until([&] { return !f.loss.empty(); }));
  CHECK(f.follower.view() == nullptr);
  f.duetd.add_event(1, "one");
  f.duetd.start();
  REQUIRE(f.until([&] { return f.follower.live(); }));
  CHECK(f.follower.view()->node_name == "server1");
  f.duetd.add_event(2, "two");
  f.duetd.events.erase(f.duetd.events.begin());
  REQUIRE(f.until([&] { return f.follower.events().size() == 1 && f.follower.events().front().number == 2; }));
  CHECK(f.received == std::vector<std::string>{"one", "two"});
  CHECK(f.connections == 1);
}

TEST_CASE("follower: keeps the last view while duetd is away, and starts again with its successor", "[follow]") {
  Following f;
  f.duetd.add_event(7, "old");
  f.duetd.start();
  REQUIRE(f.until([&] { return f.follower.live(); }));
  f.duetd.stop();
  REQUIRE(f.until([&] { return !f.follower.live(); }));
  CHECK(f.follower.view()->node_name == "server1");
  f.duetd.events.clear();
  f.duetd.add_event(1, "new");
  f.duetd.start();
  REQUIRE(f.until([&] { return f.connections == 2; }));
  CHECK(f.received == std::vector<std::string>{"old", "new"});
  CHECK(f.follower.events().size() == 1);
}

TEST_CASE("follower: a duetd that hangs or cannot be understood is lost until it recovers", "[follow]") {
  Following f{200ms};
  f.duetd.start();
  REQUIRE(f.until([&] { return f.follower.live(); }));
  const bool hangs = GENERATE(true, false);
  (hangs ? f.duetd.hangs : f.duetd.garbles) = true;
  const std::string expected = hangs ? "duetd does not answer" : "duetd's answer cannot be read";
  REQUIRE(f.until([&] { return !f.follower.live() && f.loss.starts_with(expected); }));
  f.duetd.hangs = f.duetd.garbles = false;
  CHECK(f.until([&] { return f.follower.live(); }));
}

}  // namespace
}  // namespace duet
