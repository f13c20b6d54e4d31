// SPDX-License-Identifier: Apache-2.0
// A configuration file for tests of the commands that read or write one.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <cstdlib>
#include <string>

#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"

namespace duet::cli::test {

/// A file that is gone after the test.
class PlanFile {
 public:
  explicit PlanFile(const std::string& text) {
    const int fd = mkstemp(path_.data());
    REQUIRE(fd >= 0);
    close(fd);
    REQUIRE(replace_file(AT_FDCWD, path_, text));
  }
  PlanFile(const PlanFile&) = delete;
  PlanFile& operator=(const PlanFile&) = delete;
  ~PlanFile() { unlink(path_.c_str()); }
  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] std::string text() const { return *read_file(path_); }

 private:
  std::string path_ = "/tmp/duet-plan-XXXXXX";
};

}  // namespace duet::cli::test
