// SPDX-License-Identifier: Apache-2.0
// A simulated node: power, boots, pause, its processes, its disk.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "tests/sim/disk.hpp"
#include "tests/sim/driver.hpp"
#include "tests/sim/machine.hpp"

namespace duet::sim {

class World;

class SimNode final : public Machine {
 public:
  SimNode(World& world, int index);
  ~SimNode() override;

  // -- power; every call is idempotent
  void power_on(Duration boot_time);
  void power_off(const std::string& why, TraceText details = {});
  void pause();
  void resume();
  [[nodiscard]] bool powered() const { return powered_; }
  [[nodiscard]] bool booted() const { return exec_ != nullptr; }
  [[nodiscard]] bool paused() const { return paused_; }

  // -- processes
  void start_duetd();
  void kill_duetd(Duration restart_after);
  void start_duetd_later();
  /// The unit is stopped by the administrator (SIGTERM), started again by start_duetd().
  void stop_duetd();
  [[nodiscard]] bool stopping() const { return stopping_ && driver_ != nullptr; }
  void duetd_ended(bool clean, const std::string& why);
  void start_corosync();
  void kill_corosync();
  void stop_corosync();

  // Machine
  void in_boot(Duration delay, Scheduler::Task task) override { in_boot<Scheduler::Task>(delay, std::move(task)); }
  void emit(TraceEvent event) override;
  void write_attribute(AttributeKind kind, const std::string& name, std::optional<std::string> value) override;
  void reboot(const std::string& why) override;
  void rely_on_sbd(bool relied_on) override;
  [[nodiscard]] std::string peer_boot() override;
  [[nodiscard]] AddressHeard ask_network(const std::string& resource, bool of_neighbours) override;
  [[nodiscard]] bool is_split();
  [[nodiscard]] bool lacks_carrier();
  [[nodiscard]] bool misses_peers_admind();
  [[nodiscard]] bool send_to_peer(const std::string& resource, const std::string& boot,
                                  const std::function<void()>& release) override;
  [[nodiscard]] Instant clock() const override;
  [[nodiscard]] std::string boot_id() const override { return boot_id_; }

  /// The same for those who know that it is a SimNode: one task, not one inside the other.
  template <class Work>
  void in_boot(Duration delay, Work work) {
    scheduler_.after(delay, [this, generation = power_generation_, work = std::move(work)]() mutable {
      if (generation != power_generation_) return;
      if (paused_) {
        frozen_.emplace_back(std::move(work));
      } else {
        work();
      }
    });
  }

  [[nodiscard]] Driver* duetd() { return driver_.get(); }
  [[nodiscard]] SimExec* exec() { return exec_.get(); }
  [[nodiscard]] int index() const { return index_; }
  [[nodiscard]] World& world() { return world_; }
  [[nodiscard]] NodeId id() const { return NodeId{static_cast<std::uint32_t>(index_ + 1)}; }
  /// World time at which the boot clock shows `at`.
  [[nodiscard]] Duration world_time(Instant at) const;

  StoreReducer disk;
  std::vector<std::pair<Duration, ClusterEvent>> event_file;  ///< with the time at which each was appended
  Bytes handover;                                             ///< duetd's file in /run
  Duration disk_slow_until{0};
  Duration disk_full_until{0};
  Duration run_full_until{0};
  Duration disk_broken_until{0};  ///< nothing can be written, not even what has its place already
  Duration busy_until{0};         ///< others want the processor, too
  std::vector<AgentFault> agent_faults;
  Rng rng;
  Rng lateness;         ///< by how much a timer of this node fires late
  Rng admin_channel;    ///< what becomes of its questions to the other duet-admind
  std::uint16_t minor;  ///< of the stream, in the installed version

 private:
  void kernel_up();
  void restart_duetd(Duration pause);

  World& world_;
  Scheduler& scheduler_;
  int index_;
  bool powered_ = false;
  bool paused_ = false;
  std::uint64_t power_generation_ = 0;
  std::uint64_t boot_number_ = 0;
  std::string boot_id_;
  Duration boot_at_{0};
  Duration clock_offset_{0};
  std::deque<Scheduler::Task> frozen_;
  std::unique_ptr<SimExec> exec_;
  std::shared_ptr<Driver> driver_;
  std::uint32_t pids_ = 100;
  bool stopping_ = false;
  bool start_wanted_ = false;  ///< as soon as it has stopped
  std::uint64_t stops_ = 0;    ///< how often the unit was told to stop
};

}  // namespace duet::sim
