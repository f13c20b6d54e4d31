// SPDX-License-Identifier: Apache-2.0
// What a machine tells about its keepalived, for `cluster take-over` and `hand-back`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/error.hpp"

namespace duet {

/// How far the replacement of keepalived has come on one machine. It outlasts a boot.
enum class KeepalivedStage : std::uint8_t {
  untouched,
  begun,      ///< keepalived has not been ended yet
  halted,     ///< it has been ended, and cannot start
  returning,  ///< it may run with the configuration for the election
  returned,
};

/// As keepalived::File, without the values of auth_pass.
struct KeepalivedFile {
  std::string path;
  std::string text;
  std::string pattern;
  bool is_executable = false;
};

struct KeepalivedFacts {
  KeepalivedStage stage{};
  bool installed = false;
  bool running = false;
  std::string config_id = {};  ///< what its lines with `@` are compared with
  std::vector<KeepalivedFile> files = {};
  std::optional<Error> fault = {};     ///< why `files` is empty
  std::vector<std::string> held = {};  ///< the addresses of `files` that this machine has now
  std::string edited = {};             ///< a file that has changed since the running keepalived has read it
};

}  // namespace duet
