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
#include "daemon/execd/sbd/sbd_watch.hpp"

namespace duet::execd {

class SbdCalls {
 public:
  /// `watch` must outlive the object. The replies of agents that `launch` starts must be given to pass().
  SbdCalls(Loop& loop, SbdWatch& watch, std::function<void(const RunFenceAgent&)> launch,
           std::function<void(const ExecReply&)> reply);

  /// A request for an agent other than fence_sbd is launched unchanged.
  void run(RunFenceAgent order);
  void pass(const ExecReply& reply);
  /// False if there is no such call, or if its agent runs and so must be cancelled too.
  bool cancel(std::uint64_t run);
  /// Drops all calls without answering them.
  void end_all() { calls_.clear(); }

 private:
  struct Call {
    RunFenceAgent order;
    SbdReport report;  ///< the state of sbd when the call began
    sbd::Delivery delivery;
    Instant began;
    bool launched = false;
    std::optional<RunEnded> success = {};  ///< the agent's success, withheld until the reset is certain
    Instant succeeded = {};
  };
  void poll();
  /// prepare() and confirm() return the call's answer once there is one.
  [[nodiscard]] std::optional<RunEnded> prepare(Call& call);
  [[nodiscard]] std::optional<RunEnded> confirm(Call& call);

  SbdWatch& watch_;
  std::function<void(const RunFenceAgent&)> launch_;
  std::function<void(const ExecReply&)> reply_;
  std::map<std::uint64_t, Call> calls_;  ///< only the calls that send a message (reboot, off)
  Timer next_poll_;
};

}  // namespace duet::execd
