// SPDX-License-Identifier: Apache-2.0
// sbd on both nodes, with three shared disks and hardware watchdogs, and what duet-execd adds to it. The agent succeeds
// whether or not anybody reads its message.
#pragma once

#include <array>
#include <optional>
#include <string>

#include "core/model/state/sbd_report.hpp"
#include "tests/sim/fence.hpp"

namespace duet::sim {

class World;

class SimSbd {
 public:
  static constexpr Duration msgwait = 10s;
  /// F of a fencing through sbd: msgwait, and what it lacks for a watchdog that resets at its second expiry.
  static constexpr Duration fencing_time = 15s;

  explicit SimSbd(World& world);

  /// Simulates a run of fence_sbd. With `broken`, the agent cannot write or read the disks.
  void request(int requester, int target, const std::string& action, bool broken, const SimFence::Done& done);
  /// Empty in a run without sbd.
  [[nodiscard]] std::optional<SbdReport> report(int node) const;
  void rely_on(int node, bool relied_on) { of(node).relied_on = relied_on; }
  /// Whether a node is about to be reset.
  [[nodiscard]] bool busy() const;

  void corosync_started(int node);
  void corosync_stopped(int node);
  void power_lost(int node);

  // -- faults; they outlast a boot
  void end_daemon(int node, bool ended) { of(node).ended = ended; }
  void lose_disks(int node, std::size_t count) { of(node).lost_disks = count; }

 private:
  struct Message {
    std::string why;  ///< for the trace
    Duration ordered{0};
    bool stays_off = false;
  };
  struct Daemon {
    bool running = false;
    bool relied_on = false;
    bool ended = false;
    std::size_t lost_disks = 0;
    Duration fed{0};  ///< when the node's watchdog was last fed
    std::optional<Message> slot;

    [[nodiscard]] bool reads() const { return lost_disks < 2; }
  };
  [[nodiscard]] Daemon& of(int node) { return daemons_.at(static_cast<std::size_t>(node)); }
  void send(int requester, int target, bool stays_off, const SimFence::Done& done);
  void loop(int node);
  void obey(int node);
  [[nodiscard]] bool peer_knows_of_end(int node);

  World& world_;
  bool installed_;
  Rng rng_;
  std::array<Daemon, 2> daemons_;
};

}  // namespace duet::sim
