// SPDX-License-Identifier: Apache-2.0
// getopt_long(3); nothing is printed here.
#include "daemon/virtd/options.hpp"

#include <getopt.h>

#include <limits>
#include <string_view>

#include "core/base/text.hpp"

namespace duet::virtd {

const char* const usage_text =
    "Usage: duet-virtd [options]\n"
    "       duet-virtd setup [--interface IF] [--domains NODE:DOMAIN,...] [--uri URI] [--key-file FILE]\n"
    "                        [--listener multicast|tcp] [--address IP] [--from NODE --token CODE] [--no-restart]\n"
    "Powers libvirt domains on and off for the fence agents of their cluster (fence_xvm, fence_virt).\n"
    "  -f FILE   configuration, instead of /etc/fence_virt.conf\n"
    "  -F        stay in the foreground, log to stderr\n"
    "  -d N      debug level\n"
    "  -w        wait for libvirt instead of failing when it is unavailable\n"
    "  -p FILE   pid file, instead of /run/duet-virtd.pid\n"
    "  setup     create the configuration and the key if they are missing, then run --check\n"
    "  -c        write the configuration interactively\n"
    "  -l        list listeners and back ends\n"
    "  -V, -h    version, this help\n"
    "  --check   check the configuration, key, listener and libvirt\n"
    "  --status  show the state and counters of the running daemon\n"
    "  --user NAME, --helper-user NAME      users of the two processes; by default the helper runs as root\n"
    "  --state-directory PATH, --run-directory PATH\n";

namespace {

enum Long : int {
  check = 256,
  status,
  user,
  helper_user,
  state_directory,
  run_directory,
  help,
  version,
  listener,
  address,
  interface,
  domains,
  uri,
  key_file,
  from,
  token,
  no_restart
};

std::optional<int> number(std::string_view text) {
  return parse_between(text, 0, std::numeric_limits<int>::max());
}

bool take(int found, const char* value, SetUpWishes& wishes) {
  if (found == no_restart) {
    wishes.restart = false;
    return true;
  }
  std::string* const wish = found == interface  ? &wishes.interface
                            : found == listener ? &wishes.listener
: found == address ? &wishes.address
                            : found == domains  ? &wishes.domains
                            : found == uri      ? &wishes.uri
                            : found == key_file ? &wishes.key_file
                            : found == from     ? &wishes.from
                            : found == token    ? &wishes.token
                                                : nullptr;
  if (wish == nullptr || *value == '\0') return false;
  *wish = value;
  return true;
}

/// False: the option is not known, or its value is not valid.
bool take(int found, const char* value, Options& options) {
  switch (found) {
    case 'f':
      options.conf_file = value;
      return true;
    case 'F':
      options.foreground = true;
      return true;
    case 'd':
      options.debug = number(value);
      return options.debug.has_value();
    case 'w':
      options.wait_for_init = true;
      return true;
    case 'p':
      options.pid_file = value;
      return true;
    case 'c':
      options.job = Job::configure;
      return true;
    case 'l':
      options.job = Job::list_plugins;
      return true;
    case 'V':
    case version:
      options.job = Job::version;
      return true;
    case 'h':
    case help:
      options.job = Job::help;
      return true;
    case check:
      options.job = Job::check;
      return true;
    case status:
      options.job = Job::show_status;
      return true;
    case user:
      options.user = value;
      return true;
    case helper_user:
      options.helper_user = value;
      return true;
    case state_directory:
      options.state_directory = value;
      return true;
    case run_directory:
      options.run_directory = value;
      return true;
    default:
      return options.job == Job::set_up && take(found, value, options.set_up);
  }
}

}  // namespace

Result<Options> read_options(int argc, char** argv) {
  const option longs[] = {{"check", no_argument, nullptr, check},
                          {"status", no_argument, nullptr, status},
                          {"user", required_argument, nullptr, user},
                          {"helper-user", required_argument, nullptr, helper_user},
                          {"state-directory", required_argument, nullptr, state_directory},
                          {"run-directory", required_argument, nullptr, run_directory},
                          {"help", no_argument, nullptr, help},
                          {"version", no_argument, nullptr, version},
                          {"listener", required_argument, nullptr, listener},
                          {"address", required_argument, nullptr, address},
                          {"interface", required_argument, nullptr, interface},
                          {"domains", required_argument, nullptr, domains},
                          {"uri", required_argument, nullptr, uri},
                          {"key-file", required_argument, nullptr, key_file},
                          {"from", required_argument, nullptr, from},
                          {"token", required_argument, nullptr, token},
                          {"no-restart", no_argument, nullptr, no_restart},
                          {nullptr, 0, nullptr, 0}};
  Options options;
  if (argc > 1 && std::string_view{argv[1]} == "setup") {
    options.job = Job::set_up;
    options.set_up.restart = true;
    --argc;
    ++argv;
  }
  opterr = 0;
  optind = 0;
  for (int found = 0; (found = getopt_long(argc, argv, ":f:Fd:wp:clVh", longs, nullptr)) != -1;) {
    const int at = optind > 0 ? optind - 1 : 0;
    if (!take(found, optarg, options)) {
      return fail(Errc::invalid_argument, std::string{"option "} + (at < argc ? argv[at] : ""),
                  found == ':' ? "its value is missing" : "it is unknown or its value is not valid", "duet-virtd -h");
    }
  }
  if (options.set_up.from.empty() != options.set_up.token.empty()) {
    return fail(Errc::invalid_argument, "--from and --token", "they must be given together",
                "on a node: duet stonith key distribute HOST prints both");
  }
  if (optind < argc) return fail(Errc::invalid_argument, argv[optind], "is not a valid option", "duet-virtd -h");
  return options;
}

}  // namespace duet::virtd
