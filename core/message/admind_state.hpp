// SPDX-License-Identifier: Apache-2.0
// What duet-admind must still know after a restart: whom it trusts, and how far the changes on both nodes are.
#pragma once

#include <vector>

#include "core/message/node_request.hpp"

namespace duet {

struct AdmindState {
  std::vector<KnownNode> nodes;
  ChangeRecord record;
  ChangeDecision decision;
  std::vector<KeptJob> jobs = {};  ///< oldest first
};

}  // namespace duet
