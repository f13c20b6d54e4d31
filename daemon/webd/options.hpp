// SPDX-License-Identifier: Apache-2.0
// The command line of duet-webd, and the files that it names.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "platform/http/listen.hpp"

namespace duet::web {

/// The port of ha_cluster_exporter, so that existing scrape configurations keep working.
inline constexpr std::uint16_t default_port = 9664;
/// Guesses are not rate-limited, so the token must be long enough to resist brute force.
inline constexpr std::size_t shortest_token = 16;

struct Options {
  enum class Show : std::uint8_t { nothing, help, version };

  http::ListenAddress listen = *http::ListenAddress::parse("127.0.0.1", default_port);
  std::string certificate_file;
  std::string key_file;
  std::string token_file;
  std::vector<std::string> allowed_hosts;  ///< in lower case
  std::string socket;                      ///< empty: duetd's read-only socket
  bool foreground = false;
  bool debug = false;
  Show show = Show::nothing;
};

/// Refuses an address other than loopback without both TLS and a token. Error: invalid_argument.
[[nodiscard]] Result<Options> parse_options(int argc, char** argv);
[[nodiscard]] const char* help_text();

/// The contents of the files that the options name; empty where they name none.
struct Credentials {
  std::string certificate;
  std::string key;
  std::string token;
};

/// Errors: invalid_config if a file is unreadable or empty, a secret is open to all users, or the token is short.
[[nodiscard]] Result<Credentials> read_credentials(const Options& options);

}  // namespace duet::web
