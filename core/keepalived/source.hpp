// SPDX-License-Identifier: Apache-2.0
// The files of a keepalived configuration, places in them, and what the import says about a place.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"

namespace duet::keepalived {

inline constexpr std::string_view usual_path = "/etc/keepalived/keepalived.conf";

/// Of all files of one node together, and again of the text that includes, parameters and sequences expand to. A file
/// with an instance for each resource that a cluster can have is far smaller.
inline constexpr std::size_t most_bytes = 4UL * 1024 * 1024;
/// After the expansion, without comments; a brace counts as one.
inline constexpr std::size_t most_lines = 100'000;
inline constexpr std::size_t most_files = 1000;
/// Of blocks; also of includes, parameters and sequences together, which ends a loop among them.
inline constexpr std::size_t most_depth = 16;
/// keepalived's own buffer for a line.
inline constexpr std::size_t most_line_bytes = 1023;

/// In Conf::files, one without a path stands for an error of FindFiles, which is its text.
struct File {
  std::string path;
  std::string text;
  std::string pattern = {};    ///< with which FindFiles has found it; read_conf() sets it
  bool is_executable = false;  ///< from FindFiles; keepalived includes no such file
  friend bool operator==(const File&, const File&) = default;
};

/// The regular files that match a pattern of glob(3) with GLOB_BRACE, in its order. A relative pattern has got the
/// directory of the including file in front. No match is no error. After an error the `include` counts as lost.
/// It is also asked for the path of each script, whose text is searched for restarts; an error is harmless then.
using FindFiles = std::function<Result<std::vector<File>>(const std::string& pattern)>;

struct Place {
  std::string file;
  std::size_t line = 0;  ///< from 1; 0: the whole file
  friend auto operator<=>(const Place&, const Place&) = default;
};

/// "FILE:LINE", or only the file.
[[nodiscard]] inline std::string to_string(const Place& place) {
  return place.line == 0 ? place.file : place.file + ":" + std::to_string(place.line);
}

enum class Fate : std::uint8_t {
  carried_over,
  differs,    ///< it carries over, but Duet acts differently in some situation
  no_effect,  ///< keepalived ignores it too, or it only concerns VRRP or keepalived's processes
  lost,       ///< the pair would lack something that it has now
};

struct Finding {
  Fate fate{};
  Place place;
  std::string text;  ///< one line, which begins with the directive; never has a password
  friend bool operator==(const Finding&, const Finding&) = default;
};

using Findings = std::vector<Finding>;

}  // namespace duet::keepalived
