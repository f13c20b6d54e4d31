// SPDX-License-Identifier: Apache-2.0
// Words: splitting, joining, nearness.
#include "cli/words/words.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/limits.hpp"
#include "core/base/text.hpp"
#include "core/model/similar.hpp"

namespace duet::cli {

namespace {

bool is_letter(char c) {
  return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || c == '_';
}
bool is_digit(char c) {
  return c >= '0' && c <= '9';
}
}  // namespace

std::string nearest(std::string_view typed, const std::vector<std::string>& candidates) {
  constexpr std::size_t longest_word = 200;  // what is longer is no misspelling, and would only cost time
  if (typed.size() > longest_word) return {};
  const std::string word = ascii_lower(typed);
  std::vector<std::string> lowered;
  lowered.reserve(candidates.size());
  for (const std::string& candidate : candidates) lowered.push_back(ascii_lower(candidate));
  auto best = std::ranges::find(lowered, duet::nearest(word, {lowered.begin(), lowered.end()}));
  // "netmask" for cidr_netmask. A shorter word is a part of too many others.
  const auto has_word = [&](const std::string& one) { return one.starts_with(word) || one.ends_with(word); };
  if (best == lowered.end() && word.size() >= 4 && std::ranges::count_if(lowered, has_word) == 1)
    best = std::ranges::find_if(lowered, has_word);
  return best == lowered.end() ? "" : candidates[static_cast<std::size_t>(best - lowered.begin())];
}

std::string did_you_mean(std::string_view typed, const std::vector<std::string>& candidates) {
  const std::string best = nearest(typed, candidates);
  return best.empty() ? "" : "did you mean '" + best + "'?";
}

std::optional<std::pair<std::string, std::string>> name_value(std::string_view text) {
  const auto at = text.find('=');
  if (at == std::string_view::npos || at == 0) return std::nullopt;
  return std::pair{std::string{text.substr(0, at)}, std::string{text.substr(at + 1)}};
}

std::string on_one_line(std::string_view command) {
  std::string line;
  for (const char c : command) line += c == '\n' ? std::string{R"('$'\n'')"} : std::string{c};
  return line;
}

bool is_id(std::string_view text) {
  if (text.empty() || text.size() > limits::id_length || !is_letter(text.front())) return false;
  return std::all_of(text.begin(), text.end(),
                     [](char c) { return is_letter(c) || is_digit(c) || c == '.' || c == '-'; });
}

std::string cited(std::string_view text) {
  constexpr std::size_t shown = 60;
  return "'" + escape_line(text, shown) + "'";
}

}  // namespace duet::cli
