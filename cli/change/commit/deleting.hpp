// SPDX-License-Identifier: Apache-2.0
// Deleting resources, groups and fence devices.
#pragma once

#include "cli/change/change.hpp"
#include "cli/words/lookup.hpp"

namespace duet::cli {

/// Stops resources first and waits (as pcs), unless --no-stop; then removes all that was named in one commit.
[[nodiscard]] Outcome<Exit> delete_objects(Shell& shell, const Invocation& call, Wanted wanted);

}  // namespace duet::cli
