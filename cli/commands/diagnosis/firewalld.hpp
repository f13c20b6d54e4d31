// SPDX-License-Identifier: Apache-2.0
// Reads what this machine's firewalld opens at present, and after a reload.
#pragma once

#include <optional>

#include "cli/shell/shell.hpp"
#include "core/doctor/firewall.hpp"

namespace duet::cli {

/// nullopt: firewalld does not run, or does not answer this user.
[[nodiscard]] std::optional<doctor::Firewall> read_firewalld(Shell& shell);

}  // namespace duet::cli
