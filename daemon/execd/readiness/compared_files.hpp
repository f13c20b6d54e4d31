// SPDX-License-Identifier: Apache-2.0
// The part of the examination that concerns rolled-out files, and the certificates in all compared files.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/model/state/readiness.hpp"
#include "platform/listed/list.hpp"
#include "platform/listed/rolled_out.hpp"

namespace duet::execd {

/// As read_listed(), and adds the certificates that end soon to `expiring`.
[[nodiscard]] Result<std::string> read_compared(const ObjectId& resource, const std::string& path, WallTime now,
                                                std::vector<ExpiringCertificate>& expiring);

struct RolledOutQuestion {
  const std::vector<ReadinessSubject>& subjects;
  const FilePlaces& places;
  const RolloutEntries& entries;
  const std::optional<Readiness>& peer;
  /// False for a resource that is not examined, and for storage that only the other node has mounted.
  std::function<bool(const ReadinessSubject&, const std::string& path)> is_compared;
  WallTime now;
};

/// What follows for RolloutRecord::follow().
struct RecordNews {
  std::vector<std::string> learnt = {};                 ///< from the other node, as after the replacement of this one
  std::vector<std::string> gone = {};                   ///< both nodes lack them
  std::optional<std::vector<std::string>> behind = {};  ///< all that the other node owes; absent: nothing new
};

/// Sets `found.rolled_out`, and adds to `found.expiring`. Returns the doubts.
[[nodiscard]] std::vector<ServiceNote> examine_rolled_out(const RolledOutQuestion& question, Readiness& found,
                                                          RecordNews& news);

}  // namespace duet::execd
