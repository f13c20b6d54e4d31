// SPDX-License-Identifier: Apache-2.0
// The keywords of keepalived 1.2 to 2.4 whose fate does not depend on their value, and those that are unknown.
#pragma once

#include <cstdint>

#include "core/keepalived/statements.hpp"

namespace duet::keepalived {

enum class Section : std::uint8_t { top, global, instance, sync_group, script, process };

/// Adds the finding for a statement that the reader of that section has no use for.
void note_other(Findings& findings, Section section, const Statement& statement);

/// Whether a statement has a block if and only if its keyword needs one. If not, it is noted as lost, because
/// keepalived would take the following lines for something else.
[[nodiscard]] bool check_block(Findings& findings, const Statement& statement);

}  // namespace duet::keepalived
