// SPDX-License-Identifier: Apache-2.0
// Hints for words that are spelt correctly but are not Duet's: those of other programs, or a verb without its noun.
#pragma once

#include <string>
#include <vector>

#include "cli/grammar/command.hpp"

namespace duet::cli {

/// The command that people usually mean by `typed`, such as "resource start", before the word `next`. Empty if none is
/// known.
[[nodiscard]] std::string usual_meaning(CommandTable table, std::string_view typed, std::string_view next);

/// The commands that have these words in another order or with further words, at most three.
[[nodiscard]] std::vector<std::string> commands_with_words(CommandTable table, std::string_view typed);

/// "did you mean '--output-format=json'?" for "--json". Empty if no such option is known.
[[nodiscard]] std::string option_hint(std::string_view typed);

}  // namespace duet::cli
