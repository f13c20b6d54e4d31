// SPDX-License-Identifier: Apache-2.0
// The readiness of a volume group on a shared disk.
#pragma once

#include <string>
#include <vector>

#include "daemon/execd/readiness/examination.hpp"
#include "daemon/execd/readiness/storage.hpp"

namespace duet::execd {

/// Returns the first fault of an LVM-activate resource on this node; empty if there is none, or LVM cannot be asked.
/// `managed` has the mounts of all resources.
[[nodiscard]] ServiceNote volume_group_fault(const ReadinessSubject& subject, const std::vector<Mount>& managed,
                                             const ReadinessMachine& machine);

}  // namespace duet::execd
