// SPDX-License-Identifier: Apache-2.0
// Whether this machine has a kernel of its own. In a container a kernel panic is that of the host, and of everybody
// else on it: every sign must say that it is none, and one that cannot be read says that it is.
#pragma once

#include <string>
#include <vector>

#include "core/base/result.hpp"

namespace duet {

struct KernelSigns {
  std::string process_namespace;   ///< that PID 1 lives in: "pid:[4026531836]"
  std::string second_process;      ///< name of PID 2
  std::string init_cgroups;        ///< /proc/1/cgroup
  std::string init_environment;    ///< of PID 1, entries end with NUL
  std::vector<std::string> marks;  ///< files that are there and that managers of containers leave
  std::string detected;            ///< what systemd-detect-virt says of containers
};

/// Takes some milliseconds: a program is run.
[[nodiscard]] KernelSigns read_kernel_signs();

/// Error refused: the first sign that speaks against it.
[[nodiscard]] Result<void> check_own_kernel(const KernelSigns& signs);

/// For reboot(2), which ends no more than the machine's own namespace of processes where that is not the kernel's first
/// one. Error refused: it is the first one, and of a host.
[[nodiscard]] Result<void> check_own_power(const KernelSigns& signs);

/// Crashes the kernel of this machine, as `signs` allow it, by a "c" into `trigger`. Errors: refused, not_permitted,
/// backend. If all goes well it does not return.
[[nodiscard]] Result<void> crash_kernel(const KernelSigns& signs, const std::string& trigger);

}  // namespace duet
