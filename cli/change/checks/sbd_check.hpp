// SPDX-License-Identifier: Apache-2.0
// Whether sbd, as it runs on the nodes, fits the fence devices of a changed configuration.
#pragma once

#include "cli/change/guard/guard.hpp"

namespace duet::cli {

/// Objects to a change after which a node would start nothing because of sbd.
[[nodiscard]] Objections check_sbd_change(Shell& shell, const Invocation& call, const ClusterView& view,
                                          const ClusterConfig& after);

}  // namespace duet::cli
