// SPDX-License-Identifier: Apache-2.0
// BootLinks: removes the links by which systemd would start the cluster's units at boot, also when they come back.
// `systemctl disable` would do too much: it also removes aliases, the units of Also=, and a linked unit file.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "core/message/exec.hpp"
#include "daemon/execd/common/settings.hpp"
#include "platform/loop/loop.hpp"
#include "platform/units/unit_manager.hpp"

namespace duet::execd {

class BootLinks {
 public:
  using Removed = std::function<void(const BootLinkRemoved&)>;
  /// The references must outlive the object.
  BootLinks(Loop& loop, units::UnitManager& units, const Settings& settings, Removed removed);

  void set(std::vector<ManagedUnit> managed);
  /// Call when duetd has disconnected. Looks a last time, because a package upgrade is often followed by a reboot.
  void clear();

 private:
  struct Sweep;
  void look();
  void take(const Sweep& sweep);

  Loop& loop_;
  units::UnitManager& units_;
  const Settings& settings_;
  Removed removed_;
  /// A look that still waits for its thread is dropped when this list is replaced.
  std::shared_ptr<const std::vector<ManagedUnit>> managed_;
  std::string failure_;  ///< of the last look, so that it is logged once
  std::shared_ptr<int> life_ = std::make_shared<int>(0);
  Timer next_;
};

}  // namespace duet::execd
