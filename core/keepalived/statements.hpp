// SPDX-License-Identifier: Apache-2.0
// Lines as a tree of statements, and the values of a statement.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.hpp"
#include "core/keepalived/expansion.hpp"

namespace duet::keepalived {

struct Statement {
  Place place;
  std::string text;
  std::vector<std::string> words;  ///< at least one; double quotes join, and nothing is escaped
  bool has_block = false;
  std::vector<Statement> block = {};

  [[nodiscard]] const std::string& keyword() const { return words.front(); }
  /// Empty if there is none.
  [[nodiscard]] std::string_view word(std::size_t index) const {
    return index < words.size() ? words[index] : std::string_view{};
  }
};

/// As keepalived, it skips a spare '}', and ends open blocks with the file. Errors: see read_conf().
[[nodiscard]] Result<std::vector<Statement>> statements_of(std::vector<Line> lines, Findings& findings);

/// Adds the finding "KEYWORD: TEXT".
void note(Findings& findings, Fate fate, const Statement& statement, std::string_view text);

/// The word at `index` as a number in that range. If it is none, the statement is noted as lost.
[[nodiscard]] std::optional<int> number_in(const Statement& statement, std::size_t index, int least, int most,
                                           Findings& findings);
/// The same for the first value as seconds, with a fraction or without, up to a day. Exact to a millisecond.
[[nodiscard]] std::optional<Duration> seconds_in(const Statement& statement, Findings& findings);
/// A switch without a value is on.
[[nodiscard]] bool is_on(const Statement& statement);

/// As an id and as a name in root's list allow it, and short enough for a suffix. Different names stay different.
[[nodiscard]] std::string plain_name(std::string_view name);

}  // namespace duet::keepalived
