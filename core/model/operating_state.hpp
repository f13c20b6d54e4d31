// SPDX-License-Identifier: Apache-2.0
// The operating state is the part of the configuration that an administrator sets for a while: standby, maintenance,
// disable, unmanage, stop-all-resources, bans and moves. A file that describes the cluster does not end it by silence.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/model/config.hpp"

namespace duet {

/// Whether `resource ban` or `move-with-constraint` has made the location constraint or rule with this id.
[[nodiscard]] inline bool is_ban_or_move(std::string_view id) {
  return id.starts_with("cli-ban-") || id.starts_with("cli-prefer-");
}

struct KeptState {
  std::string what;  ///< "standby=on of node server1"
  std::string end;   ///< the command that ends it
};

/// A value that means normal operation, such as standby=off, is no operating state, and stays.
[[nodiscard]] ClusterConfig without_operating_state(ClusterConfig config);

/// Copies into `asked` the operating state of `now` for which `asked` has no value of its own. A resource that `asked`
/// takes out of a group or clone takes the state of that group or clone along.
[[nodiscard]] std::vector<KeptState> keep_operating_state(const ClusterConfig& now, ClusterConfig& asked);

}  // namespace duet
