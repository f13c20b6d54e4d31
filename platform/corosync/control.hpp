// SPDX-License-Identifier: Apache-2.0
// What an administrator asks of the running corosync. Every call waits for its answer without a limit: not for a main
// loop's thread.
#pragma once

#include <cstdint>
#include <set>

#include "core/base/result.hpp"

namespace duet::corosync {

[[nodiscard]] bool is_running();

/// The id of this node. Errors: not_running, backend, try_again.
[[nodiscard]] Result<std::uint32_t> local_node();

/// corosync of every node of the cluster reads its file again. Errors: not_running; backend (the file is not valid).
[[nodiscard]] Result<void> reload_configuration();

/// The numbers of the links on which that node answers now. Errors: not_running, backend, try_again.
[[nodiscard]] Result<std::set<unsigned>> connected_links(std::uint32_t node);

/// This node no longer waits for all others, until corosync starts again. Errors: not_running, backend.
[[nodiscard]] Result<void> cancel_wait_for_all();

/// The exception: it returns at once, and does nothing while an earlier call is unanswered. Only the quorum shows
/// whether it has worked.
void cancel_wait_for_all_in_background();

}  // namespace duet::corosync
