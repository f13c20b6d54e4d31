// SPDX-License-Identifier: Apache-2.0
// Stage 3 of a decision: which resources must start, and which copies must stop because they are in the wrong place,
// have failed, are active twice, or depend on something that goes down.
#pragma once

#include <optional>
#include <vector>

#include "core/policy/placement.hpp"

namespace duet::policy {

/// What is to be done with one resource.
struct Need {
  std::vector<std::optional<Why>> stop;  ///< per node: the copy there must be stopped, and why
  /// The resource stays where it is, and any other copy is a surplus instance of a clone or only suspected. The stop
  /// of that copy concerns only the dependants on its own node.
  bool keeps_serving = false;
  bool all_at_once = false;        ///< active twice: all copies are stopped together
  bool starts = false;             ///< will be started at its place
  bool comes = false;              ///< `starts`, and nothing but other steps of this plan is in the way
  bool comes_once_probed = false;  ///< likewise, if probes count as such steps
  bool founded = false;            ///< runs well at its place, and so does all that it comes after
  bool below_goes_down = false;    ///< it is down, and something that it comes after goes down
  Why start_why;
  std::vector<Why> start_waits;  ///< obstacles to the start, orders apart
  /// Goes down, or comes up and was down: what runs after it must be down before.
  [[nodiscard]] bool goes_down() const;
};

[[nodiscard]] std::vector<Need> find_needs(const Assessment& facts, const Placement& placed);

}  // namespace duet::policy
