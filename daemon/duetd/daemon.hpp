// SPDX-License-Identifier: Apache-2.0
// Daemon: the parts of duetd and what joins them.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "daemon/duetd/driver.hpp"
#include "daemon/duetd/ipc_service.hpp"
#include "daemon/duetd/options.hpp"
#include "platform/loop/loop.hpp"
#include "platform/service/notifier.hpp"
#include "platform/store/store.hpp"

namespace duet {

class Daemon {
 public:
  /// Exit status when an administrator's command, not a signal, made this node leave: systemd does not start it again
  /// (RestartPreventExitStatus in duetd.service).
  static constexpr int left_by_command = 97;

  /// Whether the last duetd of this boot has ended without handling a stop, so that its node is still a member.
  [[nodiscard]] static bool has_unfinished_stop(const DuetdOptions& options);
  /// Everything that can fail at the start. Errors: as the parts'.
  static Result<std::unique_ptr<Daemon>> create(const DuetdOptions& options);
  Daemon(const Daemon&) = delete;
  Daemon& operator=(const Daemon&) = delete;
  /// Until the cluster has been left. Returns the exit status of the process.
  [[nodiscard]] int run();

 private:
  explicit Daemon(std::unique_ptr<Loop> loop) : loop_{std::move(loop)}, notifier_{*loop_} {}
  Result<void> open(const DuetdOptions& options);
  Result<void> admit_clients(const DuetdOptions& options, UniqueFd listener);
  void admit_agents(const DuetdOptions& options);
  Result<void> admit_readers(const DuetdOptions& options);
  Result<void> watch_signals();
  void terminate();
  void leave();
  /// Ends at once, like a crash in good order: the next duetd takes up what runs. An upgrade needs that.
  void make_way();
  void ended(const std::string& reason, int status);

  std::unique_ptr<Loop> loop_;
  Notifier notifier_;
  std::unique_ptr<Driver> driver_;
  std::unique_ptr<IpcService> ipc_;
  std::unique_ptr<IpcService> readers_;  ///< null without a socket for them
  std::vector<SignalWatch> signals_;
  Timer postponed_reload_{*loop_, [this] { make_way(); }};
  Timer postponed_leave_{*loop_, [this] { leave(); }};
  Duration entry_patience_{0};  ///< how much longer a stop waits for this process to enter the group
  RunRecord member_;            ///< the id of this process, until it has handled a stop
  bool finishes_stop_ = false;
  bool reload_is_postponed_ = false;
  bool terminating_ = false;
  int status_ = 0;
};

}  // namespace duet
