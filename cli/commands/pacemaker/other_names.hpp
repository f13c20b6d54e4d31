// SPDX-License-Identifier: Apache-2.0
// duet under the names of Pacemaker's programs, which the package duet-pcs links to it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/words/failure.hpp"

namespace duet::cli {

/// Translates the arguments of cibadmin, crm_mon, crm_verify or stonith_admin into those of duet. For any other program
/// they are returned unchanged. Error 64: an option has no counterpart.
[[nodiscard]] Outcome<std::vector<std::string>> own_arguments(std::string_view program,
                                                              const std::vector<std::string>& arguments);

}  // namespace duet::cli
