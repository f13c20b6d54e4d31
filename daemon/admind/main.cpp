// SPDX-License-Identifier: Apache-2.0
// duet-admind: pairs machines, sets clusters up, starts and stops them. See docs/internals/ARCHITECTURE.md.
#include <malloc.h>
#include <sys/prctl.h>
#include <sys/stat.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>

#include "daemon/admind/daemon.hpp"
#include "daemon/admind/version.hpp"
#include "platform/log/log.hpp"

int main(int argc, char** argv) {
  using namespace duet;
  umask(0077);
  mallopt(M_ARENA_MAX, 1);  // few threads that allocate little
  const auto options = admind::parse_options(argc, argv);
  if (!options) {
    std::fprintf(stderr, "duet-admind: %s: %s (%s)\n", options.error().what.c_str(), options.error().why.c_str(),
                 options.error().fix.c_str());
    return 64;
  }
  if (options->show == admind::Options::Show::help) return std::puts(admind::help_text()) < 0 ? 1 : 0;
  if (options->show == admind::Options::Show::version) return std::printf("duet-admind %s\n", version_text) < 0;
  // Keys and passwords are in memory: no core dump, no debugger of the same user.
  prctl(PR_SET_DUMPABLE, 0, 0, 0, 0);
  std::signal(SIGPIPE, SIG_IGN);  // NOLINT: a lost peer is an error of its call
  log::open({.program = "duet-admind",
             .foreground = options->foreground,
             .least = options->debug ? log::Level::debug : log::Level::info,
             .blackbox_directory = options->state_directory});
  auto daemon = admind::Daemon::create(*options);
  if (!daemon) {
    const Error& error = daemon.error();
    log::write(log::Level::error, error.what + ": " + error.why + (error.fix.empty() ? "" : " (" + error.fix + ")"));
    log::close();
    return 1;
  }
  (*daemon)->run();
  log::close();
  std::_Exit(0);  // threads may still hang in a call: nothing may be taken away from under them
}
