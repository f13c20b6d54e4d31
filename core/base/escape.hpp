// SPDX-License-Identifier: Apache-2.0
// Escaping of foreign text for one line of a log or a terminal (V14, V26).
#pragma once

#include <string>
#include <string_view>

namespace duet {

/// Control bytes, DEL and bytes that are not valid UTF-8 become \xNN (newline \n, tab \t). Backslashes stay, so a
/// second call changes nothing, and every layer can escape a text without trusting the layer before it.
/// At most `limit` bytes of the result are kept, then "..." follows. The cut is between words, unless that would drop
/// the whole text or more than 100 bytes; it is never inside a character or an escape.
[[nodiscard]] std::string escape_line(std::string_view text, std::size_t limit = 8192);

/// Like escape_line(), but omits the middle, because a sentence names its cause at its end.
[[nodiscard]] std::string abridge_line(std::string_view text, std::size_t limit);

/// The same escapes for values that a program reads back: backslashes are doubled, and nothing is cut.
[[nodiscard]] std::string escape_reversibly(std::string_view text);

/// Of the beginning of `text` that has nothing to escape but backslashes and the ASCII characters of `also`.
[[nodiscard]] std::size_t printable_length(std::string_view text, std::string_view also = {});

/// True if the whole text is valid UTF-8 (no surrogates, no overlong forms, up to U+10FFFF).
[[nodiscard]] bool is_utf8(std::string_view text);

}  // namespace duet
