// SPDX-License-Identifier: Apache-2.0
// duet watch on a scripted screen, and the parts of the real one that need no terminal.
#include "cli/shell/screen.hpp"
#include "status/join.hpp"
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

std::vector<std::string> watched_frames(FakeDaemon& daemon, Screen::Size size, const std::vector<WatchStep>& steps) {
  std::vector<std::string> frames;
  const Call call{.screen = [&] { return std::make_unique<ScriptedScreen>(size, steps, frames); }};
  CHECK(duet(daemon, "watch", call).code == 0);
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
    run_on(daemon.view, "haproxy", server4);
    daemon.events.items = {{.number = 1, .unix_ms = 1000, .node = server1, .text = "lost \033[2J"}};
  };
  const auto frames = watched_frames(daemon, {40, 120},
                                     {meanwhile([&] { daemon.down = false; }), meanwhile(take_over),
                                      meanwhile([&] { daemon.down = true; }), meanwhile([&] { daemon.down = false; })});
  CHECK_THAT(frames[0], Catch::StartsWith("WAITING: duetd is not running"));
  CHECK_THAT(frames[1], Catch::StartsWith("LIVE") && Catch::Contains("(systemd:haproxy):  Started server1"));
  CHECK_THAT(frames[2], Catch::Contains("(systemd:haproxy):  Started server4") && Catch::Contains("server1  lost "));
  CHECK_THAT(frames[2], !Catch::Contains("\033"));
  CHECK_THAT(frames[3], Catch::StartsWith("STALE: duetd is not running") && Catch::Contains("Started server4"));
  CHECK_THAT(frames[4], Catch::StartsWith("LIVE"));
}

TEST_CASE("watch: scrolls within the text, and survives a tiny terminal", "[cli][watch]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const auto frames = watched_frames(daemon, {8, 100},
                                     {pressing(ScreenKey::up), pressing(ScreenKey::down), pressing(ScreenKey::end),
                                      pressing(ScreenKey::page_down), pressing(ScreenKey::home)});
  CHECK_THAT(frames[0], Catch::Contains("Cluster name") && Catch::Contains("lines 1-6 of "));
  CHECK(frames[1] == frames[0]);
  CHECK_THAT(frames[2], !Catch::Contains("Cluster name") && Catch::Contains("Health: OK"));
  CHECK_THAT(frames[3], Catch::Contains("vmfence"));
  CHECK(frames[4] == frames[3]);
  CHECK(frames[5] == frames[0]);
  CHECK(watched_frames(daemon, {1, 1}, {pressing(ScreenKey::end)}).back() == "L");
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
