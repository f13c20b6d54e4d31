// SPDX-License-Identifier: Apache-2.0
// The section of the status about the daemons of this node.
#pragma once

#include <functional>
#include <string_view>
#include <vector>

#include "status/status_text.hpp"

namespace duet::cli {

using UnitQuery = std::function<bool(std::string_view unit)>;

/// `enabled` says whether a unit starts at boot. `active` says whether it runs, and is used only if duetd cannot know.
[[nodiscard]] inline std::vector<DaemonLine> daemon_lines(const StatusModel& model, const UnitQuery& enabled,
                                                          const UnitQuery& active) {
  return {
      {"corosync", model.corosync_active, enabled("corosync.service")},
      {"duetd", true, enabled("duetd.service") || enabled("duetd.socket")},
      {"duet-execd", model.executor_active, enabled("duet-execd.service") || enabled("duet-execd.socket")},
      {"duet-admind", active("duet-admind.service"), enabled("duet-admind.service") || enabled("duet-admind.socket")}};
}

}  // namespace duet::cli
