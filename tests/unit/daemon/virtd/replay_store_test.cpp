// SPDX-License-Identifier: Apache-2.0
// Ring and disk together: what one of them has is remembered, and comes to the disk.
#include "daemon/virtd/replay_store.hpp"

#include <cstdlib>
#include <filesystem>
#include <optional>

#include "tests/catch.hpp"
#include "tests/waiting.hpp"

namespace duet::virtd {

using fencehost::Fingerprint;
using fencehost::ReplayMemory;

namespace {

struct Folders {
  Folders() {
    std::string name = "/tmp/duet-store-XXXXXX";
    REQUIRE(mkdtemp(name.data()) != nullptr);
    base = name;
    std::filesystem::create_directory(state());
    std::filesystem::create_directory(run());
  }
  ~Folders() { std::filesystem::remove_all(base); }
  Folders(const Folders&) = delete;
  Folders& operator=(const Folders&) = delete;
  [[nodiscard]] std::string state() const { return base + "/state"; }
  [[nodiscard]] std::string run() const { return base + "/run"; }
  /// The thread of an earlier one has the file for a moment more.
  [[nodiscard]] Result<ReplayStore> open(std::string_view key = "key") const {
    std::optional<Result<ReplayStore>> store;
    static_cast<void>(test::eventually([&] {
      store.emplace(ReplayStore::open(state(), run(), as_bytes(key)));
      return store->has_value() || store->error().code != Errc::busy;
    }));
    return std::move(*store);
  }
  std::string base;
};

}  // namespace

TEST_CASE("replay_store: what the disk did not get before the end is there, and gets there by the next start",
          "[virtd][V35]") {
  const Folders folders;
  {  // a process whose disk hung: the ring only
    auto ring = ReplayRing::open(folders.run(), as_bytes("key"));
    REQUIRE(ring);
    ring->put({1, Fingerprint{1}});
    ring->put({2, Fingerprint{2}});
  }
  {
    auto store = folders.open();
    REQUIRE(store);
    ReplayMemory memory = store->take_memory();
    CHECK(memory.seen(Fingerprint{1}));
    CHECK(memory.seen(Fingerprint{2}));
    store->start();
    const auto slot = memory.remember_for_ever(Fingerprint{3});
    CHECK(slot.number == 3);
    store->write(slot);
    CHECK(store->flush(test::patience));
    CHECK(store->waiting() == 0);
  }
  std::filesystem::remove_all(folders.run());  // the machine was started again
  std::filesystem::create_directory(folders.run());
  auto store = folders.open();
  REQUIRE(store);
  CHECK(store->take_memory().lasting() == 3);
}

TEST_CASE("replay_store: while two keys are accepted, each remembers what came under either", "[virtd][V35][L13]") {
  const Folders folders;
  const auto remember = [](ReplayStore& store, Fingerprint fingerprint) {
    ReplayMemory memory = store.take_memory();
    store.start();
    store.write(memory.remember_for_ever(fingerprint));
    CHECK(store.flush(test::patience));
  };
  {
    auto former = folders.open("former");
    REQUIRE(former);
    remember(*former, Fingerprint{1});
  }
  {
    auto store = folders.open("new");
    REQUIRE(store);
    store->add(std::move(*folders.open("former")));
    remember(*store, Fingerprint{2});
  }
  for (const char* key : {"former", "new"}) {
    auto alone = folders.open(key);
    REQUIRE(alone);
    const ReplayMemory memory = alone->take_memory();
    CHECK(memory.seen(Fingerprint{2}));
    CHECK(memory.seen(Fingerprint{1}) == (std::string_view{key} == "former"));
  }
}

TEST_CASE("replay_store: without room on the disk there is none", "[virtd]") {
  const Folders folders;
  CHECK(ReplayStore::open("/dev/full", folders.run(), as_bytes("key")).error().code == Errc::storage);
  CHECK(ReplayStore::open(folders.state(), folders.base + "/none", as_bytes("key")).error().code == Errc::storage);
}

}  // namespace duet::virtd
