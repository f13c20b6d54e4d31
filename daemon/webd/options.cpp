// SPDX-License-Identifier: Apache-2.0
// See options.hpp.
#include "daemon/webd/options.hpp"

#include <getopt.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <set>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "platform/process/read_file.hpp"

namespace duet::web {
namespace {

enum OptionId : int { listen_id = 256, certificate_id, key_id, token_id, host_id, socket_id, version_id };

constexpr std::array<option, 11> long_options{{{"listen", required_argument, nullptr, listen_id},
                                               {"tls-cert", required_argument, nullptr, certificate_id},
                                               {"tls-key", required_argument, nullptr, key_id},
                                               {"token-file", required_argument, nullptr, token_id},
                                               {"allow-host", required_argument, nullptr, host_id},
                                               {"socket", required_argument, nullptr, socket_id},
                                               {"foreground", no_argument, nullptr, 'f'},
                                               {"debug", no_argument, nullptr, 'd'},
                                               {"help", no_argument, nullptr, 'h'},
                                               {"version", no_argument, nullptr, version_id},
                                               {nullptr, 0, nullptr, 0}}};

std::unexpected<Error> bad_option(std::string_view what, std::string why) {
  return fail(Errc::invalid_argument, escape_line(what, 80), std::move(why), "duet-webd --help");
}

Result<void> take_option(int id, const std::string& value, Options& options) {
  if (id == listen_id) {
    options.listen = DUET_TRY(http::ListenAddress::parse(value, default_port));
  }
  if (id == host_id) {
    const std::string name = ascii_lower(value);
    if (name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-_") != std::string::npos) {
      return bad_option("--allow-host " + value, "is not a host name; give it without scheme, port or wildcard");
    }
    options.allowed_hosts.push_back(name);
  }
  if (id == certificate_id) options.certificate_file = value;
  if (id == key_id) options.key_file = value;
  if (id == token_id) options.token_file = value;
  if (id == socket_id) options.socket = value;
  if (id == 'f') options.foreground = true;
  if (id == 'd') options.debug = true;
  if (id == 'h') options.show = Options::Show::help;
  if (id == version_id) options.show = Options::Show::version;
  return {};
}

Result<void> check_protection(const Options& options) {
  if (options.certificate_file.empty() != options.key_file.empty()) {
    return bad_option("--tls-cert and --tls-key", "must be given together");
  }
  if (http::is_loopback(options.listen.address) || (!options.key_file.empty() && !options.token_file.empty()))
    return {};
  return fail(Errc::invalid_argument, "will not listen on " + options.listen.to_string(),
              "an address that other machines can reach needs both TLS and a token",
              "add --tls-cert, --tls-key and --token-file; see duet-webd(8)");
}

Result<std::string> read_credential(const std::string& path, bool secret) {
  if (path.empty()) return std::string{};
  constexpr std::size_t longest = std::size_t{64} * 1024;
  const std::string protect = formatted("chown root:duet-web {0}; chmod 640 {0}", shell_word(path));
  auto content = read_file(path, longest);
  if (!content) {
    return fail(Errc::invalid_config, "cannot read " + path, content.error().what,
                content.error().code == Errc::backend ? protect : "");
  }
  if (content->empty()) return fail(Errc::invalid_config, "cannot use " + path, "it is empty");
  struct stat file {};
  if (secret && (stat(path.c_str(), &file) != 0 || (file.st_mode & S_IRWXO) != 0)) {
    return fail(Errc::invalid_config, "will not use " + path, "it holds a secret and is open to all users", protect);
  }
  return content;
}

}  // namespace

Result<Options> parse_options(int argc, char** argv) {
  Options options;
  std::set<int> given;
  optind = 0;
  opterr = 0;
  for (;;) {
    int index = 0;
    const int id = getopt_long(argc, argv, "fdh", long_options.data(), &index);
    if (id == -1) break;
    if (id == '?') return bad_option(argv[std::max(optind - 1, 0)], "is not a valid option, or its value is missing");
    const std::string value = optarg == nullptr ? "" : optarg;
    if (id >= listen_id && id != version_id) {
      const std::string name = std::string{"--"} + long_options.at(static_cast<std::size_t>(index)).name;
      if (value.empty()) return bad_option(name, "has an empty value");
      if (id != host_id && !given.insert(id).second) return bad_option(name, "can be given only once");
    }
    DUET_TRY(take_option(id, value, options));
  }
  if (optind < argc) return bad_option(argv[optind], "is not a valid option");
  DUET_TRY(check_protection(options));
  return options;
}

const char* help_text() {
  return "duet-webd: the status page, Prometheus metrics and JSON of a Duet cluster, read-only.\n"
         "Start it with: systemctl enable --now duet-webd\n"
         "\n"
         "      --listen ADDRESS[:PORT]  where to listen (127.0.0.1:9664); beyond loopback, TLS and a token are "
         "needed\n"
         "      --tls-cert FILE          certificate and its chain, in PEM format\n"
         "      --tls-key FILE           its private key, in PEM format\n"
         "      --token-file FILE        the secret that clients must send, as a bearer token or as a password\n"
         "      --allow-host NAME        answer requests for this host name, too; may be repeated\n"
         "      --socket PATH            duetd's read-only socket (/run/duet/duetd-read.sock)\n"
         "  -f, --foreground             log to stderr instead of the system log\n"
         "  -d, --debug                  log the errors of single clients, too\n"
         "  -h, --help                   show this help\n"
         "      --version                show the version\n"
         "\n"
         "Set options for the service in DUET_WEBD_OPTIONS in /etc/default/duet-webd.\n";
}

Result<Credentials> read_credentials(const Options& options) {
  auto certificate = DUET_TRY(read_credential(options.certificate_file, false));
  auto key = DUET_TRY(read_credential(options.key_file, true));
  auto token = DUET_TRY(read_credential(options.token_file, true));
  token.erase(token.find_last_not_of(" \t\r\n") + 1);
  const bool printable = std::all_of(token.begin(), token.end(), [](char c) { return c >= ' ' && c <= '~'; });
  if (!options.token_file.empty() && (token.size() < shortest_token || !printable || token.front() == ' ')) {
    return fail(Errc::invalid_config, "cannot use " + options.token_file,
                formatted("a token is one line of at least {} ASCII characters", shortest_token),
                "openssl rand -hex 24 >" + shell_word(options.token_file));
  }
  return Credentials{std::move(certificate), std::move(key), std::move(token)};
}

}  // namespace duet::web
