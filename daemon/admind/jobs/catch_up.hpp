// SPDX-License-Identifier: Apache-2.0
// CatchUp: gives the other node the contents that were rolled out while it was away (0061-catching-up.md).
// That node gets the ordinary steps of a roll-out, so its consent, its tests and its trial apply.
#pragma once

#include <map>
#include <string>

#include "daemon/admind/common/nodes.hpp"

namespace duet::admind {

/// One thread at a time.
class CatchUp {
 public:
  /// Call it every second while there is an owed_files_file, with its content. An error is for the log; what is a
  /// matter for an administrator becomes the file's Lag.
  [[nodiscard]] Result<void> run(Nodes& nodes, const std::string& owed, Instant now);

 private:
  std::string last_owed_;
  Instant next_try_;
  Result<void> last_result_;
  std::map<std::string, int> installations_;  ///< those without a verdict, by the id of the change
};

}  // namespace duet::admind
