// SPDX-License-Identifier: Apache-2.0
// See command_lines.hpp.
#include "cli/formats/command_lines.hpp"

#include <iconv.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <span>
#include <utility>

#include "cli/formats/size_limits.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/look_alikes.hpp"
#include "core/base/text.hpp"

namespace duet::cli {

namespace {

constexpr std::string_view line_blanks = " \t";
constexpr const char* save_as_utf8 = "save the file as UTF-8";

/// Windows PowerShell writes UTF-16 when it redirects an output.
Outcome<std::string> without_byte_order_mark(std::string_view text) {
  if (text.starts_with("\uFEFF")) return std::string{text.substr(3)};
  if (!text.starts_with("\xFF\xFE") && !text.starts_with("\xFE\xFF")) return std::string{text};
  std::string from{text};
  std::string to(2 * from.size(), '\0');
  char* in = from.data();
  char* out = to.data();
  std::size_t in_left = from.size();
  std::size_t out_left = to.size();
  iconv_t converter = ::iconv_open("UTF-8", "UTF-16");
  if (converter != reinterpret_cast<iconv_t>(-1)) {  // NOLINT: the library's value for an error
    ::iconv(converter, &in, &in_left, &out, &out_left);
    ::iconv_close(converter);
  }
  to.resize(to.size() - out_left);
  if (in_left == 0) return to;
  const auto line = static_cast<std::size_t>(std::ranges::count(to, '\n')) + 1;
  return failure(at_line(line, {.what = "it cannot be read as UTF-16", .fix = save_as_utf8}));
}

std::unexpected<Failure> beyond_limit(std::string_view whole, std::size_t most, std::string_view parts) {
  return failure({.code = Exit::data,
                  .what = formatted("the {} has more than {} {}", whole, most, parts),
                  .why = "no configuration needs that many",
                  .fix = "remove what is repeated, or " + size_limits_advice()});
}

/// A line ends with LF, with CR, or with LF after any number of CR.
Outcome<std::vector<std::string_view>> physical_lines(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
    lines.push_back(text.substr(0, end));
    text.remove_prefix(end);
    const std::size_t returns = std::min(text.find_first_not_of('\r'), text.size());
    const bool has_newline = text.substr(returns).starts_with('\n');
    text.remove_prefix(has_newline ? returns + 1 : returns);
    const std::size_t count = lines.size() + (!has_newline && returns > 1 ? returns - 1 : 0);
    if (count > file_lines_max) return beyond_limit("file", file_lines_max, "lines");
    lines.resize(count);
  }
  return lines;
}

/// Without the blanks around it, and without a comment that follows something.
std::string_view bare_line(std::string_view line) {
  line = trimmed_front(line, line_blanks);
  return line.substr(0, line.substr(0, line.find(" #")).find_last_not_of(line_blanks) + 1);
}

/// Two lines of an export that come as a pair.
class Bracket {
 public:
  Bracket(std::string_view begin, std::string_view end) : begin_{begin}, end_{end} {}

  /// Whether the line is one of the two.
  bool take(std::string_view line, std::size_t number) {
    if (line != begin_ && line != end_) return false;
    const bool begins = line == begin_;
    if (!fault_ && begins == (open_since_ != 0))
      fault_ = begins ? lacks_end() : cut_off(number, "ends here, but lacks its beginning");
    open_since_ = begins ? number : 0;
    return true;
  }
  [[nodiscard]] std::optional<Failure> fault() const { return fault_ || open_since_ == 0 ? fault_ : lacks_end(); }

 private:
  [[nodiscard]] Failure lacks_end() const {
    return cut_off(open_since_, formatted("begins here, but lacks the line '{}'", end_));
  }
  static Failure cut_off(std::size_t number, std::string_view how) {
    return at_line(number, {.what = formatted("the export is cut off: it {}", how),
                            .why = "commands may be missing or incomplete",
                            .fix = "export or copy it again; if it is complete, remove this line"});
  }

