// SPDX-License-Identifier: Apache-2.0
// What `resource create` shares with the commands that clone an existing resource.
#pragma once

#include <vector>

#include "cli/words/arguments.hpp"
#include "cli/words/objection.hpp"
#include "core/agentapi/metadata.hpp"

namespace duet::cli {

/// The clone that the words ask for around `child`. Options of clones are moved out of `meta`, where guides put them.
[[nodiscard]] Outcome<Clone> clone_from(const CloneWords& words, const ObjectId& child, Attributes& meta);

/// The operations that the agent advises for such a clone and that the primitive lacks.
[[nodiscard]] std::vector<Operation> clone_operations(const Primitive& primitive, const AgentMetadata& metadata,
                                                      const Clone& clone, bool monitors_only);

/// Objects to a promotable clone of an OCF agent that cannot promote.
[[nodiscard]] Objections check_promotable(const Primitive& primitive, const AgentMetadata& metadata,
                                          const Clone& clone);

}  // namespace duet::cli
