// SPDX-License-Identifier: Apache-2.0
// PlannedMoves: when the cluster has started or stopped a resource here although that resource had not failed. A
// roll-out's trial that such a step has met says nothing about the file.
#pragma once

#include <map>
#include <optional>
#include <set>

#include "core/base/time.hpp"
#include "core/message/exec.hpp"

namespace duet::execd {

class PlannedMoves {
 public:
  void operation_began(const RunAgent& order);
  void operation_ended(const RunAgent& order, const OpOutcome& outcome, Instant now);
  /// Whether such a start or stop is running, or has ended after `since`.
  [[nodiscard]] bool has_met(const ObjectId& resource, Instant since) const;

 private:
  std::set<ObjectId> failed_;                        ///< until it works again: its stop and its start are a recovery
  std::map<ObjectId, std::optional<Instant>> ends_;  ///< absent: the step is running
};

}  // namespace duet::execd
