// SPDX-License-Identifier: Apache-2.0
// See statements.hpp.
#include "core/keepalived/statements.hpp"

#include <algorithm>

#include "core/base/crc32c.hpp"
#include "core/base/format.hpp"
#include "core/base/look_alikes.hpp"
#include "core/base/text.hpp"

namespace duet::keepalived {

namespace {

std::vector<std::string> plain_words(std::string_view text) {
  std::vector<std::string> words;
  while (!(text = trimmed_front(text)).empty()) {
    const bool is_quoted = text.starts_with('"');
    if (is_quoted) text.remove_prefix(1);
    words.emplace_back(text.substr(0, text.find_first_of(is_quoted ? "\"" : " \t\r\"")));
    text.remove_prefix(std::min(text.size(), words.back().size() + (is_quoted ? 1 : 0)));
  }
  return words;
}

/// keepalived would skip such a line or misread it, which is never what was meant.
Result<void> check_characters(const Line& line) {
  const std::string remark = look_alike_remark(std::string_view{line.text}.substr(0, line.text.find('"')), 1);
  if (remark.empty() || line.text.starts_with("auth_pass ")) return {};
  return fail_at(line.place, Errc::invalid_argument, remark.substr(2),
                 "type that character again; keepalived does not understand it either");
}

}  // namespace

Result<std::vector<Statement>> statements_of(std::vector<Line> lines, Findings& findings) {
  Statement root;
  std::vector<Statement*> open{&root};
  for (Line& line : lines) {
    std::vector<Statement>& block = open.back()->block;
    if (line.text == "{") {
      if (block.empty() || block.back().has_block) {
        return fail_at(line.place, Errc::invalid_argument, "a '{' follows no keyword",
                       "if this is a template, import the file that is made from it");
      }
      if (open.size() > most_depth) {
        return fail_at(line.place, Errc::limit, formatted("blocks are nested more than {} deep", most_depth),
                       "look for missing '}'");
      }
      block.back().has_block = true;
      open.push_back(&block.back());
    } else if (line.text != "}") {
      DUET_TRY(check_characters(line));
      std::vector<std::string> words = plain_words(line.text);
      if (!words.empty()) block.push_back({std::move(line.place), std::move(line.text), std::move(words)});
    } else if (open.size() > 1) {
      open.pop_back();
    } else {
      findings.push_back({Fate::no_effect, line.place, "}: it closes no block"});
    }
  }
  if (open.size() > 1) {
    note(findings, Fate::differs, *open[1],
         "it lacks a '}', so it ends with the file. Make sure that the file is whole");
  }
  return std::move(root.block);
}

void note(Findings& findings, Fate fate, const Statement& statement, std::string_view text) {
  findings.push_back({fate, statement.place, formatted("{}: {}", statement.keyword(), text)});
}

std::optional<int> number_in(const Statement& statement, std::size_t index, int least, int most, Findings& findings) {
  const std::string_view word = statement.word(index);
  const auto number = parse_between(word.substr(word.starts_with('+') ? 1 : 0), least, most);
  if (!number) note(findings, Fate::lost, statement, formatted("'{}' is no number from {} to {}", word, least, most));
  return number;
}

std::optional<Duration> seconds_in(const Statement& statement, Findings& findings) {
  const std::string_view word = statement.word(1);
  const std::string_view whole = word.substr(0, word.find('.'));
  const std::string fraction = formatted("{}000", word.substr(std::min(word.size(), whole.size() + 1)));
  const auto seconds = parse_between(formatted("0{}", whole), 0, 24 * 3600);
  if (word.empty() || !seconds || fraction.find_first_not_of("0123456789") != std::string::npos) {
    note(findings, Fate::lost, statement, formatted("'{}' is no number of seconds up to a day", word));
    return std::nullopt;
  }
  return *seconds * 1s + parse_number<int>(fraction.substr(0, 3)).value_or(0) * 1ms;
}

bool is_on(const Statement& statement) {
  const std::string_view value = statement.word(1);
  return value != "false" && value != "off" && value != "no";
}

std::string plain_name(std::string_view name) {
  constexpr std::size_t longest = 40;
  const auto is_letter = [](char c) { return (ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z') || c == '_'; };
  std::string plain{name.substr(0, longest)};
  for (char& c : plain) c = is_letter(c) || (c >= '0' && c <= '9') || c == '.' ? c : '-';
  if (plain != name) plain = formatted("{}-{:08x}", plain.substr(0, longest - 9), crc32c(as_bytes(name)));
  return !plain.empty() && is_letter(plain.front()) ? plain : "vrrp-" + plain;
}

}  // namespace duet::keepalived
