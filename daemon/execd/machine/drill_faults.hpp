// SPDX-License-Identifier: Apache-2.0
// DrillFaults: does to this machine what a drill is about (`duet crash-test`). What does not end with the machine ends
// by itself after fault_limit, whatever has become of the caller and of this process.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "core/message/machine.hpp"
#include "daemon/execd/common/settings.hpp"
#include "daemon/execd/machine/cluster_control.hpp"
#include "daemon/execd/watches/watches.hpp"
#include "platform/loop/loop.hpp"
#include "platform/units/unit_manager.hpp"

namespace duet::execd {

/// "kernel panic", "network cut", ...
[[nodiscard]] const char* fault_name(DrillFault fault);

/// One drill at a time. Must not be destroyed while one goes on; all that is given must outlive it.
class DrillFaults {
 public:
  using Done = std::function<void(const Result<void>&)>;
  DrillFaults(Loop& loop, const Settings& settings, units::UnitManager& units, const Watches& watches,
              ClusterControl& control);
  DrillFaults(const DrillFaults&) = delete;
  DrillFaults& operator=(const DrillFaults&) = delete;

  /// `done` is told whether it will happen; it does fault_pause later. Errors: refused (among others for
  /// another boot than this), busy, not_found (no such
  /// resource runs here, nothing to cut the network with).
  void carry_out(const CauseFault& order, Done done);
  /// What an earlier process of duet-execd had begun is undone now.
  void undo_left_over();
  [[nodiscard]] bool under_way() const { return order_.has_value(); }

 private:
  [[nodiscard]] Result<void> check(const CauseFault& order) const;
  void answer(const CauseFault& order, const Result<void>& result, const Done& done);
  void begin();
  void hit(const Watches::Lifeline& life);
  void undo();
  void signal(const char* unit, int number);
  void start_corosync_again();

  Loop& loop_;
  const Settings& settings_;
  units::UnitManager& units_;
  const Watches& watches_;
  ClusterControl& control_;
  std::string note_;                 ///< file that tells the next process of this one's drill
  std::optional<CauseFault> order_;  ///< under way, until it is undone
  Timer begin_;
  Timer undo_;
};

}  // namespace duet::execd
