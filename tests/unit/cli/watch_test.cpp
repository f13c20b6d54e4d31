// SPDX-License-Identifier: Apache-2.0
// duet watch on a scripted screen, and the parts of the real one that need no terminal.
#include <fstream>

#include "cli/shell/screen.hpp"
#include "core/base/text.hpp"
#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {
namespace {

using WatchStep = std::function<std::vector<ScreenKey>()>;

/// Takes one step after each frame, and quits after the last.
class ScriptedScreen final : public Screen {
 public:
  ScriptedScreen(Size size, std::vector<WatchStep> steps, std::vector<std::string>& frames)
      : size_{size}, steps_{std::move(steps)}, frames_{frames} {}
  Size size() override { return size_; }
  void show(const std::vector<std::string>& lines) override {
    CHECK(lines.size() == size_.rows);
    frames_.push_back(join(lines, "\n"));
  }
  std::vector<ScreenKey> keys(Duration /*wait*/) override {
    return frames_.size() > steps_.size() ? std::vector{ScreenKey::quit} : steps_[frames_.size() - 1]();
  }

 private:
  Size size_;
  std::vector<WatchStep> steps_;
  std::vector<std::string>& frames_;
};

std::vector<std::string> watched_frames(FakeDaemon& daemon, Screen::Size size, const std::vector<WatchStep>& steps,
                                        const std::string& command = "watch") {
  std::vector<std::string> frames;
  const Call call{.screen = [&] { return std::make_unique<ScriptedScreen>(size, steps, frames); }};
  CHECK(duet(daemon, command, call).code == 0);
  REQUIRE(frames.size() == steps.size() + 1);
  return frames;
}

WatchStep meanwhile(const std::function<void()>& change) {
  return [change] {
    change();
    return std::vector<ScreenKey>{};
  };
}

WatchStep pressing(ScreenKey key) {
  return [key] { return std::vector{key}; };
}

TEST_CASE("watch: waits for duetd, follows a takeover, and marks the last status while duetd is away", "[cli][watch]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.down = true;
  const auto take_over = [&] {
    for (const char* id : {"VIP", "haproxy"}) run_on(daemon.view, id, server4);
    daemon.events.items = {{.number = 1, .unix_ms = 1000, .node = server1, .text = "lost \033[2J"}};
  };
  const auto frames = watched_frames(daemon, {40, 120},
                                     {meanwhile([&] { daemon.down = false; }), meanwhile(take_over),
                                      meanwhile([&] { daemon.down = true; }), meanwhile([&] { daemon.down = false; })});
  CHECK_THAT(frames[0], Catch::StartsWith("WAITING: duetd is not running"));
  CHECK_THAT(frames[1], Catch::StartsWith("LIVE") && Catch::Contains("hagroup  Started  server1"));
  CHECK_THAT(frames[2], Catch::Contains("hagroup  Started  server4") && Catch::Contains("server1  lost "));
  CHECK_THAT(frames[2], !Catch::Contains("\033"));
  CHECK_THAT(frames[3], Catch::StartsWith("STALE: duetd is not running") && Catch::Contains("Started  server4"));
  CHECK_THAT(frames[4], Catch::StartsWith("LIVE"));
}

TEST_CASE("watch: scrolls within the text, and survives a tiny terminal", "[cli][watch]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const auto frames = watched_frames(daemon, {8, 100},
                                     {pressing(ScreenKey::up), pressing(ScreenKey::down), pressing(ScreenKey::end),
                                      pressing(ScreenKey::page_down), pressing(ScreenKey::home)},
                                     "watch --full");
  CHECK_THAT(frames[0], Catch::Contains("Cluster name") && Catch::Contains("lines 1-6 of "));
  CHECK(frames[1] == frames[0]);
  CHECK_THAT(frames[2], !Catch::Contains("Cluster name") && Catch::Contains("Health: OK"));
  CHECK_THAT(frames[3], Catch::Contains("vmfence"));
  CHECK(frames[4] == frames[3]);
  CHECK(frames[5] == frames[0]);
  CHECK(watched_frames(daemon, {1, 1}, {pressing(ScreenKey::end)}).back() == "L");
}

