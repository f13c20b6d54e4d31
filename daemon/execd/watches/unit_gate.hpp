// SPDX-License-Identifier: Apache-2.0
// UnitGate: keeps systemd from starting the cluster's units, except where Duet runs them (ADR 0058). It maintains the
// list of gated units, opens the gate of those that Duet leaves alone, and removes the links that start the others at
// boot. LastStarts opens the gate of what runs here.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/message/exec.hpp"
#include "daemon/execd/common/settings.hpp"
#include "platform/loop/loop.hpp"
#include "platform/units/unit_manager.hpp"

namespace duet::execd {

class UnitGate {
 public:
  struct Hooks {
    std::function<void(const BootLinkRemoved&)> link_removed;
    std::function<void()> changed;  ///< systemd has read a new list, or has lost a link
  };
  /// The references must outlive the object.
  UnitGate(Loop& loop, units::UnitManager& units, const Settings& settings, Hooks hooks);

  void set(const GateUnits& order);
  /// Call when duetd has disconnected. Looks a last time, because a package upgrade is often followed by a reboot.
  void clear();
  /// Gives all units back to systemd, because this machine leaves Duet. Errors: busy, storage, try_again.
  void lift(const std::function<void(const Result<void>&)>& done);

 private:
  struct Wanted;
  struct Sweep;
  void look();
  void take(const Sweep& sweep);

  Loop& loop_;
  units::UnitManager& units_;
  const Settings& settings_;
  Hooks hooks_;
  /// A look that still waits for its thread is dropped when this is replaced.
  std::shared_ptr<Wanted> wanted_;
  std::string failure_;  ///< of the last look, so that it is logged once
  bool owes_reload_ = false;
  std::shared_ptr<int> life_ = std::make_shared<int>(0);
  Timer next_;
};

}  // namespace duet::execd
