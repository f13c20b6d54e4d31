// SPDX-License-Identifier: Apache-2.0
// The replay memory on real files: what was put is there after any end of the process, under its own key.
#include "daemon/virtd/replay_file.hpp"

#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "tests/catch.hpp"

namespace duet::virtd {

using fencehost::Fingerprint;
using fencehost::ReplayMemory;
using fencehost::ReplaySlot;

namespace {

struct ReplayFolder {
  explicit ReplayFolder(const char* parent = "/tmp") {
    std::string name = std::string{parent} + "/duet-replay-XXXXXX";
    REQUIRE(mkdtemp(name.data()) != nullptr);
    path = name;
  }
  ~ReplayFolder() { std::filesystem::remove_all(path); }
  ReplayFolder(const ReplayFolder&) = delete;
  ReplayFolder& operator=(const ReplayFolder&) = delete;
  /// The only file in it.
  [[nodiscard]] std::string file() const {
    return std::filesystem::directory_iterator {
      path
      } -> path().string();
  }
  std::string path;
};

Fingerprint mark(std::uint8_t n) {
  return Fingerprint{n};
}

ReplayMemory load(const std::string& folder, std::string_view key) {
  auto file = ReplayFile::open(folder, as_bytes(key));
  REQUIRE(file);
  ReplayMemory memory;
  REQUIRE(file->load(memory));
  return memory;
}

}  // namespace

TEST_CASE("replay_file: what was written is there after a restart, a torn slot costs itself only", "[virtd][V35]") {
  const ReplayFolder folder;
  {
    auto file = ReplayFile::open(folder.path, as_bytes("key one"));
    REQUIRE(file);
    std::vector<ReplaySlot> slots;
    for (std::uint8_t n = 1; n <= 200; ++n) slots.push_back({n, mark(n)});
    REQUIRE(file->write(slots));
    CHECK(ReplayFile::open(folder.path, as_bytes("key one")).error().code == Errc::busy);
  }
  const ReplayMemory memory = load(folder.path, "key one");
  CHECK(memory.lasting() == 200);
  CHECK(memory.seen(mark(200)));
  {
    std::fstream file{folder.file(), std::ios::in | std::ios::out | std::ios::binary};
    file.seekp(64 + 32 * 7 + 3);
    file.put('\x55');
  }
  CHECK(load(folder.path, "key one").lasting() == 199);
  REQUIRE(chmod(folder.file().c_str(), 0644) == 0);
  CHECK(ReplayFile::open(folder.path, as_bytes("key one")).error().code == Errc::not_permitted);
}

TEST_CASE("replay_file: a key that comes back finds what was received under it", "[virtd][V35]") {
  const ReplayFolder folder;
  REQUIRE(ReplayFile::open(folder.path, as_bytes("key one"))->write({{1, mark(1)}}));
  CHECK(load(folder.path, "key two").lasting() == 0);
  REQUIRE(ReplayFile::open(folder.path, as_bytes("key two"))->write({{1, mark(2)}}));
  CHECK(load(folder.path, "key one").seen(mark(1)));
  CHECK_FALSE(load(folder.path, "key one").seen(mark(2)));
  CHECK(load(folder.path, "key two").seen(mark(2)));
}

TEST_CASE("replay_file: a file with the header of another key is begun anew", "[virtd][V35]") {
  const ReplayFolder folder;
  REQUIRE(ReplayFile::open(folder.path, as_bytes("key one"))->write({{1, mark(1)}}));
  {
    std::fstream file{folder.file(), std::ios::in | std::ios::out | std::ios::binary};
    file.seekp(20);
    file.put('\x55');
  }
  CHECK(load(folder.path, "key one").lasting() == 0);
}

TEST_CASE("replay_file: its room on the disk is taken at the beginning", "[virtd][V35]") {
  const ReplayFolder folder;
  const auto room = [&] {
    struct stat about {};
    REQUIRE(stat(folder.file().c_str(), &about) == 0);
    return static_cast<std::size_t>(about.st_blocks) * 512;
  };
  REQUIRE(ReplayFile::open(folder.path, as_bytes("k"))->write({{1, mark(1)}}));
  CHECK(room() >= fencehost::replay_slots * fencehost::replay_slot_bytes);
  REQUIRE(truncate(folder.file().c_str(), 96) == 0);  // as an earlier version left it
  CHECK(load(folder.path, "k").seen(mark(1)));
  CHECK(room() >= fencehost::replay_slots * fencehost::replay_slot_bytes);
}

TEST_CASE("replay_file: slots go round when the room is used up", "[virtd]") {
  const ReplayFolder folder;
  REQUIRE(ReplayFile::open(folder.path, as_bytes("k"))
              ->write({{fencehost::replay_slots, Fingerprint{1}}, {fencehost::replay_slots + 1, Fingerprint{2}}}));
  CHECK(std::filesystem::file_size(folder.file()) == 64 + fencehost::replay_slots * fencehost::replay_slot_bytes);
  ReplayMemory memory = load(folder.path, "k");
  CHECK(memory.lasting() == 2);
  CHECK(memory.remember_for_ever(Fingerprint{3}).number == fencehost::replay_slots + 2);
}

TEST_CASE("replay_ring: what was put is there although the process was killed at once", "[virtd][V35]") {
  const ReplayFolder folder{"/dev/shm"};
  const pid_t child = fork();
  REQUIRE(child >= 0);
  if (child == 0) {
    auto ring = ReplayRing::open(folder.path, as_bytes("k"));
    if (!ring || !ring->in_memory()) _exit(1);
    ring->put({replay_ring_slots + 7, mark(7)});
    kill(getpid(), SIGKILL);
  }
  int status = 0;
  REQUIRE(waitpid(child, &status, 0) == child);
  REQUIRE(WIFSIGNALED(status));
  const auto ring = ReplayRing::open(folder.path, as_bytes("k"));
  REQUIRE(ring);
  CHECK(ring->slots() == std::vector<ReplaySlot>{{replay_ring_slots + 7, mark(7)}});
  CHECK(ReplayRing::open(folder.path, as_bytes("k")).error().code == Errc::busy);
  CHECK(ReplayRing::open(folder.path, as_bytes("other"))->slots().empty());
}

}  // namespace duet::virtd
