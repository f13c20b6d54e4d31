// SPDX-License-Identifier: Apache-2.0
// What is written when nobody reads, and when it is coloured.
#include "cli/shell/stream.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <map>
#include <thread>

#include "tests/catch.hpp"

namespace duet::cli::test {

TEST_CASE("stream: a reader that goes away, as `head -1`, is no error", "[cli][stream]") {
  std::signal(SIGPIPE, SIG_IGN);  // as main() does
  std::array<int, 2> ends{};
  REQUIRE(::pipe2(ends.data(), O_CLOEXEC) == 0);
  Stream stream{ends[1]};
  stream.write("first\n");
  stream.flush();
  std::array<char, 16> read{};
  CHECK(::read(ends[0], read.data(), read.size()) == 6);
  ::close(ends[0]);
  for (int i = 0; i < 100; ++i) stream.write(std::string(10'000, 'x'));
  stream.flush();
  ::close(ends[1]);
}

TEST_CASE("stream: what a disk does not take is told, for a backup that lacks its end is none", "[cli][stream]") {
  const int full = ::open("/dev/full", O_WRONLY | O_CLOEXEC);
  REQUIRE(full >= 0);
  Stream stream{full};
  stream.write("{}");
  stream.flush();
  CHECK(stream.lost() == "No space left on device");
  ::close(full);
}

TEST_CASE("stream: a pipe that does not block loses nothing", "[cli][stream]") {
  std::array<int, 2> ends{};
  REQUIRE(::pipe2(ends.data(), O_CLOEXEC) == 0);
  REQUIRE(::fcntl(ends[1], F_SETFL, O_NONBLOCK) == 0);
  constexpr std::size_t size = 300'000;  // more than a pipe takes at once
  std::size_t got = 0;
  std::thread reader{[&] {
    std::array<char, 4096> part{};
    for (ssize_t some = 0; (some = ::read(ends[0], part.data(), part.size())) > 0;)
      got += static_cast<std::size_t>(some);
  }};
  Stream stream{ends[1]};
  stream.write(std::string(size, 'x'));
  stream.flush();
  ::close(ends[1]);
  reader.join();
  ::close(ends[0]);
  CHECK(got == size);
  CHECK_FALSE(stream.broken());
}

TEST_CASE("stream: colours follow --color, CLICOLOR_FORCE, NO_COLOR, TERM and the terminal", "[cli][stream]") {
  using Environment = std::map<std::string, std::string>;
  const auto wants = [](const std::string& mode, bool terminal, const Environment& environment) {
    return wants_color(mode, terminal, [&](const char* name) -> std::string_view {
      const auto found = environment.find(name);
      return found == environment.end() ? std::string_view{} : found->second;
    });
  };
  CHECK(wants("auto", true, {}));
  CHECK(wants("auto", true, {{"TERM", "xterm"}, {"NO_COLOR", ""}}));
  CHECK_FALSE(wants("auto", false, {}));
  CHECK_FALSE(wants("auto", true, {{"NO_COLOR", "1"}}));
  CHECK_FALSE(wants("auto", true, {{"TERM", "dumb"}}));
  CHECK(wants("auto", false, {{"CLICOLOR_FORCE", "1"}}));
  CHECK_FALSE(wants("auto", false, {{"CLICOLOR_FORCE", "0"}}));
  CHECK(wants("always", false, {{"NO_COLOR", "1"}}));
  CHECK_FALSE(wants("never", true, {{"CLICOLOR_FORCE", "1"}}));
}

}  // namespace duet::cli::test
