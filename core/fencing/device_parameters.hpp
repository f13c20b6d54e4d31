// SPDX-License-Identifier: Apache-2.0
// The spellings of a fence device's parameters that Pacemaker accepts, and the one in which Duet stores them.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "core/model/config/config.hpp"
#include "core/model/config/fence_cover.hpp"

namespace duet {

/// Reads pcmk_host_map or a per-node pcmk_delay_base. Semicolons or blanks separate the entries, and ':' or '=' follows
/// the node. A blank belongs to the value if a backslash precedes it or no entry follows it. Empty if malformed.
[[nodiscard]] std::optional<std::vector<HostMapEntry>> parse_node_map(std::string_view text);

/// Rewrites such maps as "NODE:VALUE;NODE:VALUE", and Duet's keywords in lower case. Values that are well-formed
/// without that, and malformed ones, are left unchanged.
void normalize_device_parameters(Attributes& parameters);

}  // namespace duet
