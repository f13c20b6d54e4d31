// SPDX-License-Identifier: Apache-2.0
// Translates the arguments when duet is invoked as one of Pacemaker's programs, through the links of duet-pcs.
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