  std::string_view begin_;
  std::string_view end_;
  std::size_t open_since_ = 0;
  std::optional<Failure> fault_;
};

bool begins_command(std::string_view line) {
  line = trimmed_front(line, line_blanks);
  if (constexpr std::string_view sudo = "sudo "; line.starts_with(sudo)) line.remove_prefix(sudo.size());
  return line.starts_with("duet ") || line.starts_with("pcs ");
}

/// Reads the words of one command, which may go on over several lines.
class WordSplitter {
 public:
  /// Error: without the number of the line.
  Outcome<void> take(std::string_view line) {
    if (line.contains('\0')) {
      return failure({.what = "it is binary data, or UTF-16 without a byte order mark", .fix = save_as_utf8});
    }
    goes_on_ = false;
    for (rest_ = line; !rest_.empty();) {
      DUET_TRY(quote_ == '\'' ? in_single_quotes() : quote_ == '"' ? in_double_quotes() : outside_of_quotes());
      if (words_.size() > command_words_max) return beyond_limit("command", command_words_max, "words");
    }
    if (goes_on_) return {};
    if (quote_ != 0) {
      add('\n');
      goes_on_ = true;
      return {};
    }
    end_word();
    if (std::ranges::all_of(words_, is_utf8)) return {};
    return failure({.what = "it is not UTF-8 text", .fix = save_as_utf8});
  }
  /// The quote that is open, or 0.
  [[nodiscard]] char quote() const { return quote_; }
  [[nodiscard]] bool goes_on() const { return goes_on_; }
  [[nodiscard]] std::vector<std::string> words() { return std::exchange(words_, {}); }

 private:
  static std::unexpected<Failure> shell_syntax(char character) {
    return failure({.what = formatted("'{}' is syntax of the shell", character),
                    .why = "the file is read without a shell: it has one command a line, and no variables",
                    .fix = "if it belongs to a value, put that value in single quotes"});
  }
  char next() {
    const char character = rest_.front();
    rest_.remove_prefix(1);
    return character;
  }
  void add(char character) { (word_ ? *word_ : word_.emplace()) += character; }
  void end_word() {
    if (word_) words_.push_back(*std::exchange(word_, {}));
  }
  [[nodiscard]] bool is_rest_blank() const {
    const std::size_t first = rest_.find_first_not_of(line_blanks);
    return first == std::string_view::npos || (first > 0 && rest_[first] == '#');
  }

  Outcome<void> in_single_quotes() {
    const char character = next();
    character == '\'' ? void(quote_ = 0) : add(character);
    return {};
  }

  /// shell_word() writes a control character as $(printf '\033'). The dollar has been read.
  bool take_printed_byte() {
    constexpr std::string_view before = "(printf '\\";
    constexpr std::size_t digits = 3;
    if (!rest_.starts_with(before) || rest_.size() < before.size() + digits) return false;
    const std::string_view number = rest_.substr(before.size(), digits);
    unsigned char byte = 0;
    const auto read = std::from_chars(number.begin(), number.end(), byte, 8);
    if (read.ptr != number.end() || byte == 0 || !rest_.substr(before.size() + digits).starts_with("')")) return false;
    add(static_cast<char>(byte));
    rest_.remove_prefix(before.size() + digits + 2);
    return true;
  }

  Outcome<void> in_double_quotes() {
    const char character = next();
    if (character == '"') {
      quote_ = 0;
    } else if (character == '\\' && rest_.empty()) {
      goes_on_ = true;
    } else if (character == '\\' && rest_.find_first_of("$`\"\\") == 0) {
      add(next());
    } else if (character == '`' || (character == '$' && rest_.find_first_of("\" ") != 0)) {
      if (character == '`' || !take_printed_byte()) return shell_syntax(character);
    } else {
      add(character);
    }
    return {};
  }

