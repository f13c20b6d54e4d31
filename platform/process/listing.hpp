// SPDX-License-Identifier: Apache-2.0
// The entries of a directory. A range-for over std::filesystem's own iterator throws if reading fails half-way, as it
// does in /proc when a process ends.
#pragma once

#include <filesystem>
#include <iterator>
#include <string>
#include <system_error>
#include <vector>

namespace duet {

/// For one range-for, in no order. It ends early if the directory cannot be read.
class Listing {
 public:
  explicit Listing(const std::filesystem::path& directory) : entry_{directory, error_} {}

  struct Position {
    Listing* of;
    const std::filesystem::directory_entry& operator*() const { return *of->entry_; }
    void operator++() const { of->entry_.increment(of->error_); }
    bool operator==(std::default_sentinel_t end) const { return of->error_ || of->entry_ == end; }
  };
  [[nodiscard]] Position begin() { return {this}; }
  [[nodiscard]] static std::default_sentinel_t end() { return {}; }

  /// Why it has ended early, if it has.
  [[nodiscard]] const std::error_code& error() const { return error_; }

 private:
  std::error_code error_;
  std::filesystem::directory_iterator entry_;
};

/// Sorted. None if the directory cannot be read.
[[nodiscard]] std::vector<std::string> names_in(const std::filesystem::path& directory);
[[nodiscard]] std::vector<std::filesystem::path> paths_in(const std::filesystem::path& directory);

}  // namespace duet
