// SPDX-License-Identifier: Apache-2.0
// The names of the options that many parts read or set.
#pragma once

namespace duet {

inline constexpr const char* standby_name = "standby";          ///< an attribute of a node
inline constexpr const char* target_role_name = "target-role";  ///< a meta attribute

}  // namespace duet