  Outcome<void> outside_of_quotes() {
    constexpr std::size_t look_alike_size = 3;
    const std::string_view ahead = rest_.substr(rest_.starts_with('\\') ? 1 : 0, look_alike_size);
    if (!ahead.empty() && static_cast<unsigned char>(ahead.front()) >= 0x80 &&
        name_look_alikes(ahead).starts_with('<')) {
      const std::string name = name_look_alikes(ahead);
      return failure({.what = formatted("it has a {} outside of quotes", name.substr(1, name.find('>') - 1)),
                      .fix = "type a plain blank, quote or hyphen instead, or put the value in single quotes"});
    }
    const char character = next();
    if (line_blanks.contains(character)) {
      end_word();
    } else if ((character == '#' && !word_) || (character == ';' && is_rest_blank())) {  // pcs exports with ';'
      rest_ = {};
    } else if (character == '\'' || character == '"') {
      quote_ = character;
      if (!word_) word_.emplace();
    } else if (character == '\\') {
      return after_backslash();
    } else if (std::string_view{"|&;<>(){}$`"}.contains(character) || (character == '~' && !word_)) {
      return shell_syntax(character);
    } else if (static_cast<unsigned char>(character) < ' ') {
      return failure({.what = "it has the control character " + escape_line({&character, 1}), .fix = "remove it"});
    } else {
      add(character);
    }
    return {};
  }

  Outcome<void> after_backslash() {
    goes_on_ = rest_.empty();
    if (goes_on_) return {};
    if (is_rest_blank()) {
      return failure({.what = "a blank follows the backslash, so the line is not continued",
                      .fix = "make the backslash the last character of the line"});
    }
    add(next());
    return {};
  }

  std::string_view rest_;
  std::vector<std::string> words_;
  std::optional<std::string> word_;
  char quote_ = 0;
  bool goes_on_ = false;
};

std::string_view program_of(std::string_view word) {
  return word.contains('=') ? "" : word.substr(word.rfind('/') + 1);
}

Outcome<void> drop_program_name(std::vector<std::string>& words) {
  const auto own = std::ranges::find_if(
      words, [](const std::string& word) { return program_of(word) == "duet" || program_of(word) == "pcs"; });
  const std::string& first = words.front();
  // The rights are those of `apply`, so a plain sudo changes nothing.
  const auto expected = words.begin() + (program_of(first) == "sudo" && own != words.end() ? 1 : 0);
  if (own != expected) {
    return failure(
        {.what = formatted("it begins with {}, not with 'duet' or 'pcs'", cited(first.substr(0, first.find('=')))),
         .why = "the file is read without a shell, and runs no other program",
         .fix = own != words.end() ? formatted("remove all that stands before '{}'", program_of(*own))
                                   : "remove it; if it continues the line before, end that line with a backslash"});
  }
  words.erase(words.begin(), own + 1);
  return {};
}

/// The words as they are written, with their quotes.
std::vector<std::string_view> written_words(std::string_view command) {
  std::vector<std::string_view> words;
  char quote = 0;
  for (std::size_t begin = 0, at = 0; at <= command.size(); ++at) {
    if (at == command.size() || (quote == 0 && command[at] == ' ')) {
      words.push_back(command.substr(begin, at - begin));
      begin = at + 1;
    } else if (quote != 0) {
      if (command[at] == quote) quote = 0;
    } else if (command[at] == '\\') {
      ++at;
    } else if (command[at] == '\'' || command[at] == '"') {
      quote = command[at];
    }
  }
  return words;
}

/// The columns that the first word needs. A keyword stays with the word after it, and an operation with its options.
std::size_t needed_columns(std::span<const std::string_view> words) {
  constexpr auto keywords = std::to_array<std::string_view>({"op", "meta", "options", "--group"});
  std::size_t columns = words.front().size();
  if (!std::ranges::contains(keywords, words.front())) return columns;
  for (std::size_t i = 1; i < words.size() && (i == 1 || (words.front() == "op" && words[i].contains('='))); ++i)
    columns += 1 + words[i].size();
  return columns;
}

}  // namespace

std::string command_text(std::string_view command) {
  std::string text;
  // shell_word() leaves a newline only between single quotes, where two more of them change nothing.
  for (const char c : command) text += c == '\n' ? std::string_view{"\n''"} : std::string_view{&c, 1};
  return text + '\n';
}

