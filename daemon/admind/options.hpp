// SPDX-License-Identifier: Apache-2.0
// The command line of duet-admind.
#pragma once

#include <string>

#include "core/base/result.hpp"
#include "daemon/admind/transport/listening.hpp"

namespace duet::admind {

struct Options {
  bool foreground = false;  ///< log to stderr
  bool debug = false;       ///< log what is otherwise kept in the blackbox only
  std::string state_directory = "/var/lib/duet-admind";
  std::string socket;  ///< empty: the descriptor of the socket unit
  std::string exec_socket = "/run/duet/execd-admin.sock";
  ListenOptions listen;
  enum class Show { nothing, help, version } show = Show::nothing;
};

/// Error: Errc::invalid_argument.
[[nodiscard]] Result<Options> parse_options(int argc, char** argv);
[[nodiscard]] const char* help_text();

}  // namespace duet::admind
