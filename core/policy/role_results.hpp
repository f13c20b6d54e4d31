// SPDX-License-Identifier: Apache-2.0
// What the result of an operation says about the role of a promotable instance (docs/reference/clones.md).
#pragma once

#include <cstdint>

#include "core/policy/failure.hpp"

namespace duet {

/// Whether the operation is a monitor with role=Promoted.
[[nodiscard]] bool expects_promoted(const Primitive& primitive, Action action, Duration interval);

/// The equivalent exit code for a resource without roles. A monitor that finds the wrong role has failed, unless the
/// resource is unmanaged, so that an administrator may change the role.
[[nodiscard]] std::int32_t code_without_role(Action action, bool promoted_expected, bool unmanaged, std::int32_t code);

/// Sets FailureEffect::promotion and ::may_be_promoted. `code` is the agent's own.
void add_role_effect(Action action, bool promoted_expected, std::int32_t code, FailureEffect& effect);

/// Whether the instance is not promoted, and the last of its consecutive failures was in the promoted role. Running
/// well as a replica does not show that the fault is repaired.
[[nodiscard]] bool has_failed_in_role(const Primitive& primitive, const ResourceOnNode& place);

}  // namespace duet
