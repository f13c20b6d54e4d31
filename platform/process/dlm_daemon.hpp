// SPDX-License-Identifier: Apache-2.0
// The dlm_controld of this machine, and the lockspaces in its kernel.
#pragma once

#include <optional>
#include <string>

namespace duet {

struct DlmDaemon {
  std::string pid;               ///< empty if the daemon does not run
  bool started_by_duet = false;  ///< the daemon's PATH then leads to Duet's fence program
  std::string lockspace;         ///< one of the kernel's lockspaces, which can outlast the daemon; empty if it has none

  [[nodiscard]] bool runs_outside_duet() const { return !pid.empty() && !started_by_duet; }
};

/// `root` is a prefix for /run, /proc and /sys.
[[nodiscard]] DlmDaemon find_dlm_daemon(const std::string& root);

/// Returns the TCP port of the kernel's lock manager (DLM), or nothing if DLM uses SCTP or is not configured.
[[nodiscard]] std::optional<unsigned> dlm_tcp_port(const std::string& root);

}  // namespace duet
