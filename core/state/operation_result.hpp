// SPDX-License-Identifier: Apache-2.0
// What the result of an operation changes in the shared state. Both nodes apply it at the same place of the stream.
#pragma once

#include <optional>

#include "core/message/stream.hpp"
#include "core/policy/failure.hpp"

namespace duet {

/// The effects of a result that the caller must handle.
struct ResultEffects {
  FailureEffect meaning;
  bool restarts = false;            ///< the failure leads to a restart on that node, which may be delayed
  std::optional<bool> stop_failed;  ///< the new value of that node's durable mark (S2); empty: unchanged
};

/// Empty if the result says nothing: it is outdated, or its operation was voided. `config` is the committed one.
[[nodiscard]] std::optional<ResultEffects> apply_result(ClusterState& state, const ClusterConfig& config, NodeId node,
                                                        const OpResult& result);

}  // namespace duet
