// SPDX-License-Identifier: Apache-2.0
// CrashLoop: decides when a new duetd joins the group. systemd restarts duetd for ever, and each return gives it
// another 30 s with the peer. One that always ends before it has done any work would block every recovery, so it stays
// out of the group, and a peer of any version fences its node for that (S4).
#pragma once

#include <cstdint>

#include "core/base/time.hpp"
#include "platform/process/run_record.hpp"

namespace duet {

class CrashLoop {
 public:
  explicit CrashLoop(RunRecord record);

  /// How long a process that starts now waits before it connects.
  [[nodiscard]] Duration wait(Instant now) const;
  /// This process counts as a crash from here on, unless clear() follows.
  void begin_attempt(Instant now);
  /// Call when the peer is in the group. `time_to_fence`: how long the peer takes to fence a node without duetd.
  void met_peer(Instant now, Duration time_to_fence);
  /// Resets the crash count. Call when this process has done its work, or ends on request.
  void clear();
  void stay_out_until(Instant end);

 private:
  void store();

  RunRecord record_;
  std::uint32_t attempts_ = 0;  ///< consecutive attempts since the last reset
  Instant first_attempt_;
  Instant last_attempt_;
  Instant out_until_;
};

}  // namespace duet
