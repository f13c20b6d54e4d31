// SPDX-License-Identifier: Apache-2.0
// The status in the XML of Pacemaker's `crm_mon --output-as=xml`, which monitoring systems read. Pure.
#pragma once

#include <string>

#include "core/health/status_model.hpp"

namespace duet::cli {

/// What Pacemaker 2.1.5 has there and we know, under the same names. Of what is not known to run it never says
/// "Started".
[[nodiscard]] std::string status_xml(const ClusterView& view, const StatusModel& model);

}  // namespace duet::cli
