// SPDX-License-Identifier: Apache-2.0
// What the hosts decide: holds for a snapshot or a migration, and turns. The rules are duet-virtd's own code.
#pragma once

#include <array>

#include "core/fencehost/holds.hpp"
#include "core/fencehost/turns.hpp"
#include "tests/sim/plan.hpp"
#include "tests/sim/scheduler.hpp"

namespace duet::sim {

class SimHolds {
 public:
  SimHolds(const Scheduler& scheduler, const Plan& plan);

  void observe(int node, fencehost::Activity activity);
  /// Records a status query.
  void asked(int requester, int target);
  /// Decides whether the host holds back a power-off.
  [[nodiscard]] fencehost::Hold decide(int requester, int target);
  [[nodiscard]] xvm::Answer turn(int about, const xvm::TurnQuestion& question);
  /// The machine continues on a host that knows none of its turns.
  void migrate(int node) { turns_.at(static_cast<std::size_t>(node)) = {}; }
  /// Simulates a restart of duet-virtd, after which each hold begins again.
  void restart();

 private:
  [[nodiscard]] fencehost::Holds& host_of(int node) { return hosts_.at(one_host_ || node == 0 ? 0 : 1); }
  void look();

  const Scheduler& scheduler_;
  bool one_host_;
  std::vector<fencehost::Holds> hosts_;
  std::array<fencehost::Activity, 2> activities_{};
  std::array<fencehost::Turns, 2> turns_;  ///< by machine
  std::array<std::uint32_t, 2> runs_{};
};

}  // namespace duet::sim
