// SPDX-License-Identifier: Apache-2.0
// See program.hpp.
#include "daemon/alertd/program.hpp"

#include <sys/prctl.h>
#include <sysexits.h>

#include <csignal>
#include <cstdio>
#include <ctime>

#include "core/base/format.hpp"
#include "platform/ipc/client.hpp"
#include "platform/ipc/listen.hpp"
#include "platform/log/log.hpp"
#include "platform/service/notifier.hpp"

namespace duet::alertd {

namespace {

Result<void> run_body(const ProgramBody& body) {
  auto made = DUET_TRY(Loop::create());
  Loop& loop = *made;
  const auto terminate = DUET_TRY(loop.watch_signal(SIGTERM, [&loop] { loop.stop(); }));
  auto listener = DUET_TRY(ipc::listen_from_systemd());
  Notifier notifier{loop};
  return body(loop, std::move(listener), [&] {
    notifier.ready();
    loop.run();
  });
}

}  // namespace

int run_program(int argc, char** argv, const char* name, const char* purpose, const ProgramBody& body) {
  if (argc > 1) {
    const std::string_view option = argc == 2 ? argv[1] : "";
    if (option == "--version") {
      static_cast<void>(std::fputs(formatted("{} {}\n", name, DUET_VERSION).c_str(), stdout));
      return 0;
    }
    const bool help = option == "--help" || option == "-h";
    static_cast<void>(std::fputs(
        formatted("{0}: {1}. Started by systemd ({0}.socket).\nIts only options are --help and --version; see "
                  "duet-alertd(8).\n",
                  name, purpose)
            .c_str(),
        help ? stdout : stderr));
    return help ? 0 : EX_USAGE;
  }
  prctl(PR_SET_DUMPABLE, 0, 0, 0, 0);  // secrets are in memory
  static_cast<void>(std::signal(SIGPIPE, SIG_IGN));
  tzset();
  log::Options options;
  options.program = name;
  log::open(options);
  const auto done = run_body(body);
  if (!done) log::write(log::Level::error, done.error().what + ": " + done.error().why);
  log::close();
  return done ? 0 : 1;
}

std::vector<uid_t> root_and(const std::vector<std::string>& users) {
  std::vector<uid_t> ids{0};
  for (const std::string& user : users) {
    if (const auto id = ipc::user_id(user)) ids.push_back(*id);
  }
  return ids;
}

}  // namespace duet::alertd
