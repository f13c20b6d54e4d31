// SPDX-License-Identifier: Apache-2.0
// The readiness of DLM.
#pragma once

#include <string>

#include "daemon/execd/readiness/examination.hpp"

namespace duet::execd {

/// Returns why this node's DLM is unsafe or may hang; empty if there is no such fault.
[[nodiscard]] std::string dlm_fault(const ReadinessSubject& subject, const ReadinessMachine& machine);
/// Returns a fault if a dlm_controld runs that Duet did not start. For clusters that have no DLM resource.
[[nodiscard]] std::string outside_dlm_fault(const ReadinessMachine& machine);

}  // namespace duet::execd
