// SPDX-License-Identifier: Apache-2.0
// One pass over the text: valid UTF-8 sequences are copied, everything else is written as an escape.
#include "core/base/escape.hpp"

#include <algorithm>
#include <cstdint>

#include "core/base/text.hpp"

namespace duet {

namespace {

/// Length of the valid UTF-8 sequence at `pos`, 0 if there is none (RFC 3629, table in section 4).
std::size_t sequence_length(std::string_view text, std::size_t pos) {
  const auto byte = [&](std::size_t i) -> std::uint8_t {
    return pos + i < text.size() ? static_cast<std::uint8_t>(text[pos + i]) : 0;
  };
  const auto tail = [&](std::size_t i) { return (byte(i) & 0xC0U) == 0x80U; };
  const std::uint8_t lead = byte(0);
  if (lead < 0x80) return 1;
  if (lead >= 0xC2 && lead <= 0xDF) return tail(1) ? 2 : 0;
  if (lead >= 0xE0 && lead <= 0xEF) {
    if ((lead == 0xE0 && byte(1) < 0xA0) || (lead == 0xED && byte(1) > 0x9F)) return 0;
    return tail(1) && tail(2) ? 3 : 0;
  }
  if (lead >= 0xF0 && lead <= 0xF4) {
    if ((lead == 0xF0 && byte(1) < 0x90) || (lead == 0xF4 && byte(1) > 0x8F)) return 0;
    return tail(1) && tail(2) && tail(3) ? 4 : 0;
  }
  return 0;
}

/// U+FFFE or U+FFFF
bool is_foreign_to_xml(std::string_view character) {
  return character == "\xEF\xBF\xBE" || character == "\xEF\xBF\xBF";
}

void append_escaped(std::string& out, std::uint8_t byte) {
  switch (byte) {
    case '\n':
      out += "\\n";
      return;
    case '\t':
      out += "\\t";
      return;
    case '\\':
      out += "\\\\";
      return;
    default:
      break;
  }
  out += "\\x" + to_hex({&byte, 1});
}

enum class Backslashes : std::uint8_t { kept, doubled };

/// Stops as soon as the result is longer than `enough`.
std::string escaped_prefix(std::string_view text, std::size_t enough, Backslashes backslashes) {
  std::string out;
  std::size_t pos = 0;
  while (pos < text.size() && out.size() <= enough) {
    const auto byte = static_cast<std::uint8_t>(text[pos]);
    const std::size_t length = sequence_length(text, pos);
    // U+0080 .. U+009F: a terminal takes U+009B for the beginning of a sequence, as ESC [.
    const bool c1 = length == 2 && byte == 0xC2 && static_cast<std::uint8_t>(text[pos + 1]) < 0xA0;
    if (c1 || is_foreign_to_xml(text.substr(pos, length))) {
      for (const char part : text.substr(pos, length)) append_escaped(out, static_cast<std::uint8_t>(part));
      pos += length;
    } else if (length == 0 || byte < 0x20 || byte == 0x7F || (byte == '\\' && backslashes == Backslashes::doubled)) {
      append_escaped(out, byte);
      ++pos;
    } else {
      out.append(text.substr(pos, length));
      pos += length;
    }
  }
  return out;
}

/// How many bytes to keep of an escaped line that is longer than `limit`.
std::size_t cut_position(std::string_view line, std::size_t limit) {
  constexpr std::size_t longest_word = 100;  // enough for a path; the beginning of a longer word says more than nothing
  const std::size_t blank = line.rfind(' ', limit);
  if (blank != std::string_view::npos && blank > 0 && limit - blank <= longest_word) return blank;
  std::size_t end = limit;
  while (end > 0 && (static_cast<std::uint8_t>(line[end]) & 0xC0U) == 0x80U) --end;
  const std::size_t escape = line.substr(0, end).rfind('\\');
  if (escape == std::string_view::npos) return end;
  return escape + (line[escape + 1] == 'x' ? 4U : 2U) > end ? escape : end;
}

}  // namespace

std::string escape_line(std::string_view text, std::size_t limit) {
  constexpr std::string_view mark = "...";
  const std::size_t with_mark = std::max(limit, limit + mark.size());  // the sum wraps around for npos
  std::string line = escaped_prefix(text, with_mark, Backslashes::kept);
  if (line.size() <= (line.ends_with(mark) ? with_mark : limit)) return line;
  line.resize(cut_position(line, limit));
  if (!line.ends_with(mark)) line += mark;
  return line;
}

std::string abridge_line(std::string_view text, std::size_t limit) {
  std::string line = escape_line(text, std::string::npos);
  if (line.size() <= limit) return line;
  const std::size_t tail = line.find(' ', line.size() - limit / 2);
  if (tail == std::string::npos) return escape_line(line, limit);
  return escape_line(line, limit - (line.size() - tail)) + line.substr(tail);
}

std::string escape_reversibly(std::string_view text) {
  return escaped_prefix(text, std::string::npos, Backslashes::doubled);
}

std::size_t printable_length(std::string_view text, std::string_view also) {
  std::size_t pos = 0;
  while (pos < text.size()) {
    const std::string_view one = text.substr(pos, sequence_length(text, pos));
    const bool ascii = (text[pos] >= ' ' && text[pos] <= '~') || also.find(text[pos]) != std::string_view::npos;
    if (!ascii && (one.empty() || escape_line(one) != one)) break;
    pos += one.size();
  }
  return pos;
}

bool is_utf8(std::string_view text) {
  std::size_t pos = 0;
  while (pos < text.size()) {
    const std::size_t length = sequence_length(text, pos);
    if (length == 0) return false;
    pos += length;
  }
  return true;
}

}  // namespace duet
