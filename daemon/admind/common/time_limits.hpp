// SPDX-License-Identifier: Apache-2.0
// The time limits of duet-admind. Those of requests are among their traits.
#pragma once

#include "core/message/request_traits.hpp"

namespace duet::admind {

inline constexpr Duration spared_for{5s};  ///< see LocalNode::spare(); corosync usually notices a loss after 3 s

}  // namespace duet::admind
