// SPDX-License-Identifier: Apache-2.0
// The steps of `duet node reboot` on the machine that is rebooted.
#pragma once

#include <optional>

#include "daemon/execd/common/settings.hpp"
#include "daemon/execd/machine/cluster_control.hpp"
#include "daemon/execd/machine/rejoin.hpp"

namespace duet::execd {

/// Errors: refused; busy, only from the right boot, for a lock of logind; those of systemd.
/// `rejoin` is absent in a duet-execd that reboots no machine. The reply to the last step may be lost in the shutdown.
void take_reboot_step(Loop& loop, const RebootMachine& order, const Settings& settings, units::UnitManager& units,
                      ClusterControl& control, std::optional<Rejoin>& rejoin, const ClusterControl::Done& done);

}  // namespace duet::execd
