// SPDX-License-Identifier: Apache-2.0
// Splits a file of commands into words, as a POSIX shell would that expands nothing. Pure.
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

enum class Ends : std::uint8_t { both, any };  ///< that a frame, or the comments of an export, must have

struct CommandLine {
  std::size_t number = 0;          ///< of the line on which it begins, from 1
  std::vector<std::string> words;  ///< after `duet` or `pcs`
};

/// Takes comments, quotes, continued lines, any line ends, and UTF-8 or UTF-16 with a byte order mark. The frame and
/// `set -e` are left out. Error 65, with the line but without its text, which may be secret: other syntax of the shell,
/// another program, a look-alike character outside of quotes, a file with nothing in it, a cut-off export.
[[nodiscard]] Outcome<std::vector<CommandLine>> read_command_lines(std::string_view text, Ends ends = Ends::both);

/// `what` as error 65 of that line.
[[nodiscard]] Failure at_line(std::size_t number, Failure what);

}  // namespace duet::cli