TEST_CASE("watch: leaves out a stopped service on request", "[cli][watch]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  for (const char* id : {"VIP", "haproxy"}) stop_everywhere(daemon.view, id);
  const auto frame = [&](const char* line) {
    return watched_frames(daemon, {24, 100}, {pressing(ScreenKey::home)}, line).front();
  };
  CHECK(frame("watch --hide-inactive") != frame("watch"));
}

/// The group came to server1 an hour ago. There are more events than a screen has lines.
std::vector<ClusterEvent> past_events(std::int64_t now_ms) {
  std::vector<ClusterEvent> events;
  const auto add = [&](Duration ago, NodeId node, const char* subject, const EventFacts& facts) {
    events.push_back({.number = events.size() + 1,
                      .unix_ms = now_ms - ago / 1ms,
                      .node = node,
                      .subject = subject,
                      .text = event_text(facts),
                      .facts = facts});
  };
  add(50h, server1, "", {EventAction::join});
  for (int n = 0; n < 20; ++n) add(2h, server4, "haproxy", {n % 2 == 0 ? EventAction::stop : EventAction::start});
  add(1h, server4, "", {EventAction::fence});
  for (const char* id : {"VIP", "haproxy"}) add(1h, server1, id, {EventAction::start});
  const MoveRecord move{1,
                        "hagroup",
                        server1,
                        "server4",
                        "server1",
                        {MoveCause::fencing, "server4 was fenced (unreachable)"},
                        now_ms - 1h / 1ms,
                        3512};
  add(1h, server1, "hagroup", {.action = EventAction::move, .move = move});
  add(58min, server4, "", {EventAction::join});
  return events;
}

// DUET_REWRITE=1 rewrites the golden screens that exist.
TEST_CASE("watch: every state fits 80x24 with its last events", "[cli][watch][golden]") {
  std::size_t compared = 0;
  for (const auto& [name, state] : states()) {
    FakeDaemon daemon;
    daemon.view = state();
    daemon.events.items = past_events(daemon.view.now_unix_ms);
    std::string screen = watched_frames(daemon, {24, 80}, {}).front() + "\n";
    while (screen.contains(" \n")) screen.erase(screen.find(" \n"), 1);
    CAPTURE(name);
    CHECK_THAT(screen, Catch::EndsWith("\nq: quit\n"));
    const std::string path = std::string{DUET_GOLDEN_CLI} + "/screens/" + name + ".txt";
    if (!read_file(path)) continue;
    if (std::getenv("DUET_REWRITE") != nullptr) std::ofstream{path} << screen;
    CHECK(screen == read_file(path).value());
    ++compared;
  }
  CHECK(compared >= 3);
}

TEST_CASE("overview: a long reason does not push out where a service went", "[cli][watch]") {
  FakeDaemon daemon;
  daemon.view = states().begin()->second();
  daemon.events.items = past_events(daemon.view.now_unix_ms);
  MoveRecord& move = *(daemon.events.items.end() - 2)->facts->move;
  for (int n = 0; n < 20; ++n) move.reason.text += " and more";
  CHECK_THAT(duet(daemon, "status --compact").out,
             Catch::Contains("hagroup moved from server4 to server1, away for 3.512s: server4 was"));
}

TEST_CASE("watch: without a terminal it names the command for a pipe", "[cli][watch]") {
  FakeDaemon daemon;
  const auto done = duet(daemon, "watch");
  CHECK(done.code == 64);
  CHECK_THAT(done.err, Catch::Contains("needs a terminal") && Catch::Contains("duet status -w"));
}

TEST_CASE("screen: lines break at a blank, and never inside a character or a colour code", "[cli][watch]") {
  using Lines = std::vector<std::string>;
  CHECK(wrap_lines("one two three\n\na\tb", 10) == Lines{"one two ", "three", "", "a b"});
  CHECK(wrap_lines("\033[32mabcd\033[0m", 4) == Lines{"\033[32mabcd\033[0m"});
  CHECK(wrap_lines("\xC3\xA4\xC3\xB6\xC3\xBC", 2) == Lines{"\xC3\xA4\xC3\xB6", "\xC3\xBC"});
  CHECK(parse_keys("x\033[B\033[6~q") == std::vector{ScreenKey::down, ScreenKey::page_down, ScreenKey::quit});
}

}  // namespace
}  // namespace duet::cli::test
