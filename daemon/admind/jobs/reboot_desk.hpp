// SPDX-License-Identifier: Apache-2.0
// RebootDesk: this node's current or last job of `duet node reboot`. Its steps exist only in memory, so that no restart
// of a daemon or a machine can bring an old job back. The JobBoard keeps its outcome.
#pragma once

#include <functional>
#include <mutex>

#include "daemon/admind/jobs/job_board.hpp"

namespace duet::admind {

/// Any thread may call a RebootDesk. The object must outlive the thread of its job.
class RebootDesk {
 public:
  /// Runs the work in another thread, which may ask the nodes. False if there is no thread.
  using Background = std::function<bool(std::function<void(Nodes&)>)>;
  using Log = std::function<void(const std::string&)>;
  RebootDesk(JobBoard& board, std::string duetd_socket, Background background, Log log)
      : board_{board},
        duetd_socket_{std::move(duetd_socket)},
        background_{std::move(background)},
        log_{std::move(log)} {}

  [[nodiscard]] Result<RebootJob> control(Nodes& nodes, const ControlReboot& request);
  /// Error: busy while this node runs a job. Both nodes must not leave at once, even if a record has expired.
  [[nodiscard]] Result<void> check_idle() const;

 private:
  [[nodiscard]] Result<void> begin(Nodes& nodes, RebootJob job);
  void end(Nodes& nodes, const RebootJob& job, const Result<void>& done);
  [[nodiscard]] Result<void> run(Nodes& nodes, const RebootJob& job, bool only_check);
  RebootJob update(const std::function<void(RebootJob&)>& edit);

  JobBoard& board_;
  std::string duetd_socket_;
  Background background_;
  Log log_;
  mutable std::mutex mutex_;
  RebootJob job_;
  Instant changed_;
  bool is_cancelled_ = false;
};

}  // namespace duet::admind
