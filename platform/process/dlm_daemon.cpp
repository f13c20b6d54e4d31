// SPDX-License-Identifier: Apache-2.0
// See dlm_daemon.hpp.
#include "platform/process/dlm_daemon.hpp"

#include <filesystem>
#include <fstream>

#include "core/agentapi/ocf_call.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"

namespace duet {

DlmDaemon find_dlm_daemon(const std::string& root) {
  DlmDaemon found;
  if (const auto lockspaces = names_in(root + "/sys/kernel/dlm"); !lockspaces.empty())
    found.lockspace = lockspaces.front();
  const std::string text = read_file(root + "/run/dlm_controld/dlm_controld.pid").value_or("");
  const std::string pid = text.substr(0, text.find_first_not_of("0123456789"));
  const std::string process = root + "/proc/" + pid;
  const std::string command = pid.empty() ? "" : read_file(process + "/cmdline").value_or("");
  if (!command.substr(0, command.find('\0')).ends_with("dlm_controld")) return found;
  found.pid = pid;
  const std::string environment = '\0' + read_file(process + "/environ").value_or("");
  found.started_by_duet = environment.find(std::string{'\0'} + "PATH=" + default_tool_directory) != std::string::npos;
  return found;
}

std::optional<unsigned> dlm_tcp_port(const std::string& root) {
  const std::string settings = root + "/sys/kernel/config/dlm/cluster/";
  const bool uses_tcp = read_file(settings + "protocol") == "0\n";
  unsigned port = 0;
  if (!uses_tcp || !(std::ifstream{settings + "tcp_port"} >> port)) return std::nullopt;
  return port;
}

}  // namespace duet
