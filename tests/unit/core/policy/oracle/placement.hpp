// SPDX-License-Identifier: Apache-2.0
// Where each resource should be, and why (cluster-semantics 7). Pure function of the picture.
#pragma once

#include <optional>
#include <vector>

#include "tests/unit/core/policy/oracle/picture.hpp"

namespace duet::oracle {

struct Placed {
  std::optional<std::size_t> node;
  Why why;
  std::vector<NodeVerdict> verdicts;  ///< per node
};

/// One entry for each resource of the picture.
[[nodiscard]] std::vector<Placed> place_all(const Picture& picture);

}  // namespace duet::oracle
