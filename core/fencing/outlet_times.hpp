// SPDX-License-Identifier: Apache-2.0
// Which measured power-offs count for the outlets of a configuration (ADR 0053).
//
// A time is kept under two keys. timed_outlet() covers all that the agent is told, so it outlasts a new name of the
// device; 0.6.0 knows only that one. The lasting key covers only the agent, the device's address and the node, so it
// outlasts any other change of the device, such as a new password. Each key passes its time on to the other.
#pragma once

#include <initializer_list>

#include "core/fencing/off_time.hpp"

namespace duet {

/// The longest of the `times` for each outlet of the configurations, under both keys. At most OutletTime::kept.
[[nodiscard]] OutletTimes times_of_outlets(std::initializer_list<const ClusterConfig*> configs, OutletTimes times);

}  // namespace duet
