// SPDX-License-Identifier: Apache-2.0
// The consent to roll-outs that root gives by pairing with a code.
#pragma once

#include <string>

#include "cli/shell/shell.hpp"

namespace duet::cli {

/// For `duet token`: the consent takes effect when a machine pairs by this code.
void consent_with_code(Shell& shell, const std::string& code);
/// For the node on which root has paired by the other one's code.
void consent_after_pairing(Shell& shell);

}  // namespace duet::cli
