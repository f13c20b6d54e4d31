// SPDX-License-Identifier: Apache-2.0
// What the kernel shows of whether a service has loaded a file: who opens the file, and who mounts it.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "platform/loop/unique_fd.hpp"

namespace duet::execd {

/// A process that has this one file mounted, and so does not see a file that replaces it: "haproxy (process 7)".
/// Empty if there is none. With `only_replaced`, a mount of the present file does not count.
[[nodiscard]] std::string process_with_mount_of(const std::string& path, bool only_replaced);

/// Notices whether any process opens the files during the life of this object.
class OpenWatch {
 public:
  explicit OpenWatch(const std::vector<std::string>& paths);
  /// Includes the files that cannot be watched.
  [[nodiscard]] std::vector<std::string> unopened();

 private:
  UniqueFd events_;
  std::multimap<int, std::string> waiting_;  ///< by watch descriptor
};

}  // namespace duet::execd
