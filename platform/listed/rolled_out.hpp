// SPDX-License-Identifier: Apache-2.0
// This node's record of the files that roll-outs have written, and of the contents that it owes to the other node
// (0061-catching-up.md). It is in /var/lib/duet-execd, for root alone: the list `rolled-out`, and each owed
// content in `owed/SHA256`.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/secret_text.hpp"
#include "core/model/state/fitness.hpp"

namespace duet {

/// A line of the list: NAME DIGEST [LAG CHANGE SIZE BASE...], with "!" before the name if it `is_behind`
struct RolloutEntry {
  std::string name;
  std::string digest = {};  ///< of the last roll-out; empty if only the other node has told of the file
  Lag lag = Lag::none;      ///< the rest is set only if there is one
  std::string change = {};  ///< the files with the same id belong together
  std::size_t size = 0;
  std::vector<std::string> bases = {};  ///< the digests of the versions that the other node may lose
  bool is_behind = false;               ///< the other node's last report says that it owes this node a content

  [[nodiscard]] bool is_owed() const { return lag != Lag::none; }
  friend bool operator==(const RolloutEntry&, const RolloutEntry&) = default;
};
using RolloutEntries = std::vector<RolloutEntry>;  ///< the latest roll-out last

/// Pure. A damaged line is skipped.
[[nodiscard]] RolloutEntries parse_rollout_entries(std::string_view text);
[[nodiscard]] std::string rollout_entries_text(const RolloutEntries& entries);
/// Whether one roll-out can take all of these.
[[nodiscard]] bool fit_one_rollout(const RolloutEntries& entries);

struct WrittenFile {
  std::string name;
  std::string digest;
  SecretText content = {};              ///< only for owe()
  std::vector<std::string> bases = {};  ///< likewise: what the other node is believed to have
};

/// Any thread. Each change is on the disk when its call returns. Errors: storage, not_permitted.
class RolloutRecord {
 public:
  static constexpr std::size_t entries_max = 4000;
  static constexpr std::size_t owed_files_max = 256;
  static constexpr std::size_t owed_size_max = 16UL * 1024 * 1024;

  explicit RolloutRecord(std::string lib_directory) : lib_directory_{std::move(lib_directory)} {}

  /// None if the list cannot be read.
  [[nodiscard]] RolloutEntries entries() const;
  /// Both nodes have these files, so no earlier content of them is owed.
  [[nodiscard]] Result<void> note(const std::vector<WrittenFile>& files) const;
  /// Only this node has them. Error limit: the other node would be owed too much.
  [[nodiscard]] Result<void> owe(const std::string& change, const std::vector<WrittenFile>& files) const;
  /// Error not_found: it is no longer owed.
  [[nodiscard]] Result<SecretText> content(const std::string& change, const std::string& name) const;
  [[nodiscard]] Result<void> set_lag(const std::string& change, const std::string& name, Lag lag) const;
  /// Adds and removes names that are only compared. `behind`, if it is known, has all that the other node owes.
  [[nodiscard]] Result<void> follow(const std::vector<std::string>& learnt, const std::vector<std::string>& gone,
                                    const std::optional<std::vector<std::string>>& behind = {}) const;
  /// For a machine that leaves its cluster: the next peer must get none of the contents.
  [[nodiscard]] Result<void> clear() const;

 private:
  [[nodiscard]] Result<RolloutEntries> read() const;
  [[nodiscard]] Result<void> update(const std::function<Result<void>(RolloutEntries&)>& edit) const;

  std::string lib_directory_;
};

}  // namespace duet
