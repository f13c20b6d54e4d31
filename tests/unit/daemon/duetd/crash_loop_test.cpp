// SPDX-License-Identifier: Apache-2.0
// When a duetd stays out of the group, and the file in which it finds its predecessors' attempts.
#include "daemon/duetd/crash_loop.hpp"

#include <cstdlib>
#include <filesystem>

#include "tests/catch.hpp"

namespace duet {

namespace {

struct Restarts {
  Restarts() { REQUIRE(mkdtemp(directory.data()) != nullptr); }
  ~Restarts() { std::filesystem::remove_all(directory); }
  [[nodiscard]] RunRecord record() const { return RunRecord::open(directory, "attempts").value(); }
  /// Simulates one duetd process, which ends a second after it has connected. Returns how long it waited to connect.
  Duration live(bool meets_peer, bool works) {
    CrashLoop loop{record()};
    const Duration wait = loop.wait(now);
    now = now + wait;
    loop.begin_attempt(now);
    if (meets_peer) loop.met_peer(now, 75s);
    if (works) loop.clear();
    now = now + 1s;
    return wait;
  }
  std::string directory = "/tmp/duet-restarts-XXXXXX";
  Instant now{10s};
};

}  // namespace

TEST_CASE_METHOD(Restarts, "crash loop: after 30 s without work the peer gets the time to fence", "[duetd][F16]") {
  for (int i = 0; i < 6; ++i) CHECK(live(true, false) == 0s);
  for (int i = 0; i < 7; ++i) CHECK(live(true, false) == 3s);
  CHECK(live(true, false) == 74s);
  CHECK(live(true, false) == 0s);  // the node has not been fenced, so duetd tries again
}

TEST_CASE_METHOD(Restarts, "crash loop: a duetd that works, or has no peer, keeps trying", "[duetd][F16]") {
  for (int i = 0; i < 100; ++i) CHECK(live(true, true) == 0s);
  for (int i = 0; i < 100; ++i) CHECK(live(false, false) <= 3s);
}

TEST_CASE_METHOD(Restarts, "run record: the last content or none", "[duetd]") {
  record().store(Bytes(9, 1));
  record().store(Bytes(2, 7));
  CHECK(record().load() == Bytes(2, 7));
  std::filesystem::resize_file(directory + "/attempts", 9);
  CHECK(record().load().empty());
}

}  // namespace duet
