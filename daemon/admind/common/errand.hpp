// SPDX-License-Identifier: Apache-2.0
// Errand: work that is repeated in a thread of its own for as long as duet-execd keeps a file for it in /run/duet.
#pragma once

#include <functional>
#include <string>

#include "platform/loop/loop.hpp"
#include "platform/loop/worker_pool.hpp"

namespace duet::admind {

/// Only the loop's thread may call an Errand. The object must not be destroyed once the loop has run.
class Errand {
 public:
  using Work = std::function<Result<void>(const std::string& content)>;
  /// `what` completes "cannot ..." in the log.
  Errand(Loop& loop, std::string file, const char* what, Work work);

  /// The next run begins now, or as soon as the current one has ended.
  void hasten();

 private:
  void begin();
  void end(const Result<void>& done, Duration processor_time);

  Loop& loop_;
  std::string file_;
  const char* what_;
  Work work_;
  bool is_hastened_ = false;
  std::string logged_;
  Timer next_;  ///< not armed during a run
  WorkerPool worker_{1, 1};
};

}  // namespace duet::admind
