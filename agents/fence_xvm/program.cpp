// SPDX-License-Identifier: Apache-2.0
// See program.hpp.
#include "agents/fence_xvm/program.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <string>
#include <string_view>
#include <vector>

#include "agents/fence_xvm/actions.hpp"
#include "agents/fence_xvm/original_agent.hpp"

namespace duet::xvm {

namespace {

/// Reads until end of file, or until the text exceeds stdin_max, so that the parser can reject oversized input.
std::string read_all(int fd) {
  std::string text;
  std::array<char, 4096> buffer{};
  while (text.size() <= stdin_max) {
    const ssize_t got = ::read(fd, buffer.data(), buffer.size());
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) break;
    text.append(buffer.data(), static_cast<std::size_t>(got));
  }
  return text;
}

/// A caller may have closed 0, 1 or 2; then a socket would get that number, and messages would go to the host.
void fill_standard_descriptors() {
  int fd = ::open("/dev/null", O_RDWR);
  while (fd >= 0 && fd <= STDERR_FILENO) fd = ::dup(fd);
  if (fd >= 0) ::close(fd);
}

}  // namespace

int run_program(Agent agent, int argc, char** argv) {
  fill_standard_descriptors();
  const bool from_stdin = argc <= 1;
  const std::string input = from_stdin ? read_all(STDIN_FILENO) : "";
  AgentCall call = from_stdin ? read_stdin(input, agent)
                              : read_arguments(std::vector<std::string_view>(argv + 1, argv + argc), agent);
  if (call.kind == AgentCall::Kind::other_mode) {
    call.warnings.clear();
    call.errors.insert(call.errors.begin(), exec_original_agent(argv, input));
  }
  return run(call);
}

}  // namespace duet::xvm
