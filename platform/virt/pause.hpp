// SPDX-License-Identifier: Apache-2.0
// Why a domain does not run, from what libvirt says of its state and of its job. Pure.
#pragma once

#include <optional>

#include "platform/virt/migration.hpp"

namespace duet::virt {

/// `state` and `reason` come from virDomainGetState. Returns Pause::unknown only if `job` is empty.
[[nodiscard]] Pause judge_pause(int state, int reason, const std::optional<JobSeen>& job, bool has_saved_image);

}  // namespace duet::virt
