// SPDX-License-Identifier: Apache-2.0
// See agent_output.hpp. The shell and Python libraries of resource-agents and fence-agents all write
// "... HH:MM:SS[,mmm] SEVERITY: text".
#include "core/agentapi/agent_output.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "core/agentapi/service_log.hpp"
#include "core/base/escape.hpp"
#include "core/base/text.hpp"

namespace duet {

namespace {

using LineSeverity = AgentLine::Severity;

constexpr std::size_t error_line_limit = 176;  // two lines plus the executor's prefix fit into a failure reason

std::optional<AgentLine> with_severity(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, LineSeverity>, 9> tags{{{"ocf-exit-reason:", LineSeverity::error},
                                                                           {"CRIT:", LineSeverity::error},
                                                                           {"CRITICAL:", LineSeverity::error},
                                                                           {"ERROR:", LineSeverity::error},
                                                                           {"WARN:", LineSeverity::warning},
                                                                           {"WARNING:", LineSeverity::warning},
                                                                           {"NOTICE:", LineSeverity::info},
                                                                           {"INFO:", LineSeverity::info},
                                                                           {"DEBUG:", LineSeverity::debug}}};
  for (const auto& [tag, severity] : tags) {
    if (text.starts_with(tag)) return AgentLine{severity, trimmed(text.substr(tag.size()))};
  }
  return std::nullopt;
}

/// What follows the first time of day; empty if there is none.
std::string_view behind_time(std::string_view line) {
  constexpr std::string_view pattern = "00:00:00";
  const std::string_view::const_iterator time =
      std::search(line.begin(), line.end(), pattern.begin(), pattern.end(),
                  [](char c, char wanted) { return wanted == ':' ? c == ':' : c >= '0' && c <= '9'; });
  const auto blank = line.find(' ', static_cast<std::size_t>(time - line.begin()));
  return blank == std::string_view::npos ? "" : line.substr(blank + 1);
}

}  // namespace

std::vector<AgentLine> agent_lines(std::string_view output) {
  std::vector<AgentLine> lines;
  for (const std::string_view written : split(output, '\n')) {
    const std::string_view text = trimmed(written);
    auto line = with_severity(text);
    if (!line) line = with_severity(behind_time(text));
    if (!line) line = AgentLine{LineSeverity::plain, text};
    if (!line->text.empty()) lines.push_back(*line);
  }
  return lines;
}

std::string last_error(std::string_view output) {
  std::string_view error;
  std::vector<ServiceLine> printed;
  std::string_view warning;
  for (const AgentLine& line : agent_lines(output)) {
    if (line.severity == LineSeverity::warning) warning = line.text;
    if (line.severity == LineSeverity::plain) printed.push_back({std::string{line.text}});
    if (line.severity != LineSeverity::error) continue;
    error = line.text;
    printed.clear();
  }
  std::string plain = printed.empty() ? "" : printed.back().text;
  if (is_failure_summary(plain)) plain = line_naming_error(printed);
  if (error.empty() && plain.empty()) return escape_line(warning, error_line_limit);
  return escape_line(error, error_line_limit) + (error.empty() || plain.empty() ? "" : "; ") +
         escape_line(plain, error_line_limit);
}

}  // namespace duet
