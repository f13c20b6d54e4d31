// SPDX-License-Identifier: Apache-2.0
// RunTrace: which agents really began and how they ended, for the checkers (invariants.md section 2). Told by what
// duet-execd is asked and answers. It does not know the number of its node: its boot names it.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/message/exec.hpp"
#include "platform/service/trace_file.hpp"

namespace duet::execd {

class RunTrace {
 public:
  RunTrace(TraceFile file, BootId boot) : file_{std::move(file)}, boot_{std::move(boot)} {}

  /// What an earlier process of duet-execd has left; it has traced what began.
  void adopt(const std::vector<KeptRun>& runs);
  /// Before it is carried out.
  void ordered(const ExecRequest& request);
  /// Whether duetd is there to hear it or not.
  void answered(const ExecReply& reply);

 private:
  struct Run {
    KeptRun about;
    bool begun = false;
  };
  void begun(std::uint64_t number);
  void ended(const RunEnded& end);
  void write(TraceEvent event) const;

  TraceFile file_;
  BootId boot_;
  std::map<std::uint64_t, Run> runs_;             ///< of resource agents and units
  std::map<std::uint64_t, std::string> fencing_;  ///< action
};

}  // namespace duet::execd
