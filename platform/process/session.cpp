// SPDX-License-Identifier: Apache-2.0
// See session.hpp.
#include "platform/process/session.hpp"

#include <cstring>
#include <memory>
#include <string>

#include "core/base/text.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"

namespace duet {

namespace {

/// A number of /proc/PID/stat by its place in proc(5), from 3 on; 0 if it cannot be read.
pid_t stat_field(pid_t pid, int wanted) {
  const auto text = read_file("/proc/" + std::to_string(pid) + "/stat", 4096);
  if (!text) return 0;
  auto at = text->rfind(')');
  for (int field = 2; at != std::string::npos && field < wanted; ++field) at = text->find(' ', at + 1);
  return at == std::string::npos ? 0 : leading_number<pid_t>(text->substr(at + 1)).value_or(0);
}

constexpr int parent_field = 4;
constexpr int session_field = 6;

}  // namespace

std::vector<pid_t> processes_of_session(pid_t session) {
  std::vector<pid_t> found;
  if (session <= 1) return found;
  for (const auto& entry : Listing{"/proc"}) {
    const auto pid = parse_number<pid_t>(entry.path().filename().native());
    if (pid && stat_field(*pid, session_field) == session) found.push_back(*pid);
  }
  return found;
}

pid_t parent_of(pid_t pid) {
  return stat_field(pid, parent_field);
}

}  // namespace duet
