// SPDX-License-Identifier: Apache-2.0
// The meta attribute with which the clients of a floating address notice a takeover at once.
#pragma once

namespace duet {

inline constexpr const char* tickle_name = "tickle-clients";

}  // namespace duet
