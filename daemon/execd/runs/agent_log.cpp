// SPDX-License-Identifier: Apache-2.0
// See agent_log.hpp.
#include "daemon/execd/runs/agent_log.hpp"

#include <utility>
#include <vector>

#include "core/agentapi/agent_output.hpp"
#include "core/base/format.hpp"

namespace duet::execd {

namespace {

// The cause of a failure is usually near the end.
constexpr std::size_t first_lines_logged = 10;
constexpr std::size_t last_lines_logged = 30;
constexpr std::size_t logged_line_length = 1000;

log::Level level_of_line(const AgentLine& line, bool failed) {
  switch (line.severity) {
    case AgentLine::Severity::debug:
      return log::Level::debug;
    case AgentLine::Severity::info:
      return log::Level::info;
    case AgentLine::Severity::warning:
      return log::Level::warning;
    case AgentLine::Severity::error:
      return log::Level::error;
    case AgentLine::Severity::plain:
      break;
  }
  return failed ? log::Level::warning : log::Level::info;
}

/// The hash ignores digits, because times and process ids differ in every call.
std::size_t hash_of_call(const std::vector<AgentLine>& lines, bool failed) {
  std::string text{failed ? "!" : ""};
  for (const AgentLine& line : lines) text += line.text;
  std::erase_if(text, [](char c) { return c >= '0' && c <= '9'; });
  return std::hash<std::string>{}(text);
}

}  // namespace

void log_with_reason(log::Level level, const std::string& text, const Sentence& reason) {
  if (reason.empty()) return log::write(level, text);
  log::write_quoting(level, {text + ": " + reason.for_readers(hidden_text), text + ": " + reason});
}

void AgentLog::write(const Call& call, std::string_view output, Instant now) {
  const std::vector<AgentLine> lines = agent_lines(output);
  if (!call.recurring || lines.empty()) {
    last_.erase(call.subject);
  } else if (const auto hash = hash_of_call(lines, call.failed); std::exchange(last_[call.subject], hash) == hash) {
    return;
  }
  const auto put = [&](log::Level level, std::string_view text) {
    const auto left_out = limit_.admit(call.subject + (call.failed ? "!" : ""), now);
    if (!left_out) return;
    sink_(level, formatted("{} {}: {}{}", call.subject, call.action, text.substr(0, logged_line_length),
                           *left_out == 0 ? "" : formatted(" [{} earlier lines suppressed]", *left_out)));
  };
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (i == first_lines_logged && lines.size() - i > last_lines_logged) {
      i = lines.size() - last_lines_logged;
      put(log::Level::info, formatted("[{} lines omitted]", i - first_lines_logged));
    }
    put(level_of_line(lines[i], call.failed), lines[i].text);
  }
}

}  // namespace duet::execd
