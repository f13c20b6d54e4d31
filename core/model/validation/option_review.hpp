// SPDX-License-Identifier: Apache-2.0
// Options that validate() lets a stored configuration keep, but that would not do what they say.
#pragma once

#include <vector>

#include "core/model/options/options.hpp"

namespace duet {

/// For changes at the command line only: a stored or replicated configuration stays valid whatever this finds. An
/// error is a value that cannot be read, so that the default would apply; a warning is an option without effect.
[[nodiscard]] std::vector<Finding> review_options(const ClusterConfig& config);

}  // namespace duet
