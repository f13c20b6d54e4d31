// SPDX-License-Identifier: Apache-2.0
// May this resource be on that node, with which score: everything that does not depend on where others are placed.
#pragma once

#include "core/policy/assessment.hpp"

namespace duet::policy {

/// `stays_in_crash_loop`: the resource can run nowhere else, so a crash loop does not ban it.
/// `unscored`: the resource is a promoted role, and is judged without its agent's score.
[[nodiscard]] NodeVerdict own_verdict(const Assessment& facts, std::size_t i, std::size_t node,
                                      bool stays_in_crash_loop = false, bool unscored = false);

/// By its failures or its location constraints, whatever the state of the node.
[[nodiscard]] bool is_banned_from(const Picture& picture, const Resource& resource, std::size_t node);

/// Adds an obstacle: not allowed any more, score -INFINITY.
void forbid(NodeVerdict& verdict, Why why, std::string fix = {});

/// It keeps failing right after its start there, and is to try the other node.
[[nodiscard]] bool should_leave_crash_loop(const Assessment& facts, std::size_t i, std::size_t node);

}  // namespace duet::policy
