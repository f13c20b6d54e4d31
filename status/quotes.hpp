// SPDX-License-Identifier: Apache-2.0
// Shows the reason of a failure once in an output. Each sentence of the policy quotes it, because a log line or an
// error shows that sentence alone, but `status` and `why` put several of them beside the failed action.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "core/health/status_model.hpp"

namespace duet::cli {

/// Removes the quotes (`: "REASON"`) of those `failures` that the output lists as failed actions. Of any other failure,
/// the first whole quote stays.
[[nodiscard]] std::string without_repeated_quotes(std::string_view output, std::span<const FailedAction> failures);

}  // namespace duet::cli
