// SPDX-License-Identifier: Apache-2.0
// Characters that a web page or a word processor puts in place of a blank, a quote or a hyphen. An error that cites
// them as they are seems to complain of correct input.
#pragma once

#include <string>
#include <string_view>

namespace duet {

/// For messages: each of them is replaced by its name, such as "<non-breaking space>".
[[nodiscard]] std::string name_look_alikes(std::string_view text);

/// For advice: each of them is replaced by the ASCII character that was meant.
[[nodiscard]] std::string replace_look_alikes(std::string_view text);

/// "; the line has a curly quote" for the first of them in that line of `text`, counted from 1, or nothing. It cites no
/// text, which may be secret.
[[nodiscard]] std::string look_alike_remark(std::string_view text, std::size_t line);

}  // namespace duet