std::string wrapped_command_text(std::string_view command, std::size_t margin) {
  const std::size_t width = 98 - margin;  // before the blank and the backslash
  const std::vector<std::string_view> words = written_words(command);
  std::string text;
  std::string line{words.front()};
  for (auto rest = std::span{words}.subspan(1); !rest.empty(); rest = rest.subspan(1)) {
    if (line.size() + 1 + needed_columns(rest) > width) text += command_text(std::exchange(line, "   ") + " \\");
    line += ' ';
    line += rest.front();
  }
  return text + command_text(line);
}

Failure at_line(std::size_t number, Failure what) {
  what.code = Exit::data;
  what.what = formatted("line {}: {}", number, what.what);
  return what;
}

Outcome<std::vector<CommandLine>> read_command_lines(std::string_view text, Ends ends) {
  const auto plain = DUET_TRY(without_byte_order_mark(text));
  std::vector<CommandLine> commands;
  WordSplitter splitter;
  bool has_frame = false;
  Bracket frame{frame_begin, frame_end};
  Bracket comments{export_begin, export_end};
  // A cut also spoils the last line, but the error must name the cause.
  const auto cut_or = [&](auto otherwise) -> Outcome<std::vector<CommandLine>> {
    const auto cut = frame.fault() ? frame.fault() : comments.fault();
    if (cut && ends == Ends::both) return failure(*cut);
    return otherwise;
  };
  std::size_t number = 0;
  std::size_t first = 0;
  std::size_t quote_line = 0;  // where the open quote began
  std::size_t all_words = 0;
  const std::vector<std::string_view> lines = DUET_TRY(physical_lines(plain));
  const auto open_quote = [&] {
    const std::string remark = look_alike_remark(lines[quote_line - 1], 1);
    return failure(at_line(quote_line, {.what = formatted("the quote {} is not closed{}", splitter.quote(), remark)}));
  };
  for (const std::string_view line : lines) {
    ++number;
    // A value may have several lines, but two stray quotes must not swallow the commands between them.
    if (splitter.quote() == 0) quote_line = number;
    if (splitter.quote() != 0 && begins_command(line)) return open_quote();
    if (!splitter.goes_on()) first = number;
    const std::string_view bare = bare_line(line);
    if (!splitter.goes_on() && (frame.take(bare, number) || comments.take(bare, number) || bare == "set -e")) {
      has_frame = has_frame || bare == frame_begin || bare == export_end;
      continue;
    }
    const auto refuse = [&](std::unexpected<Failure> why) -> Outcome<std::vector<CommandLine>> {
      return number == lines.size() ? cut_or(std::move(why)) : std::move(why);
    };
    if (auto good = splitter.take(line); !good)
      return refuse(quote_line < number && splitter.quote() != 0 ? open_quote()
                                                                 : failure(at_line(number, good.error())));
    if (splitter.goes_on()) continue;
    std::vector<std::string> words = splitter.words();
    if (words.empty()) continue;
    if (auto good = drop_program_name(words); !good) return refuse(failure(at_line(first, good.error())));
    all_words += words.size();
    if (all_words > file_words_max) return beyond_limit("file", file_words_max, "words");
    if (commands.size() == commands_max) return beyond_limit("file", commands_max, "commands");
    commands.push_back({first, std::move(words)});
  }
  // An open quote may have swallowed the end of the frame.
  if (splitter.quote() != 0) return quote_line == number ? cut_or(open_quote()) : open_quote();
  if (splitter.goes_on())
    return cut_or(failure(at_line(number, {.what = "it is continued with a backslash, but the file ends there"})));
  if (!commands.empty() || has_frame) return cut_or(std::move(commands));  // an empty cluster exports only the frame
  return cut_or(failure({.code = Exit::data,
                         .what = "it is empty, or has only comments",
                         .fix = "to begin with the cluster's configuration: duet export cmd >FILE"}));
}

}  // namespace duet::cli
