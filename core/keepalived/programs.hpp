// SPDX-License-Identifier: Apache-2.0
// The scripts of a keepalived.conf: their words, their users, and what they restart or stop.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/keepalived/conf.hpp"
#include "core/keepalived/statements.hpp"

namespace duet::keepalived {

/// script_user and enable_script_security, as far as the file has been read.
struct ScriptRules {
  std::optional<std::string> user;  ///< as Program::user
  bool is_secure = false;
};

/// A line such as `notify "PROGRAM ARGUMENT..." USER GROUP`.
struct ScriptLine {
  Statement statement;
  ScriptRules rules;  ///< with the script's own user, if it has one
};

/// As Program::user. The group may be empty.
[[nodiscard]] std::string user_of(std::string_view user, std::string_view group);

/// Adds the findings of the line, and gives nothing if it is lost. The program may be relative yet.
[[nodiscard]] std::optional<Program> read_program(const ScriptLine& line, Findings& findings);

/// The setting of a tracker that does what the program does, such as process=haproxy for `killall -0 haproxy`; or
/// empty.
[[nodiscard]] std::string own_test_for(const Program& program);

/// Whether the file of the program is found, as keepalived would look for it.
[[nodiscard]] bool is_installed(std::string path, Sources& sources);

/// Finds the program and its default user, and adds the findings about them. False if the line is lost.
[[nodiscard]] bool examine(Program& program, const ScriptLine& line, Sources& sources, Findings& findings);

}  // namespace duet::keepalived
