// SPDX-License-Identifier: Apache-2.0
// The lines that keepalived's parser gets: without comments, and after `@id`, `$NAME`, `~SEQ`, `~LST` and `include`.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/keepalived/source.hpp"

namespace duet::keepalived {

/// Asks FindFiles once for each pattern, and remembers what it gave.
class Sources {
 public:
  Sources(const File& main, const FindFiles& find) : find_{find}, files_{{main.path, main.text}} {}

  /// Errors: those of FindFiles.
  [[nodiscard]] Result<std::vector<File>> included(const std::string& pattern);
  /// The text of a script after `reduce`, which is all that is remembered of it. Empty if it cannot be read.
  /// `reduce` gets an empty text for a file that is too large.
  [[nodiscard]] std::string script(const std::string& path, std::string (*reduce)(std::string_view));

  [[nodiscard]] const std::vector<File>& files() const { return files_; }

 private:
  const FindFiles& find_;
  std::vector<File> files_;
  std::map<std::string, Result<std::vector<File>>> included_;
  std::map<std::string, std::string> scripts_;
};

/// Gives what Sources::files() has remembered, errors too. `files` must outlive the result.
[[nodiscard]] FindFiles among(const std::vector<File>& files);

struct Line {
  Place place;
  std::string text;  ///< not empty, and without blanks around it; a brace is a line of its own
};

/// Expands the first of `sources`. Errors: see read_conf().
[[nodiscard]] Result<std::vector<Line>> expand(Sources& sources, std::string_view node, Findings& findings);

/// The error "FILE:LINE: WHAT".
[[nodiscard]] std::unexpected<Error> fail_at(const Place& place, Errc code, std::string_view what, std::string fix);

}  // namespace duet::keepalived
