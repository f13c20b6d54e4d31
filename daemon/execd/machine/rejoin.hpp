// SPDX-License-Identifier: Apache-2.0
// Rejoin: after `node reboot`, starts the cluster once on a node where it does not start at boot.
//
// Such a node must stay out after a crash, as a database's old primary must. So the note that asks for the start is on
// the disk only while the node is known to have left cleanly: it is written after the leave, and removed before the
// start that it asks for, or as soon as anybody else starts duetd.
#pragma once

#include <functional>
#include <memory>

#include "daemon/execd/common/node_files.hpp"
#include "daemon/execd/machine/cluster_control.hpp"

namespace duet::execd {

class Rejoin {
 public:
  /// Runs the work where it may block, in the order of the calls, and hands its result over in the loop.
  using OnDisk =
      std::function<void(std::function<Result<BootId>(const NodeFiles&)>, std::function<void(const Result<BootId>&)>)>;

  /// Carries out what an earlier boot has asked for. `boot` is the present one.
  Rejoin(units::UnitManager& units, ClusterControl& control, OnDisk on_disk, BootId boot);
  Rejoin(const Rejoin&) = delete;
  Rejoin& operator=(const Rejoin&) = delete;

  /// Asks the next boot to rejoin. duetd must have left. Error: storage.
  void request(ClusterControl::Done done);

 private:
  void set_note(const BootId& boot, ClusterControl::Done done);
  void start_cluster();
  void withdraw_if_started();

  units::UnitManager& units_;
  ClusterControl& control_;
  OnDisk on_disk_;
  BootId boot_;
  bool is_requested_ = false;  ///< by this boot
  std::shared_ptr<const units::UnitManager::Observers> observer_;
};

}  // namespace duet::execd
