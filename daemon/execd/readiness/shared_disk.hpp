// SPDX-License-Identifier: Apache-2.0
// The readiness of a volume group on a shared disk, and of DLM.
#pragma once

#include <string>

#include "daemon/execd/readiness/examination.hpp"

namespace duet::execd {

/// The first fault of an LVM-activate resource on this node; empty if there is none, or LVM cannot be asked.
[[nodiscard]] std::string volume_group_fault(const ReadinessSubject& subject, const ReadinessMachine& machine);
/// The fault if this node's DLM would not have Duet fence a lost node; otherwise empty.
[[nodiscard]] std::string dlm_fault(const ReadinessSubject& subject, const ReadinessMachine& machine);

}  // namespace duet::execd
