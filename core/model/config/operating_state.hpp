// SPDX-License-Identifier: Apache-2.0
// The operating state is the part of the configuration that an administrator sets for a while: standby, maintenance,
// disable, unmanage, stop-all-resources, bans and moves. A file that describes the cluster does not end it by silence.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/model/config/config.hpp"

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

/// The operating state of `now` that the objects of `config` would have if `config` said nothing about it.
[[nodiscard]] std::vector<KeptState> state_carried_to(const ClusterConfig& now, const ClusterConfig& config);
[[nodiscard]] inline std::vector<KeptState> operating_state_of(const ClusterConfig& config) {
  return state_carried_to(config, config);
}

/// A leftover is a value that means normal operation and overrides nothing, such as maintenance-mode=false. In a file,
/// it would end a later state.
[[nodiscard]] ClusterConfig without_leftovers(ClusterConfig config);

/// Copies the leftovers of `now` into `asked`, so that an export without them is no change. None of them overrides a
/// state that the file, `written`, sets itself.
void keep_leftovers(const ClusterConfig& now, const ClusterConfig& written, ClusterConfig& asked);

}  // namespace duet
