// SPDX-License-Identifier: Apache-2.0
// A command that stops a resource for a while records itself in a meta attribute of that resource. If the command or
// its node dies, the cluster finds the record and takes the stop back.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/model/config/config.hpp"

namespace duet {

inline constexpr const char* temporary_stop_name = "temporary-stop";
/// `resource disable` writes "Stopped", so a disable during the temporary stop changes the value and is preserved.
inline constexpr const char* temporarily_stopped = "stopped";
/// Suffix of the id of the ban that stops one clone instance, so that a ban of the promoted role can exist too.
inline constexpr const char* temporary_ban_suffix = "-restart";

struct StopOwner {
  NodeId node;
  std::string boot;  ///< as in RecordAuthor
  std::uint32_t pid = 0;
  std::string role_before;  ///< the resource's own target-role; empty: it had none

  /// The value of the attribute: NODE:BOOT:PID:ROLE.
  [[nodiscard]] std::string text() const;
  friend bool operator==(const StopOwner&, const StopOwner&) = default;
};

/// The meta attributes set on a primitive, group or clone itself; null if no such object has that id.
[[nodiscard]] const Attributes* own_meta(const ClusterConfig& config, const ObjectId& id);
/// The primitives, groups and clones with a readable record.
[[nodiscard]] std::vector<std::pair<ObjectId, StopOwner>> temporary_stops(const ClusterConfig& config);

}  // namespace duet
