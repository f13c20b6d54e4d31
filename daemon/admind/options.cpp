// SPDX-License-Identifier: Apache-2.0
// Parsing of the command line of duet-admind.
#include "daemon/admind/options.hpp"

#include <getopt.h>

#include <array>
#include <string_view>

#include "core/base/text.hpp"
#include "platform/net/ip_address.hpp"

namespace duet::admind {
namespace {

enum Option : int { state_dir = 256, socket_path, exec_socket, port, listen, version };

constexpr std::array<option, 10> known{{{"foreground", no_argument, nullptr, 'f'},
                                        {"debug", no_argument, nullptr, 'd'},
                                        {"help", no_argument, nullptr, 'h'},
                                        {"version", no_argument, nullptr, Option::version},
                                        {"state-dir", required_argument, nullptr, Option::state_dir},
                                        {"socket", required_argument, nullptr, Option::socket_path},
                                        {"exec-socket", required_argument, nullptr, Option::exec_socket},
                                        {"port", required_argument, nullptr, Option::port},
                                        {"listen", required_argument, nullptr, Option::listen},
                                        {nullptr, 0, nullptr, 0}}};

Result<std::uint16_t> port_option(std::string_view text) {
  if (const auto port = parse_port(text)) return *port;
  return fail(Errc::invalid_argument, "--port " + std::string{text}, "a port is a number from 1 to 65535");
}

Result<void> take(Options& options, int found) {
  switch (found) {
    case 'f':
      options.foreground = true;
      break;
    case 'd':
      options.debug = true;
      break;
    case 'h':
      options.show = Options::Show::help;
      break;
    case Option::version:
      options.show = Options::Show::version;
      break;
    case Option::state_dir:
      options.state_directory = optarg;
      break;
    case Option::socket_path:
      options.socket = optarg;
      break;
    case Option::exec_socket:
      options.exec_socket = optarg;
      break;
    case Option::port: {
      options.listen.port = DUET_TRY(port_option(optarg));
      break;
    }
    case Option::listen: {
      const auto address = DUET_TRY(net::IpAddress::parse(optarg));
      options.listen.addresses.push_back(address.to_string());
      break;
    }
    default:
      return fail(Errc::invalid_argument, "an option", "is unknown, or its value is missing", "duet-admind --help");
  }
  return {};
}

}  // namespace

Result<Options> parse_options(int argc, char** argv) {
  Options options;
  optind = 0;
  opterr = 0;
  for (int found = 0; (found = getopt_long(argc, argv, "fdh", known.data(), nullptr)) != -1;) {
    DUET_TRY(take(options, found));
  }
  if (optind < argc) return fail(Errc::invalid_argument, argv[optind], "is not a valid option", "duet-admind --help");
  return options;
}

const char* help_text() {
  return "duet-admind: pairs this machine with others, and sets up, starts and stops clusters. Started by systemd\n"
         "(duet-admind.service); its options are set in /etc/default/duet-admind.\n"
         "\n"
         "      --port PORT       TCP port to listen on and to connect to on other nodes (2224)\n"
         "      --listen ADDRESS  listen on this address only; may be given more than once\n"
         "  -f, --foreground      log to stderr instead of the system log\n"
         "  -d, --debug           log debug messages\n"
         "      --state-dir DIR   directory for its key and the keys of known nodes (/var/lib/duet-admind)\n"
         "      --socket PATH     listen here for the duet command instead of on the socket passed by systemd\n"
         "      --exec-socket P   where duet-execd listens (/run/duet/execd-admin.sock)\n"
         "  -h, --help            show this help\n"
         "      --version         show the version\n";
}

}  // namespace duet::admind
