// SPDX-License-Identifier: Apache-2.0
// ChildRun: runs one child process on the event loop with a timeout, and keeps the tail of its output.
#pragma once

#include <functional>
#include <string>

#include "core/model/config/config.hpp"
#include "platform/loop/loop.hpp"
#include "platform/process/child.hpp"

namespace duet::alertd {

struct ChildEnd {
  int exit_code = -1;       ///< -1: the program did not exit by itself
  std::string what = {};    ///< "exit status 3", "timed out after 30s"
  std::string output = {};  ///< the last line on standard output or error, not escaped
};

class ChildRun {
 public:
  struct Call {
    std::string program;
    Attributes environment;  ///< the whole environment; nothing is inherited
    std::string input;
    Duration timeout{0};
  };

  /// `ended` is called once, from the loop, and may destroy this object.
  ChildRun(Loop& loop, const Call& call, std::function<void(const ChildEnd&)> ended);
  ChildRun(const ChildRun&) = delete;
  ChildRun& operator=(const ChildRun&) = delete;
  /// Kills a program that still runs, with its process group.
  ~ChildRun();

 private:
  Result<void> start(Loop& loop, const Call& call);
  void read_output();
  void exited();
  void finish();

  std::function<void(const ChildEnd&)> ended_;
  ChildEnd end_;
  Child child_;
  UniqueFd pipe_;
  std::string output_;
  FdWatch exit_watch_;
  FdWatch pipe_watch_;
  Timer finish_;
};

}  // namespace duet::alertd
