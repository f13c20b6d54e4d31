// SPDX-License-Identifier: Apache-2.0
// The hosts' pauses of a machine for a snapshot or a migration. The rules of the hold are duet-virtd's own code.
#pragma once

#include <array>

#include "core/fencehost/holds.hpp"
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
  /// Simulates a restart of duet-virtd, after which each hold begins again.
  void restart();

 private:
  [[nodiscard]] fencehost::Holds& host_of(int node) { return hosts_.at(one_host_ || node == 0 ? 0 : 1); }
  void look();

  const Scheduler& scheduler_;
  bool one_host_;
  std::vector<fencehost::Holds> hosts_;
  std::array<fencehost::Activity, 2> activities_{};
};

}  // namespace duet::sim
