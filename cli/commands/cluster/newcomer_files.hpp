// SPDX-License-Identifier: Apache-2.0
// Gives a new node the services' files and the fence devices' keys, before it starts the cluster.
#pragma once

#include <string>

#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Sends what root's consent on that node covers, if root runs this. Warns of each file that the node still lacks.
void supply_newcomer(Shell& shell, const std::string& node);

}  // namespace duet::cli
