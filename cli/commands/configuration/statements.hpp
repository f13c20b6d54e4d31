// SPDX-License-Identifier: Apache-2.0
// The commands of a file, parsed but not yet run.
#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"
#include "cli/words/words.hpp"

namespace duet::cli {

/// A typed value may not have a newline, but an exported one may: JSON and a CIB can store it. So it passes the
/// commands as this character, which no word has.
inline constexpr char newline_in_draft = '\0';

struct Statement {
  std::size_t line = 0;
  Invocation call;
  [[nodiscard]] bool is(std::string_view words) const { return call.command->words == words; }
  [[nodiscard]] bool creates() const { return is("resource create") || is("stonith create"); }
  /// Whether the line gives this id, or the beginning from which the ids of a set or pattern are made.
  [[nodiscard]] bool names(const ObjectId& id) const {
    return is("constraint location add") || std::ranges::any_of(call.args, [&](const std::string& word) {
             const auto pair = name_value(word);
             return pair && (pair->first == "id" || pair->first == "constraint-id") &&
                    (id + '-').starts_with(pair->second + '-');
           });
  }
};

/// Error 65, with the line: see read_command_lines(), and what the grammar or a file does not allow.
[[nodiscard]] Outcome<std::vector<Statement>> read_statements(Shell& shell, std::string_view text);

/// For a command that only shows, deletes or acts.
[[nodiscard]] std::unexpected<Failure> no_configuration(const Invocation& call);

inline constexpr std::size_t pair_size = 2;
/// The names of the pair that a file is written for, as far as it tells them: none, one or two.
[[nodiscard]] std::vector<std::string> node_names_in(const std::vector<Statement>& statements);

}  // namespace duet::cli
