// SPDX-License-Identifier: Apache-2.0
// SbdCalls: runs fence_sbd on those disks of the daemon that answer, and passes the success of a message on only when
// it has seen that message on the disks and its target has had the time to reset (core/sbd/delivery.hpp).
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/message/exec.hpp"
#include "core/sbd/delivery.hpp"
#include "daemon/execd/sbd_watch.hpp"

namespace duet::execd {

class SbdCalls {
 public:
  /// `watch` must outlive the object. What the agent that `launch` starts replies must be given to pass().
  SbdCalls(Loop& loop, SbdWatch& watch, std::function<void(const RunFenceAgent&)> launch,
           std::function<void(const ExecReply&)> reply);

  /// Any other agent is launched as it is.
  void run(RunFenceAgent order);
  void pass(const ExecReply& reply);
  /// False if there is no such call, or if its agent runs and so must be cancelled too.
  bool cancel(std::uint64_t run);
  /// Nothing is answered.
  void end_all() { calls_.clear(); }

 private:
  struct Call {
    RunFenceAgent order;
    SbdReport report;  ///< when the call began
    sbd::Delivery delivery;
    Instant began;
    bool launched = false;
    std::optional<RunEnded> success = {};  ///< of the agent; held back
    Instant succeeded = {};
  };
  void poll();
  /// These return the answer once there is one.
  [[nodiscard]] std::optional<RunEnded> prepare(Call& call);
  [[nodiscard]] std::optional<RunEnded> confirm(Call& call);

  SbdWatch& watch_;
  std::function<void(const RunFenceAgent&)> launch_;
  std::function<void(const ExecReply&)> reply_;
  std::map<std::uint64_t, Call> calls_;  ///< that send a message
  Timer next_poll_;
};

}  // namespace duet::execd
