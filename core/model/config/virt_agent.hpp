// SPDX-License-Identifier: Apache-2.0
// The fence agents that speak with duet-virtd or fence_virtd.
#pragma once

#include <string_view>

#include "core/model/config/fence_cover.hpp"

namespace duet {

[[nodiscard]] inline bool is_virt_agent(std::string_view agent) {
  return agent == "fence_xvm" || agent == "fence_virt";
}

/// duet-virtd is reached by multicast or TCP, with the fence key. The other modes of fence_virt cannot reach it.
[[nodiscard]] inline bool may_reach_duet_virtd(const FenceDevice& device) {
  if (device.agent != "fence_virt") return device.agent == "fence_xvm";
  return !device_parameter(device, "ipaddr").empty() && !device.parameters.contains("vsock");
}

}  // namespace duet
