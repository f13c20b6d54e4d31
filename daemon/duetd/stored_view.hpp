// SPDX-License-Identifier: Apache-2.0
// What duetd answers from its store while it still waits for corosync or duet-execd. Pure.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "core/message/ipc.hpp"
#include "core/message/ledger.hpp"

namespace duet {

/// The newest `count` commits, newest last. Empty if the store is corrupt or its branch was discarded.
[[nodiscard]] HistoryReply stored_history(const StoreImage& image, const GetHistory& wanted);

/// The stored configuration with its emergency changes; the state of every node and resource is unknown. If
/// stored_history() is empty, the configuration has no nodes, which tells a client that there is none.
[[nodiscard]] ClusterView stored_view(const StoreImage& image, std::string_view host_name);

}  // namespace duet
