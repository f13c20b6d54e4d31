// SPDX-License-Identifier: Apache-2.0
// duet under the names of Pacemaker's programs, which the package duet-pcs links to it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/words/failure.hpp"

namespace duet::cli {

/// The arguments of duet that do what these do for cibadmin, crm_mon, crm_verify or stonith_admin; for any other
/// program the same ones. Error 64: an option that has no counterpart.
[[nodiscard]] Outcome<std::vector<std::string>> own_arguments(std::string_view program,
                                                              const std::vector<std::string>& arguments);

}  // namespace duet::cli
