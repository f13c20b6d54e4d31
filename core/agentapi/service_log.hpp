// SPDX-License-Identifier: Apache-2.0
// Finds the line of a failed service's log that names the error. The last line is often only a summary, and the
// journal gives all of a service's standard error the same priority, so the words of each line decide.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace duet {

struct ServiceLine {
  std::string text;
  bool has_error_priority = false;  ///< its syslog priority is "err" or worse
};

/// Whether the line only says that something failed before it, as "Fatal errors found in configuration" does.
[[nodiscard]] bool is_failure_summary(std::string_view line);

/// Returns the first fatal line, else the last one that reads like an error, else the last ordinary one, else the last.
/// A line that ends with a colon is followed by the next. `lines` are oldest first. The result is not escaped.
[[nodiscard]] std::string line_naming_error(std::span<const ServiceLine> lines);

}  // namespace duet
