// SPDX-License-Identifier: Apache-2.0
// The findings of doctor that come from the nodes' readiness and from the health, so that all three agree.
#pragma once

#include "core/doctor/doctor.hpp"

namespace duet::cli {

/// Requires facts.view. Call after the other checks, so that their findings are not repeated.
void check_health(const doctor::Facts& facts, doctor::Report& report);

}  // namespace duet::cli
