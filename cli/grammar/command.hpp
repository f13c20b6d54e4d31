// SPDX-License-Identifier: Apache-2.0
// One row of the command table: the source of parsing, help, manual page and completion.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "cli/words/failure.hpp"

namespace duet::cli {

class Shell;
struct Invocation;

/// Carries a command out. The returned code ends the program; a Failure is printed first.
using Handler = Outcome<Exit> (*)(Shell& shell, const Invocation& call);

enum class Kind : std::uint8_t {
  read,    ///< asks only
  change,  ///< takes --dry-run, --wait and the other options of changes
  later,   ///< known to administrators, comes in a later version: answers so and ends with 64
};

/// What a command reads or changes, and so what -f and --corosync_conf mean for it.
enum class WorksOn : std::uint8_t {
  other,           ///< machines, or what runs on them; it takes neither option
  configuration,   ///< that of the cluster, or with -f that of a file
  live_resources,  ///< the resources or the configuration of a running cluster, never a file
  given_file,      ///< for it, -f names what is asked for
  corosync_conf,   ///< that of the cluster, or with --corosync_conf another
};

/// All texts are constants: the table costs nothing at start.
struct Command {
  std::string_view words = {};     ///< "resource group add"
  std::string_view also = {};      ///< other spellings, separated by ';'
  std::string_view synopsis = {};  ///< arguments after the words, empty if there are none
  std::string_view summary = {};   ///< first line of the help
  std::string_view options = {};   ///< names of its own options, separated by blanks: "group before after"
  /// Accepted options that make no difference to it, such as --wait where the work is done at its end.
  std::string_view idle = {};
  std::string_view meanings = {};  ///< lines "option[=VALUE] | text", where the option's own text does not fit it
  std::string_view danger = {};    ///< what can be lost by it
  std::string_view force = {};     ///< what --force does; empty: nothing but answer its question
  std::string_view asks = {};      ///< what --yes confirms; empty: it asks nothing
  std::string_view examples = {};  ///< lines "arguments | explanation"; the help puts "duet WORDS" in front
  std::string_view exits = {};     ///< meaning of exit codes beyond 0
  std::string_view see = {};
  Kind kind = Kind::read;
  WorksOn works_on = WorksOn::other;
  /// Common options whose promise it cannot keep, and which it therefore refuses; separated by blanks.
  std::string_view lacks = {};
  bool json = false;  ///< shows something, also as --output-format=json
  bool cmd = false;   ///< and as --output-format=cmd: commands that make it
  std::uint8_t min_args = 0;
  std::uint8_t max_args = 255;  ///< 255: any number
  Handler run = nullptr;
};

/// For Command::lacks. Only a commit can be rolled back, and only a forecast knows which resources are affected.
inline constexpr std::string_view without_commit = "confirm-within";
inline constexpr std::string_view without_forecast = "confirm-within brief";
/// The same for a command that may stop or move resources all the same.
inline constexpr std::string_view without_guard = "confirm-within brief safe no-strict";

/// For Command::force.
inline constexpr std::string_view despite_outage = "go on although a running service would be left down";
inline constexpr std::string_view despite_checks =
    "go on although a check of the settings fails, or a running service would be left down";

using CommandTable = std::span<const std::span<const Command>>;

enum class Arity : std::uint8_t {
  none,
  required,  ///< --name=VALUE or --name VALUE
  optional,  ///< --name or --name=VALUE; a blank never takes a value
};

struct OptionInfo {
  std::string_view name;   ///< without dashes
  std::string_view alias;  ///< second long name
  char letter = 0;         ///< short form, 0 if there is none
  Arity arity = Arity::none;
  std::uint8_t where = 0;  ///< 0: commands that name it; 1: everywhere; 2: changes
  std::string_view value;  ///< name of the value in the help
  std::string_view help;
};

[[nodiscard]] std::span<const OptionInfo> all_options();
[[nodiscard]] const OptionInfo* find_option(std::string_view long_name);
[[nodiscard]] const OptionInfo* find_option(char letter);
/// Whether this command takes this option.
[[nodiscard]] bool accepts(const Command& command, const OptionInfo& option);
/// Whether the option is worth a line in the help of this command. The global ones are in `duet help options`.
[[nodiscard]] bool matters(const Command& command, const OptionInfo& option);

}  // namespace duet::cli
