// SPDX-License-Identifier: Apache-2.0
// Reloads: asks an agent's metadata whether it can take changed parameters without a restart, and by which action.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "daemon/execd/common/last_starts.hpp"
#include "daemon/execd/runs/operations.hpp"
#include "daemon/execd/runs/transient.hpp"

namespace duet::execd {

/// "reload-agent" if each parameter that differs is `reloadable` (OCF 1.1). For an agent without that action: "reload"
/// if it has that one and none of them is `unique` (OCF 1.0). Empty: the resource must be restarted.
[[nodiscard]] std::optional<std::string> reload_action(std::string_view metadata, const Attributes& before,
                                                       const Attributes& after);

class Reloads {
 public:
  using Reply = std::function<void(const ExecReply&)>;
  /// All reference arguments must outlive the object.
  Reloads(Loop& loop, const Settings& settings, Places& places, const LastStarts& starts, Operations& operations,
          Reply reply);

  /// Runs the reload as an operation, or answers `not_supported`.
  void run(const RunAgent& order);
  /// Call when the connection is lost. duetd repeats the reloads that have not become operations yet.
  void end_all();

 private:
  void decide(const RunEnded& metadata);

  const LastStarts& starts_;
  Operations& operations_;
  Reply reply_;
  TransientRuns queries_;
  std::map<std::uint64_t, RunAgent> waiting_;  ///< by run
};

}  // namespace duet::execd
