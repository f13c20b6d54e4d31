// SPDX-License-Identifier: Apache-2.0
// See original_agent.hpp.
#include "agents/fence_xvm/original_agent.hpp"

#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "core/base/concat.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet::xvm {

namespace {

constexpr const char* original_path = "/usr/sbin/fence_virt";

/// Without the package fence-virt, `original_path` is a link to this program.
bool original_is_installed() {
  struct stat theirs {};
  struct stat ours {};
  return ::stat(original_path, &theirs) == 0 && ::stat("/proc/self/exe", &ours) == 0 &&
         (theirs.st_dev != ours.st_dev || theirs.st_ino != ours.st_ino);
}

/// duetd adds report_hold and turn for Duet's agent. The original's warning about them would hide the reason of a
/// failure.
std::string without_own_keys(std::string_view input) {
  std::string kept;
  while (!input.empty()) {
    const std::string_view line = input.substr(0, std::min(input.find('\n'), input.size() - 1) + 1);
    if (!line.starts_with("report_hold=") && !line.starts_with("turn=")) kept += line;
    input.remove_prefix(line.size());
  }
  return kept;
}

bool make_standard_input(const std::string& text) {
  const UniqueFd file{::memfd_create("options", MFD_CLOEXEC)};
  return file && ::pwrite(file.get(), text.data(), text.size(), 0) == static_cast<ssize_t>(text.size()) &&
         ::dup2(file.get(), STDIN_FILENO) == STDIN_FILENO;
}

}  // namespace

std::string exec_original_agent(char** argv, std::string_view input) {
  if (!original_is_installed()) {
    return "Set ipaddr (-T) to the address of the host, and omit vsock. For a serial line, a VM channel or vsock, "
           "install the package fence-virt.";
  }
  if (make_standard_input(without_own_keys(input))) ::execv(original_path, argv);
  return concat("Cannot run ", original_path, ": ", std::strerror(errno));
}

}  // namespace duet::xvm
