// SPDX-License-Identifier: Apache-2.0
// What the configuration says about retries of a resource's failed starts (core/policy/start_retry.hpp).
#pragma once

#include <string_view>

#include "core/model/config/config.hpp"

namespace duet {

/// Why the resource is not retried even with retry-failed-starts=true; empty if it is.
[[nodiscard]] std::string_view why_never_retried(const ClusterConfig& config, const Primitive& primitive);
[[nodiscard]] bool wants_retries(const ClusterConfig& config, const Primitive& primitive);

}  // namespace duet
