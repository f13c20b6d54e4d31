// SPDX-License-Identifier: Apache-2.0
// The event file: across restarts, bounded, and on a disk that fails or hangs.
#include "platform/store/event_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>

#include "core/base/limits.hpp"
#include "core/codec/event_codec.hpp"
#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"
#include "tests/unit/platform/store/store_samples.hpp"
#include "tests/waiting.hpp"

using namespace duet;

namespace {

/// A history of the newest limits::events and its file, as in duetd.
struct RecordedHistory {
  explicit RecordedHistory(const std::string& directory)
      : path{directory + "/events"},
        file{*loop,
             directory,
             {[this](std::uint64_t number) {
                return std::vector<ClusterEvent>{std::ranges::upper_bound(events, number, {}, &ClusterEvent::number),
                                                 events.end()};
              },
              [this](const std::string& why) { problems.push_back(why); }},
             {10ms, 10ms}} {
    events = file.load();
  }
  void add() {
    events.push_back({.number = events.empty() ? 1 : events.back().number + 1, .text = "joined"});
    if (events.size() > limits::events) events.erase(events.begin());
    file.changed();
  }
  [[nodiscard]] EventRecords on_disk() const { return decode_event_records(as_bytes(read_file(path).value_or(""))); }
  bool run_until(const std::function<bool()>& done) const { return test::run_until(*loop, done); }
  [[nodiscard]] bool stored() const {
    const bool written = run_until([this] {
      const auto found = on_disk().events;
      return !found.empty() && found.back().number == events.back().number;
    });
    loop->run_for(2ms);
    return written;
  }

  std::string path;
  std::unique_ptr<Loop> loop = std::move(*Loop::create());
  std::vector<ClusterEvent> events;
  std::vector<std::string> problems;
  EventFile file;
};

}  // namespace

TEST_CASE("event file: the next incarnation finds the events, also those of the last moment", "[store]") {
  const test::TemporaryDirectory directory;
  {
    RecordedHistory first{directory.path()};
    for (int i = 0; i < 3; ++i) first.add();
  }
  RecordedHistory second{directory.path()};
  CHECK(second.events.size() == 3);
  second.add();
  REQUIRE(second.stored());
  CHECK(second.on_disk().events.size() == 4);
  CHECK(second.problems.empty());
  CHECK(std::filesystem::status(second.path).permissions() == static_cast<std::filesystem::perms>(0600));
}

TEST_CASE("event file: it never holds more than twice the history", "[store][S22]") {
  const test::TemporaryDirectory directory;
  RecordedHistory history{directory.path()};
  for (int round = 0; round < 12; ++round) {
    for (int i = 0; i < 400; ++i) history.add();
    REQUIRE(history.stored());
    const std::size_t records = history.on_disk().events.size();
    CHECK(records >= history.events.size());
    CHECK(records <= 2 * limits::events);
  }
}

TEST_CASE("event file: a torn end is reported and repaired", "[store]") {
  const test::TemporaryDirectory directory;
  {
    RecordedHistory first{directory.path()};
    for (int i = 0; i < 3; ++i) first.add();
  }
  const std::string path = directory.path() + "/events";
  std::filesystem::resize_file(path, std::filesystem::file_size(path) - 3);
  RecordedHistory second{directory.path()};
  CHECK(second.events.size() == 2);
  CHECK(second.problems.size() == 1);
  second.add();
  REQUIRE(second.stored());
  CHECK(second.on_disk().skipped == 0);
}

TEST_CASE("event file: what could not be written is written when the disk works again", "[store]") {
  const test::TemporaryDirectory directory;
  RecordedHistory history{directory.path()};
  std::filesystem::create_directory(history.path + ".new");
  history.add();
  REQUIRE(history.run_until([&] { return !history.problems.empty(); }));
  history.add();
  std::filesystem::remove(history.path + ".new");
  REQUIRE(history.run_until([&] { return history.problems.back().empty(); }));
  REQUIRE(history.stored());
  CHECK(history.on_disk().events.size() == 2);
  CHECK(history.problems.size() == 2);
}

TEST_CASE("event file: a write that hangs does not hold up the loop", "[store]") {
  const test::TemporaryDirectory directory;
  RecordedHistory history{directory.path()};
  history.add();
  REQUIRE(history.stored());
  std::filesystem::remove(history.path);
  REQUIRE(mkfifo(history.path.c_str(), 0600) == 0);  // opening it blocks until there is a reader
  for (int i = 0; i < 20; ++i) {
    history.add();
    history.loop->run_for(1ms);
  }
  CHECK(history.problems.empty());
  const UniqueFd reader{open(history.path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC)};
  std::filesystem::remove(history.path);
  REQUIRE(history.stored());
  CHECK(history.on_disk().events.size() == 21);
}
