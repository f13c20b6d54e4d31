// SPDX-License-Identifier: Apache-2.0
// The constraints that stay although a file lacks them. Most lines have no id, so an edited one looks like a new one,
// and its old constraint would stay in force beside it.
#pragma once

#include "cli/change/declared/declared.hpp"
#include "cli/grammar/parse.hpp"

namespace duet::cli {

/// Error 107: the file adds a location or colocation for a resource that it defines, and the cluster has another one
/// that the file lacks. Any other constraint that may be the old form of a line gets a note.
[[nodiscard]] Outcome<void> review_left_constraints(Shell& shell, const Invocation& call, const ClusterConfig& now,
                                                    const Declared& file);

}  // namespace duet::cli
