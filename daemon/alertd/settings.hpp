// SPDX-License-Identifier: Apache-2.0
// The paths and timing settings of duet-alertd. Tests override them.
#pragma once

#include <sys/types.h>

#include <cstdlib>
#include <functional>
#include <string>
#include <vector>

#include "core/base/text.hpp"
#include "core/message/alert.hpp"
#include "daemon/alertd/saved_state.hpp"
#include "platform/follow/cluster_follower.hpp"

namespace duet::alertd {

/// The proxy variables of this process, under their names in lower case: libcurl ignores HTTP_PROXY in capitals.
[[nodiscard]] inline Attributes proxy_settings() {
  Attributes found;
  for (const char* capitals : {"HTTPS_PROXY", "HTTP_PROXY", "ALL_PROXY", "NO_PROXY"}) {
    const std::string name = ascii_lower(capitals);
    for (const char* spelling : {capitals, name.c_str()}) {
      if (const char* value = std::getenv(spelling)) found[name] = value;
    }
  }
  return found;
}

struct Settings {
  FollowOptions follow = {};
  std::string state_directory = "/var/lib/duet-alertd";
  /// If this file is missing, the cluster has been destroyed and its alerts are discarded.
  std::string corosync_conf = "/etc/corosync/corosync.conf";
  std::string runner_socket = alert_runner_socket_path;
  std::string webhook_program = "/usr/libexec/duet/duet-webhook";
  Attributes webhook_environment = {};  ///< the proxy settings
  std::vector<uid_t> trusted = {0};     ///< users that may own the runner's socket and connect to duet-alertd
  gid_t admin_group = static_cast<gid_t>(-1);
  /// Blocks, for a few seconds at most.
  std::function<Result<AlertSetup>()> fetch_setup = {};
  Duration tick = 1s;
  /// The delay between a change and the write of the state. A crash in between only repeats notifications.
  Duration save_delay = 2s;
  Duration idle_exit = 5s;
};

}  // namespace duet::alertd
