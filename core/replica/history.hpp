// SPDX-License-Identifier: Apache-2.0
// The commits that a client asks for, one page at a time.
#pragma once

#include <span>

#include "core/message/ipc.hpp"
#include "core/message/ledger.hpp"

namespace duet {

/// The newest of the wanted entries, as many as fit into limits::history_page but at least one.
[[nodiscard]] HistoryReply history_page(std::span<const PackedEntry> entries, const GetHistory& wanted);

}  // namespace duet
