// SPDX-License-Identifier: Apache-2.0
// DiskTail: how far the prepared entry has come on this node's disk (replication.md 5). An entry's name is its hash.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/base/time.hpp"

namespace duet {

class DiskTail {
 public:
  /// Counted, not compared by hash: the same change may be withdrawn and asked for again while it is being written.
  struct Write {
    std::uint64_t number = 0;
    std::string hash;
  };
  /// The disk has refused an entry that may have been acknowledged. That is never given up (S3c).
  struct Retry {
    Instant at;
    std::string error;
  };

  /// It was there when duetd started.
  void found(const std::string& hash);
  /// It is new, nobody can have acknowledged it: the disk may refuse it.
  void proposed(const std::string& hash);
  /// It is refused from now on: whoever restarts before it is off the disk there offers it once more.
  void withdrawn(const std::string& hash);
  /// The shared state was made anew: whatever is prepared in it may have been acknowledged.
  void begin_anew();
  /// A snapshot takes it off the disk. What could not be stored stays refused.
  void abandoned();

  [[nodiscard]] Write begin_write(const std::string& hash);
  void write_done(const Write& write);
  void write_failed(const Write& write, Retry retry);

  [[nodiscard]] bool needs_write(const std::string& hash) const { return settled_ != hash && writing_ != hash; }
  /// Stored, or refused with error(): the other node can be told.
  [[nodiscard]] bool is_settled(const std::string& hash) const { return settled_ == hash; }
  [[nodiscard]] bool is_stored(const std::string& hash) const { return settled_ == hash && error_.empty(); }
  /// The last entry that the disk took, whatever became of it.
  [[nodiscard]] bool was_written(const std::string& hash) const { return written_ == hash; }
  [[nodiscard]] const std::string& error() const { return error_; }
  [[nodiscard]] const std::optional<Retry>& retry() const { return retry_; }

 private:
  void forget_write();

  std::uint64_t write_ = 0;  ///< number of the one that counts
  std::string writing_;
  std::string settled_;
  std::string error_;
  std::string refusable_;
  std::string written_;
  std::optional<Retry> retry_;
};

}  // namespace duet
