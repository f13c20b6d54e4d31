// SPDX-License-Identifier: Apache-2.0
// The work of duet-notify, and its directory below /run. That has each resource's last state and last failure, so both
// outlast the daemons and end with the boot.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/message/exec.hpp"

namespace duet::execd {

/// The order as arguments of duet-notify, and back.
[[nodiscard]] std::vector<std::string> notify_arguments(const NotifyStates& order);
[[nodiscard]] std::optional<NotifyStates> read_notify_arguments(std::span<const std::string> words);

/// Records each new state and starts its scripts, calls `begun`, and then waits for the scripts however long they take.
void make_notify_calls(const std::string& directory, const std::string& list_path, const NotifyStates& order,
                       const std::function<void()>& begun);
/// Empty if no script of the resource has failed.
[[nodiscard]] std::string notify_failure(const std::string& directory, const ObjectId& resource);

}  // namespace duet::execd
