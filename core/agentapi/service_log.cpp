// SPDX-License-Identifier: Apache-2.0
// See service_log.hpp.
#include "core/agentapi/service_log.hpp"

#include <algorithm>
#include <cstdint>
#include <initializer_list>

#include "core/base/text.hpp"

namespace duet {

namespace {

/// How well a line explains a failure, ascending.
enum class LineRank : std::uint8_t { blank, aside, ordinary, error, fatal };

bool has_any_phrase(std::string_view line, std::initializer_list<std::string_view> phrases) {
  return std::ranges::any_of(phrases, [line](std::string_view one) { return line.contains(one); });
}

/// Warnings, hints and stack frames surround an error without naming it.
bool is_aside(std::string_view lower) {
  // A healthy haproxy alerts about empty backends, and a healthy Apache complains about its server name (AH00558).
  return lower.starts_with("  ") || lower.starts_with('\t') ||
         has_any_phrase(lower, {"[warning]", "warn]", "warning:", "notice]",
                                "hint:", "detail:", "context:", "has no server available", "ah00558"});
}

LineRank rank_of_line(const ServiceLine& line) {
  if (line.text.find_first_not_of(" \t\r\n") == std::string::npos) return LineRank::blank;
  if (is_failure_summary(line.text)) return LineRank::aside;
  const std::string lower = ascii_lower(line.text) + ' ';
  if (is_aside(lower)) return LineRank::aside;
  if (has_any_phrase(lower,
                     {"alert]", "emerg]", "crit]", "fatal:", "fatal]", "fatal error", "panic:", "syntax error"})) {
    return LineRank::fatal;
  }
  const bool is_error =
      has_any_phrase(lower, {"error:", "error]", "error ", "exception", "failed", "cannot ", "can't ", "could not ",
                             "unable to ", "invalid ", "unknown ", "unrecognized ", "denied", "refused", "no such ",
                             "not found", "no space", "already in use", "out of memory"});
  return is_error || line.has_error_priority ? LineRank::error : LineRank::ordinary;
}

std::string with_single_blanks(std::string_view line) {
  std::string text;
  for (const char c : line) {
    if (c != ' ' || (!text.empty() && text.back() != ' ')) text += c;
  }
  text.erase(text.find_last_not_of(" \r\n") + 1);
  return text;
}

}  // namespace

bool is_failure_summary(std::string_view line) {
  const bool haproxy = has_any_phrase(
      line, {"Fatal errors found", "Error(s) found in", "Some protocols failed to start", "exit-on-failure"});
  const bool nginx = has_any_phrase(line, {".conf test failed", "still could not bind"});
  const bool apache = has_any_phrase(line, {"Action 'start' failed", "error log may have more",
                                            "no listening sockets available", "AH00015", "AH00016"});
  const bool postgresql =
      has_any_phrase(line, {"/pg_ctl start ", "pg_ctl: could not start", "Examine the log output", "\" contains errors",
                            "could not create listen socket", "could not create any TCP/IP",
                            "could not load pg_hba.conf", "database system is shut down"});
  return haproxy || nginx || apache || postgresql;
}

std::string line_naming_error(std::span<const ServiceLine> lines) {
  LineRank best = LineRank::blank;
  std::size_t chosen = 0;
  // Later fatal lines follow from the first, whereas a service may have survived its earlier errors.
  for (std::size_t at = 0; at < lines.size() && best != LineRank::fatal; ++at) {
    const LineRank rank = rank_of_line(lines[at]);
    if (rank < best) continue;
    best = rank;
    chosen = at;
  }
  if (best == LineRank::blank) return {};
  const std::string text = with_single_blanks(lines[chosen].text);
  const bool continues = text.ends_with(':') && chosen + 1 < lines.size();
  return continues ? with_single_blanks(text + ' ' + lines[chosen + 1].text) : text;
}

}  // namespace duet
