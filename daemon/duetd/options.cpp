// SPDX-License-Identifier: Apache-2.0
// Parsing of the command line of duetd.
#include "daemon/duetd/options.hpp"

#include <getopt.h>

#include <array>
#include <cstdlib>

namespace duet {
namespace {

enum Option : int { state_dir = 256, trace, socket_path, read_socket, exec_socket, finish_stop, version };

constexpr std::array<option, 11> long_options{{{"foreground", no_argument, nullptr, 'f'},
                                               {"debug", no_argument, nullptr, 'd'},
                                               {"help", no_argument, nullptr, 'h'},
                                               {"version", no_argument, nullptr, Option::version},
                                               {"state-dir", required_argument, nullptr, Option::state_dir},
                                               {"trace", required_argument, nullptr, Option::trace},
                                               {"socket", required_argument, nullptr, Option::socket_path},
                                               {"read-socket", required_argument, nullptr, Option::read_socket},
                                               {"exec-socket", required_argument, nullptr, Option::exec_socket},
                                               {"finish-stop", no_argument, nullptr, Option::finish_stop},
                                               {nullptr, 0, nullptr, 0}}};

}  // namespace

Result<DuetdOptions> parse_duetd_options(int argc, char** argv) {
  DuetdOptions options;
  if (const char* const directory = std::getenv("RUNTIME_DIRECTORY")) options.run_directory = directory;
  optind = 0;
  opterr = 0;
  for (;;) {
    const int found = getopt_long(argc, argv, "fdh", long_options.data(), nullptr);
    if (found == -1) break;
    switch (found) {
      case 'f':
        options.foreground = true;
        break;
      case 'd':
        options.debug = true;
        break;
      case 'h':
        options.show = DuetdOptions::Show::help;
        break;
      case Option::version:
        options.show = DuetdOptions::Show::version;
        break;
      case Option::state_dir:
        options.state_directory = optarg;
        break;
      case Option::trace:
        options.trace_file = optarg;
        break;
      case Option::socket_path:
        options.socket = optarg;
        break;
      case Option::read_socket:
        options.read_socket = optarg;
        break;
      case Option::exec_socket:
        options.exec_socket = optarg;
        break;
      case Option::finish_stop:
        options.finish_stop = true;
        break;
      default:
        return fail(Errc::invalid_argument, argv[optind > 1 ? optind - 1 : 0],
                    "is not a valid option, or its value is missing", "duetd --help");
    }
  }
  if (!options.socket.empty()) options.run_directory.clear();  // the variable is that of another unit
  if (optind < argc) return fail(Errc::invalid_argument, argv[optind], "is not a valid option", "duetd --help");
  return options;
}

const char* duetd_help() {
  return "duetd: the cluster manager on each node of a Duet cluster. Started by systemd (duetd.service).\n"
         "\n"
         "  -f, --foreground      log to stderr instead of the system log\n"
         "  -d, --debug           log everything\n"
         "      --state-dir DIR   where the node keeps its state (/var/lib/duet)\n"
         "      --trace FILE      append decisions and actions to FILE as JSON lines (for tests)\n"
         "      --socket PATH     listen on PATH instead of the socket passed by systemd\n"
         "      --read-socket P   the same for the read-only socket\n"
         "      --exec-socket P   where duet-execd listens (/run/duet/execd.sock)\n"
         "      --finish-stop     leave the cluster for a duetd that was stopped after a crash\n"
         "  -h, --help            show this help\n"
         "      --version         show the version\n"
         "\n"
         "Signals: TERM leaves the cluster cleanly and exits; USR1 writes the recent log to the state directory.\n";
}

}  // namespace duet
