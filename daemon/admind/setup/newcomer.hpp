// SPDX-License-Identifier: Apache-2.0
// Admits a new machine to the cluster. Any command that distributes corosync's files makes such a machine a member.
#pragma once

#include "daemon/admind/commands.hpp"

namespace duet::admind {

/// If one of `names` is a new machine, refuses while duetd knows of a predecessor that may still run. Otherwise adds
/// the nodes' names and keys to `change`, because the new machine may know only host names.
[[nodiscard]] Result<void> admit_newcomer(const Tools& tools, const std::vector<std::string>& names,
                                          StageChange& change);

}  // namespace duet::admind
