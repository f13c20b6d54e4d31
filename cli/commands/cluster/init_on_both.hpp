// SPDX-License-Identifier: Apache-2.0
// Decides whether `init --on-both` may rearrange an existing group. Pure.
#pragma once

#include "cli/shell/shell.hpp"
#include "cli/words/failure.hpp"
#include "core/message/ipc.hpp"

namespace duet::cli {

/// Fails if the group has a member other than `service` and addresses.
[[nodiscard]] Outcome<void> check_only_addresses(const ClusterConfig& config, const Group& group,
                                                 const ObjectId& service);

/// Fails unless `service` can leave its group and start on the other node now, without losing what it depends on.
[[nodiscard]] Outcome<void> check_conversion(const ClusterView& view, const Group& group, const ObjectId& service);

/// A service that binds to the floating address keeps running after the conversion, but could never start again. So
/// this waits until both instances have run for limits::stable_after. `before` is the view ahead of the conversion.
[[nodiscard]] Outcome<void> await_second_instance(Shell& shell, const ObjectId& service, const ClusterView& before,
                                                  Duration limit);

}  // namespace duet::cli
