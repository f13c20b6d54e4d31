// SPDX-License-Identifier: Apache-2.0
// The lines of a file of commands: split into words as by a POSIX shell that expands nothing, and written. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "cli/words/failure.hpp"

namespace duet::cli {

/// The frame of `export cmd`. Run by a shell, it hands the commands between to `duet apply`, so that they become one
/// commit. Standard input stays free for secrets.
inline constexpr std::string_view frame_begin = R"(set -e; duet apply "$@" -f /dev/fd/3 3<<'END')";
inline constexpr std::string_view frame_end = "END";
inline constexpr std::string_view frame_path = "/dev/fd/3";
/// The comments next to the frame. A shell runs a frame without its end too, and `apply` then sees only these.
inline constexpr std::string_view export_begin = "# Start of the export";
inline constexpr std::string_view export_end = "# End of the export";

/// Of a file. The largest configuration has about 45,000 objects, and its 4 MiB have room for 500,000 values.
inline constexpr std::size_t commands_max = 50'000;
inline constexpr std::size_t file_lines_max = 1'000'000;
inline constexpr std::size_t file_words_max = 1'000'000;
inline constexpr std::size_t command_words_max = 5'000;  ///< a group of all resources has 1,000

enum class Ends : std::uint8_t { both, any };  ///< that a frame, or the comments of an export, must have

struct CommandLine {
  std::size_t number = 0;          ///< of the line on which it begins, from 1
  std::vector<std::string> words;  ///< after `duet` or `pcs`, which may follow `sudo`
};

/// Takes comments, quotes, continued lines, any line ends, and UTF-8 or UTF-16 with a byte order mark. The frame and
/// `set -e` are left out. Error 65, with the line but without its text, which may be secret: other syntax of the shell,
/// another program, a look-alike character outside of quotes, a file with nothing in it, a cut-off export, a file
/// beyond the limits.
[[nodiscard]] Outcome<std::vector<CommandLine>> read_command_lines(std::string_view text, Ends ends = Ends::both);

/// A command of words from shell_word(), for a file or a shell. No further line of a value can be taken for the end of
/// the frame or for a command.
[[nodiscard]] std::string command_text(std::string_view command);
/// The same, in continued lines of at most 100 columns. A longer word has a line of its own.
[[nodiscard]] std::string wrapped_command_text(std::string_view command, std::size_t margin = 0);

/// `what` as error 65 of that line.
[[nodiscard]] Failure at_line(std::size_t number, Failure what);

}  // namespace duet::cli
