// SPDX-License-Identifier: Apache-2.0
// Places the members of one unit: those that the policy cannot move stay, and the others go to one node together.
#pragma once

#include "core/policy/board.hpp"

namespace duet::policy {

/// The units with which `unit` is colocated must already be placed.
void place_unit(Board& board, const Unit& unit);

}  // namespace duet::policy
