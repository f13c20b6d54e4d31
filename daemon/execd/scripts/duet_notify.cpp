// SPDX-License-Identifier: Apache-2.0
// duet-notify: starts notify scripts and records their failures. It is a process of its own, so that neither depends on
// duet-execd staying alive. It closes its standard output once the scripts have been started.
#include <sysexits.h>
#include <unistd.h>

#include <csignal>

#include "daemon/execd/scripts/notify_calls.hpp"
#include "platform/listed/script.hpp"
#include "platform/process/write_file.hpp"

int main(int argc, char** argv) {
  const std::vector<std::string> words{argv + 1, argv + argc};
  const auto order = words.size() < 2 ? std::nullopt : duet::execd::read_notify_arguments(std::span{words}.subspan(2));
  if (!order) {
    static_cast<void>(duet::write_fully(STDERR_FILENO, "duet-notify is run by duet-execd\n"));
    return EX_USAGE;
  }
  static_cast<void>(std::signal(SIGPIPE, SIG_IGN));  // the journal may be gone
  duet::drop_daemon_habits();
  duet::execd::make_notify_calls(words[0], words[1], *order, [] { close(STDOUT_FILENO); });
  return 0;
}
