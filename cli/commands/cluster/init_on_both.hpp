// SPDX-License-Identifier: Apache-2.0
// Decides whether `init --on-both` may rearrange an existing group. Pure.
#pragma once

#include "cli/words/failure.hpp"
#include "core/message/ipc.hpp"

namespace duet::cli {

/// Fails if the group has a member other than `service` and addresses.
[[nodiscard]] Outcome<void> check_only_addresses(const ClusterConfig& config, const Group& group,
                                                 const ObjectId& service);

/// Fails unless `service` can leave its group and start on the other node now, without losing what it depends on.
[[nodiscard]] Outcome<void> check_conversion(const ClusterView& view, const Group& group, const ObjectId& service);

}  // namespace duet::cli
