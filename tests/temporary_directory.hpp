// SPDX-License-Identifier: Apache-2.0
// A directory for the files of one test.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <string>

#include "tests/catch.hpp"

namespace duet::test {

/// Has mode 0700 and is removed on destruction. In memory by default: files outlive a killed process, syncs are free.
class TemporaryDirectory {
 public:
  explicit TemporaryDirectory(const std::string& parent = "/dev/shm") {
    path_ = parent + "/duet-store-XXXXXX";
    REQUIRE(mkdtemp(path_.data()) != nullptr);
  }
  ~TemporaryDirectory() { std::filesystem::remove_all(path_); }
  TemporaryDirectory(const TemporaryDirectory&) = delete;
  TemporaryDirectory& operator=(const TemporaryDirectory&) = delete;
  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] std::string file(const std::string& name) const { return path_ + "/" + name; }

 private:
  std::string path_;
};

}  // namespace duet::test
