// SPDX-License-Identifier: Apache-2.0
// Help texts, made from the command table.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/grammar/command.hpp"

namespace duet::cli {

/// Help of one command (duet(8), HELP), followed by the commands below it, if there are any.
[[nodiscard]] std::string command_help(CommandTable table, const Command& command);
/// The commands of a group such as "resource group", one line each.
[[nodiscard]] std::string group_help(CommandTable table, std::string_view prefix);
/// The options that every command accepts: `duet help options`.
[[nodiscard]] std::string global_options_help();
/// `duet` alone: the commands to start with, all commands by subject, and the help topics.
[[nodiscard]] std::string top_help(CommandTable table, const std::vector<std::string>& topics);
/// The name of the page in section 8 that describes the command.
[[nodiscard]] std::string_view manual_page(const Command& command);
/// Names and synopses of everything as JSON (schema duet.help/1).
[[nodiscard]] std::string help_json(CommandTable table);

}  // namespace duet::cli
