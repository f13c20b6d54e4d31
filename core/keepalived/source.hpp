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
/// with as many addresses as a cluster can have is a tenth of that.
inline constexpr std::size_t most_bytes = 4UL * 1024 * 1024;
inline constexpr std::size_t most_files = 1000;
/// Of blocks; also of includes, parameters and sequences together, which ends a loop among them.
inline constexpr std::size_t most_depth = 16;
/// keepalived's own buffer for a line.
inline constexpr std::size_t most_line_bytes = 1023;

struct File {
  std::string path;
  std::string text;
  std::string pattern = {};  ///< with which FindFiles has found it; read_conf() sets it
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

}  // namespace duet::keepalived
