// SPDX-License-Identifier: Apache-2.0
// What a service said in systemd's journal about its trouble: the reason that an administrator would look for there.
#pragma once

#include <string>

#include "core/base/time.hpp"

namespace duet::units {

/// Its last errors and warnings since then, at most three, in order; empty if there are none or no journal can be read.
/// Blocks as long as the disk does. From any thread.
[[nodiscard]] std::string complaints_of(const std::string& service, WallTime since);

/// Why a unit failed: its line since then that names the error, and systemd's first complaint. Empty without either.
/// Blocks as complaints_of() does, and for up to 0.1 s more while the journal does not show the failure yet.
[[nodiscard]] std::string last_words_of(const std::string& unit, WallTime since);

}  // namespace duet::units
