// SPDX-License-Identifier: Apache-2.0
// SbdDiskReader: reads the front of one disk of sbd, past the page cache. A child does that: a read of a lost disk
// cannot be interrupted, and a thread in it would keep duet-execd from ending.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "core/sbd/disk.hpp"
#include "platform/loop/loop.hpp"
#include "platform/process/child.hpp"

namespace duet::execd {

class SbdDiskReader {
 public:
  struct Reading {
    Instant began;
    Instant ended;
    Result<sbd::DiskContent> content;  ///< an error's text is worded to follow the disk's path
  };

  /// `done` is called from the loop after each read.
  SbdDiskReader(Loop& loop, std::string path, std::function<void()> done)
      : loop_{loop}, path_{std::move(path)}, done_{std::move(done)} {}
  SbdDiskReader(const SbdDiskReader&) = delete;
  SbdDiskReader& operator=(const SbdDiskReader&) = delete;

  /// Begins a read, unless one is under way or the last one began at `since` or later.
  void refresh(Instant since);
  /// The last read that has ended, if it began at `since` or later; else null.
  [[nodiscard]] const Reading* reading(Instant since = {}) const;
  /// When the read that is under way began.
  [[nodiscard]] std::optional<Instant> busy_since() const { return began_; }

 private:
  Result<void> begin();
  void finish();

  Loop& loop_;
  std::string path_;
  std::function<void()> done_;
  std::optional<Instant> began_;
  std::optional<Reading> last_;
  Child child_;
  UniqueFd output_;
  FdWatch watch_;
};

}  // namespace duet::execd
