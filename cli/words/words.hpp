// SPDX-License-Identifier: Apache-2.0
// Small helpers for words: splitting, joining, "did you mean".
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"

namespace duet::cli {

/// The candidate that was probably meant (core/model/similar.hpp); empty if none is near enough.
[[nodiscard]] std::string nearest(std::string_view typed, const std::vector<std::string>& candidates);

/// "did you mean 'x'?" or nothing.
[[nodiscard]] std::string did_you_mean(std::string_view typed, const std::vector<std::string>& candidates);

/// "name=value" at the first '='; nullopt if there is no '=' or no name.
[[nodiscard]] std::optional<std::pair<std::string, std::string>> name_value(std::string_view text);

/// A command of shell_word()s, whose only control characters are quoted newlines, in the form of bash.
[[nodiscard]] std::string on_one_line(std::string_view command);

/// [A-Za-z_][A-Za-z0-9_.-]{0,63}
[[nodiscard]] bool is_id(std::string_view text);

/// "'text'" on one line, at most 60 bytes of it: for messages that repeat what was typed.
[[nodiscard]] std::string cited(std::string_view text);

}  // namespace duet::cli
