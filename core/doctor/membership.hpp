// SPDX-License-Identifier: Apache-2.0
// Why a node is not in corosync's ring: a foreign ring, another configuration, another key or a closed port.
#pragma once

#include "core/doctor/doctor.hpp"

namespace duet::doctor {

/// True if a finding has named a cause whose remedy also replaces corosync.conf. The plain advice to copy that file
/// would then be wrong or incomplete.
[[nodiscard]] bool check_membership(const Facts& facts, Report& report);

}  // namespace duet::doctor
