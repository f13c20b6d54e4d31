// SPDX-License-Identifier: Apache-2.0
// See quotes.hpp.
#include "status/quotes.hpp"

#include "core/model/reports/outcome_text.hpp"
#include "status/status_text.hpp"

namespace duet::cli {

namespace {

constexpr std::string_view quote_opening = ": \"";

/// How much of the beginning of `line` is the quote, which the end of the line may have cut short; 0 if none is.
std::size_t quoted_length(std::string_view line, std::string_view quote) {
  if (line.starts_with(quote)) return quote.size();
  if (!line.ends_with("...")) return 0;
  line.remove_suffix(3);
  return quote.starts_with(line) ? line.size() : 0;
}

bool lists_failed_action(std::string_view output, const FailedAction& failure) {
  return output.contains(failed_action_text(failure)) ||
         output.contains("exitreason='" + shown_reason(failure.outcome) + "'");
}

}  // namespace

std::string without_repeated_quotes(std::string_view output, std::span<const FailedAction> failures) {
  std::string text{output};
  for (const FailedAction& failure : failures) {
    if (failure.outcome.reason.empty()) continue;
    const std::string quote = std::string{quote_opening} + shown_reason(failure.outcome) + '"';
    bool is_shown = false;
    for (std::size_t at = text.find(quote_opening); at != std::string::npos; at = text.find(quote_opening, at + 1)) {
      const std::size_t length = quoted_length(std::string_view{text}.substr(at, text.find('\n', at) - at), quote);
      if (length == 0) continue;
      if (is_shown || lists_failed_action(output, failure)) text.erase(at, length);
      is_shown = is_shown || length == quote.size();
    }
  }
  return text;
}

}  // namespace duet::cli
