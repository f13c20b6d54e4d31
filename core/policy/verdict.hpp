// SPDX-License-Identifier: Apache-2.0
// May this resource be on that node, with which score: everything that does not depend on where others are placed.
#pragma once

#include "core/policy/assessment.hpp"

namespace duet::policy {

/// Bans that hold only while the resource can run elsewhere. Each value lifts those before it, too.
enum class LastResort : std::uint8_t {
  none,
  fenced_node,  ///< its reboot has probably removed the cause
  crash_loop,
};

/// `unscored`: the resource is a promoted role, and is judged without its agent's score.
[[nodiscard]] NodeVerdict own_verdict(const Assessment& facts, std::size_t i, std::size_t node,
                                      LastResort accepted = LastResort::none, bool unscored = false);

/// By its failures or its location constraints, whatever the state of the node.
[[nodiscard]] bool is_banned_from(const Picture& picture, const Resource& resource, std::size_t node);

/// By its location constraints or the node's health alone.
[[nodiscard]] bool is_excluded_from(const Picture& picture, const Resource& resource, std::size_t node);

/// Adds an obstacle: not allowed any more, score -INFINITY.
void forbid(NodeVerdict& verdict, Why why, std::string fix = {});

/// The next step after `accepted` that lifts a ban of the resource; absent if there is none.
[[nodiscard]] std::optional<LastResort> next_resort(const Assessment& facts, std::size_t i, LastResort accepted);

}  // namespace duet::policy
