// SPDX-License-Identifier: Apache-2.0
// The one start of the cluster after `node reboot`. A power cut is a new boot on the same disk.
#include "daemon/execd/machine/rejoin.hpp"

#include <filesystem>
#include <optional>

#include "tests/catch.hpp"
#include "tests/temporary_directory.hpp"
#include "tests/unit/daemon/execd/fake_systemd.hpp"
#include "tests/waiting.hpp"

namespace duet::execd {

namespace {

/// One life of duet-execd.
struct RejoinLife {
  RejoinLife(const NodeFiles& disk, const char* boot, const char* duetd = "inactive") : files{disk} {
    systemd.units["corosync.service"];
    systemd.units["duetd.service"].active_state = duetd;
    const auto on_disk = [this](const auto& work, const auto& done) {
      loop->post([this, work, done] {
        done(work(files));
        ++disk_steps;
      });
    };
    rejoin.emplace(units, control, on_disk, BootId{boot});
    REQUIRE(test::run_until(*loop, [this] { return disk_steps > 0; }));
  }
  [[nodiscard]] Result<void> request() {
    std::optional<Result<void>> noted;
    rejoin->request([&](const Result<void>& result) { noted = result; });
    REQUIRE(test::run_until(*loop, [&] { return noted.has_value(); }));
    return *noted;
  }
  /// Lets systemd answer all that has been asked, and what follows from that.
  void settle() {
    for (int round = 0; round < 10; ++round) {
      bool answered = false;
      units.query("duetd.service", [&](const Result<units::UnitState>&) { answered = true; });
      REQUIRE(test::run_until(*loop, [&] { return answered; }));
    }
  }
  [[nodiscard]] bool has_started() {
    settle();
    return !systemd.jobs.empty();
  }

  const NodeFiles& files;
  int disk_steps = 0;
  std::unique_ptr<Loop> loop = std::move(*Loop::create());
  test::FakeSystemd systemd{*loop};
  units::UnitManager units{*loop};
  ClusterControl control{*loop, units, {.remove_files = {}, .complaints = {}}};
  std::optional<Rejoin> rejoin;
};

struct RejoinDisk {
  test::TemporaryDirectory root;
  NodeFiles files{root.path(), root.path()};
};

}  // namespace

TEST_CASE_METHOD(RejoinDisk, "rejoin: only the next boot starts the cluster, and only once", "[execd]") {
  CHECK_FALSE(RejoinLife{files, "first"}.has_started());
  CHECK(RejoinLife{files, "first"}.request());
  CHECK_FALSE(RejoinLife{files, "first"}.has_started());  // restarted during the shutdown
  {
    RejoinLife life{files, "second"};
    REQUIRE(test::run_until(*life.loop, [&] { return !life.systemd.jobs.empty(); }));
    CHECK(files.rejoin_note() == BootId{});
    REQUIRE(test::run_until(*life.loop, [&] { return life.systemd.jobs.size() == 2; }));
    CHECK(life.systemd.jobs == std::vector<std::string>{"StartUnit corosync.service", "StartUnit duetd.service"});
  }
  CHECK_FALSE(RejoinLife{files, "second"}.has_started());
  CHECK_FALSE(RejoinLife{files, "third"}.has_started());
}

TEST_CASE_METHOD(RejoinDisk, "rejoin: a start in place of the reboot withdraws the request", "[execd]") {
  CHECK(RejoinLife{files, "first"}.request());
  RejoinLife{files, "first", "active"}.settle();
  CHECK_FALSE(RejoinLife{files, "second"}.has_started());
  {
    RejoinLife life{files, "second"};
    CHECK(life.request());
    life.settle();
    life.systemd.units["duetd.service"].active_state = "activating";
    life.systemd.reconnect();
    CHECK(test::run_until(*life.loop, [&] { return files.rejoin_note() == BootId{}; }));
  }
  CHECK_FALSE(RejoinLife{files, "third"}.has_started());
}

TEST_CASE_METHOD(RejoinDisk, "rejoin: a request that cannot be stored fails", "[execd]") {
  std::filesystem::create_directories(root.file("duet-execd/rejoin/full"));
  CHECK_FALSE(RejoinLife{files, "first"}.request());
  CHECK_FALSE(RejoinLife{files, "second"}.has_started());
}

}  // namespace duet::execd
