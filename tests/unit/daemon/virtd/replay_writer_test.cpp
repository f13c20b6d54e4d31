// SPDX-License-Identifier: Apache-2.0
// The writer's thread with a disk made of a gate: nobody waits for it, nothing is lost by it.
#include "daemon/virtd/replay_writer.hpp"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>

#include "tests/catch.hpp"
#include "tests/waiting.hpp"

namespace duet::virtd {

using fencehost::Fingerprint;
using fencehost::ReplaySlot;

namespace {

/// A disk that can hang and fail.
class Disk {
 public:
  Result<void> write(const std::vector<ReplaySlot>& slots) {
    std::unique_lock lock{mutex_};
    ++begun_;
    changed_.notify_all();
    changed_.wait(lock, [this] { return !hangs_; });
    if (fails_) return fail(Errc::storage, "disk", "No space left on device");
    for (const ReplaySlot& slot : slots) numbers_.push_back(slot.number);
    return {};
  }
  void hang(bool on) {
    const std::lock_guard lock{mutex_};
    hangs_ = on;
    changed_.notify_all();
  }
  void fail_writes(bool on) {
    const std::lock_guard lock{mutex_};
    fails_ = on;
  }
  /// Until so many writes have begun.
  [[nodiscard]] bool wait_begun(int count) {
    std::unique_lock lock{mutex_};
    return changed_.wait_for(lock, test::patience, [&] { return begun_ >= count; });
  }
  std::vector<std::uint64_t> numbers() {
    const std::lock_guard lock{mutex_};
    return numbers_;
  }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  bool hangs_ = false;
  bool fails_ = false;
  int begun_ = 0;
  std::vector<std::uint64_t> numbers_;
};

ReplayWriter::Sink to(const std::shared_ptr<Disk>& disk) {
  return [disk](const std::vector<ReplaySlot>& slots) { return disk->write(slots); };
}

ReplaySlot slot(std::uint64_t number) {
  return {number, Fingerprint{static_cast<std::uint8_t>(number)}};
}

}  // namespace

TEST_CASE("replay_writer: a disk that hangs holds up nobody, and gets everything when it works again",
          "[virtd][V35][S15]") {
  const auto disk = std::make_shared<Disk>();
  disk->hang(true);
  ReplayWriter writer{to(disk), 100, 1ms};
  writer.put(slot(1));
  REQUIRE(disk->wait_begun(1));
  for (std::uint64_t n = 2; n <= 50; ++n) writer.put(slot(n));  // returns, or this test never ends
  CHECK(writer.waiting() == 50);
  CHECK_FALSE(writer.flush(10ms));
  CHECK_FALSE(writer.news());
  disk->hang(false);
  CHECK(writer.flush(test::patience));
  std::vector<std::uint64_t> all;
  for (std::uint64_t n = 1; n <= 50; ++n) all.push_back(n);
  CHECK(disk->numbers() == all);
}

TEST_CASE("replay_writer: what failed is tried again and told once", "[virtd][V35]") {
  const auto disk = std::make_shared<Disk>();
  disk->fail_writes(true);
  ReplayWriter writer{to(disk), 100, 1ms};
  writer.put(slot(1));
  REQUIRE(disk->wait_begun(3));
  const auto news = writer.news();
  REQUIRE(news);
  CHECK(news->find("No space left") != std::string::npos);
  CHECK_FALSE(writer.news());
  disk->fail_writes(false);
  CHECK(writer.flush(test::patience));
  CHECK(disk->numbers() == std::vector<std::uint64_t>{1});
  CHECK(writer.news() == "the replay memory is on the disk again");
}

TEST_CASE("replay_writer: of too many that wait the oldest are dropped, which is told", "[virtd][S22]") {
  const auto disk = std::make_shared<Disk>();
  disk->hang(true);
  ReplayWriter writer{to(disk), 10, 1ms};
  writer.put(slot(1));
  REQUIRE(disk->wait_begun(1));
  for (std::uint64_t n = 2; n <= 13; ++n) writer.put(slot(n));
  CHECK(writer.waiting() == 10);
  const auto news = writer.news();
  REQUIRE(news);
  CHECK(news->rfind("3 slots", 0) == 0);
  disk->hang(false);
  CHECK(writer.flush(test::patience));
  CHECK(disk->numbers() == std::vector<std::uint64_t>{1, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13});
}

TEST_CASE("replay_writer: its end waits for no disk", "[virtd]") {
  const auto disk = std::make_shared<Disk>();
  disk->hang(true);
  {
    ReplayWriter writer{to(disk), 10, 1ms};
    writer.put(slot(1));
    REQUIRE(disk->wait_begun(1));
  }
  disk->hang(false);
}

}  // namespace duet::virtd
