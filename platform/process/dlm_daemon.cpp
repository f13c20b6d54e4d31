// SPDX-License-Identifier: Apache-2.0
// See dlm_daemon.hpp.
#include "platform/process/dlm_daemon.hpp"

#include <netinet/tcp.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "core/agentapi/ocf_call.hpp"
#include "platform/process/read_file.hpp"

namespace duet {

namespace {

struct TcpTableRow {
  unsigned local_port = 0;
  unsigned remote_port = 0;
  unsigned state = 0;
  unsigned retransmissions = 0;
};

/// Parses one socket of the kernel's TCP table, /proc/net/tcp. The ports, state and count are hexadecimal:
/// "SLOT: LOCAL_ADDRESS:PORT REMOTE_ADDRESS:PORT STATE QUEUES TIMER RETRANSMISSIONS ...".
TcpTableRow parse_tcp_table_row(const std::string& line) {
  TcpTableRow row;
  std::istringstream fields{line};
  std::string skipped;
  fields >> std::hex >> skipped;
  std::getline(fields, skipped, ':') >> row.local_port;
  std::getline(fields, skipped, ':') >> row.remote_port >> row.state >> skipped >> skipped >> row.retransmissions;
  return row;
}

}  // namespace

DlmDaemon find_dlm_daemon(const std::string& root) {
  DlmDaemon found;
  std::error_code missing;
  const std::filesystem::directory_iterator first{root + "/sys/kernel/dlm", missing};
  if (first != std::filesystem::directory_iterator{}) found.lockspace = first->path().filename();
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

std::optional<unsigned> stalled_dlm_port(const std::string& root) {
  constexpr unsigned retransmissions_of_a_stall = 4;  // TCP needs at least 3 s for four retransmissions
  const std::string settings = root + "/sys/kernel/config/dlm/cluster/";
  const bool uses_tcp = read_file(settings + "protocol") == "0\n";
  unsigned port = 0;
  if (!uses_tcp || !(std::ifstream{settings + "tcp_port"} >> port)) return std::nullopt;
  bool is_connected = false;
  for (const char* table : {"/proc/net/tcp", "/proc/net/tcp6"}) {
    std::ifstream lines{root + table};
    for (std::string line; std::getline(lines, line);) {
      const TcpTableRow row = parse_tcp_table_row(line);
      if (row.state != TCP_ESTABLISHED || (row.local_port != port && row.remote_port != port)) continue;
      if (row.retransmissions >= retransmissions_of_a_stall) return port;
      is_connected = true;
    }
  }
  return is_connected ? std::nullopt : std::optional{port};
}

}  // namespace duet
