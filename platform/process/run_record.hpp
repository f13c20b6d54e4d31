// SPDX-License-Identifier: Apache-2.0
// RunRecord: a small file in /run that one duetd leaves for the next. It holds what was stored last or nothing, never
// older content, also when space or descriptors run out or the process is killed.
#pragma once

#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet {

/// The record with the handover or the farewell, where the unit of duetd puts it.
inline constexpr const char* handover_path = "/run/duetd/handover";

class RunRecord {
 public:
  /// Keeps nothing if `directory` is empty, or has no room for the file. Error storage: the file exists and cannot be
  /// written, so it would become outdated.
  static Result<RunRecord> open(const std::string& directory, const std::string& name);
  /// load() for another program, which must not create the file.
  [[nodiscard]] static Bytes peek(const std::string& path);

  /// Empty if nothing was stored, or not completely.
  [[nodiscard]] Bytes load() const;
  void store(ByteView content);

 private:
  UniqueFd file_;
};

}  // namespace duet
