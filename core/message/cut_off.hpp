// SPDX-License-Identifier: Apache-2.0
// Whether the node that has answered knows that its own network is down.
#pragma once

#include <algorithm>

#include "core/message/ipc.hpp"
#include "core/model/reports/finding_codes.hpp"

namespace duet {

/// Null unless it does. The silence of its peer then says nothing about that peer, so no advice may presume it dead.
[[nodiscard]] inline const Finding* cut_off(const ClusterView& view) {
  const auto found = std::ranges::find(view.warnings, Code::node_cut_off, &Finding::code);
  return found == view.warnings.end() ? nullptr : &*found;
}

}  // namespace duet
