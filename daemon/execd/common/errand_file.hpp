// SPDX-License-Identifier: Apache-2.0
// ErrandFile: a file in /run through which duet-execd tells duet-admind of an unfinished or owed roll-out, or of the
// addresses whose client connections to report. Only root and the user of duet-admind can read the file.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <string>

#include "daemon/execd/common/settings.hpp"
#include "platform/ipc/client.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

class ErrandFile {
 public:
  ErrandFile(const Settings& settings, const char* name)
      : path_{settings.run_directory + '/' + name}, reader_{ipc::user_id(settings.client_user)} {}

  [[nodiscard]] bool has(const std::string& content) const { return read_file(path_).value_or("") == content; }

  /// An empty content removes the file.
  [[nodiscard]] Result<void> write(const std::string& content) const {
    if (content.empty()) {
      unlink(path_.c_str());
      return {};
    }
    auto written = replace_file(AT_FDCWD, path_, content, 0400);
    if (!written || !reader_ || lchown(path_.c_str(), *reader_, static_cast<gid_t>(-1)) == 0) return written;
    return fail(Errc::storage, "cannot set the owner of " + path_);
  }

 private:
  std::string path_;
  Result<uid_t> reader_;
};

}  // namespace duet::execd
