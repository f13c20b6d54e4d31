// SPDX-License-Identifier: Apache-2.0
// See private_values.hpp.
#include "cli/render/private_values.hpp"

#include <algorithm>
#include <ranges>
#include <span>
#include <utility>

#include "cli/words/words.hpp"
#include "core/agentapi/kept_secrets.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/ip_address.hpp"
#include "core/base/text.hpp"
#include "core/model/config/scripts.hpp"
#include "core/model/options/service_check.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t telling_length = 4;  ///< anything shorter would be found everywhere
constexpr std::size_t shortest_piece = 6;
constexpr std::size_t longest_piece = 8;
constexpr std::size_t widest_gap = 32;  ///< between two words of a value: its punctuation, after two rounds of escaping

/// Besides those of PublicText. scrub() needs the names of secrets, to hide what follows them.
constexpr std::string_view common_report_words =
    "bin boot conf dev etc home lib libexec local log mnt opt proc root run sbin share srv sys tmp usr var "
    "auto daemon data default file heartbeat hidden http https info localhost main none notice ocf online offline "
    "server service systemd true false user warning yes "
    "debug disabled enabled force name state time timeout verbose version "
    "authorization cookie key pass passphrase passwd password pwd secret token";

struct ValueWord {
  std::size_t begin = 0;
  std::size_t end = 0;
  std::string lower;
};

bool is_word_byte(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

bool has_only(std::string_view text, std::string_view characters) {
  return text.find_first_not_of(characters) == std::string_view::npos;
}

/// Of an escape of C, JSON, a shell, a URL, XML or rsyslog with which `text` begins; 0 if there is none.
std::size_t escape_length(std::string_view text) {
  constexpr std::string_view hex = "0123456789abcdefABCDEF";
  constexpr std::string_view octal = "01234567";
  const auto is = [text](std::string_view lead, std::size_t count, std::string_view digits) {
    return text.starts_with(lead) && text.size() >= lead.size() + count &&
           has_only(text.substr(lead.size(), count), digits);
  };
  if (is("\\u", 4, hex)) return 6;
  if (is("\\x", 2, hex) || is("\\", 3, octal) || is("#0", 2, octal)) return 4;
  if (is("%", 2, hex)) return 3;
  if (is("\\", 1, "nrt")) return 2;
  for (const std::string_view other : {"&amp;", "&apos;", "&gt;", "&lt;", "&quot;", "$(printf"}) {
    if (text.starts_with(other)) return other.size();
  }
  return 0;
}

/// What looks like an escape may be none, as in USER%PASSWORD. So each text is read both ways.
std::vector<ValueWord> value_words(std::string_view text, bool skips_escapes) {
  std::vector<ValueWord> words;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t begin = at;
    while (at < text.size() && is_word_byte(text[at])) ++at;
    if (at > begin) {
      words.push_back({begin, at, ascii_lower(text.substr(begin, at - begin))});
    } else {
      const bool may_escape = skips_escapes && std::string_view{"\\%#&$"}.contains(text[at]);
      at += std::max(1UZ, may_escape ? escape_length(text.substr(at)) : 0);
    }
  }
  return words;
}

/// The word without the letter of a short option, as in -pPASSWORD; empty if it follows none.
std::string option_argument(std::string_view text, const ValueWord& word) {
  const std::string_view before = text.substr(0, word.begin);
  const bool is_option = before == "-" || before.ends_with(" -") || before.ends_with("'-") || before.ends_with("=-");
  return is_option ? word.lower.substr(1) : "";
}

void mark_range(std::vector<bool>& marks, std::size_t begin, std::size_t end) {
  for (; begin < end; ++begin) marks[begin] = true;
}

bool splits_a_word(std::string_view text, std::size_t at) {
  return at > 0 && at < text.size() && is_word_byte(text[at - 1]) && is_word_byte(text[at]);
}

void mark_literal(std::string_view text, std::string_view literal, bool within_words, std::vector<bool>& marks) {
  for (std::size_t at = text.find(literal); at != std::string_view::npos; at = text.find(literal, at + 1)) {
    const std::size_t end = at + literal.size();
    if (within_words || (!splits_a_word(text, at) && !splits_a_word(text, end))) mark_range(marks, at, end);
  }
}

std::string unquoted_argument(std::string_view typed) {
  std::string word;
  bool is_quoted = false;
  for (std::size_t at = 0; at < typed.size(); ++at) {
    if (typed[at] == '\'') {
      is_quoted = !is_quoted;
    } else {
      if (!is_quoted && typed[at] == '\\' && at + 1 < typed.size()) ++at;
      word += typed[at];
    }
  }
  return word;
}

bool is_setting_byte(char c) {
  return is_word_byte(c) || c == '_' || c == '-' || c == '.';
}

/// Without the dashes of an option, and without what an agent's environment puts before it.
std::string_view bare_setting_name(std::string_view name) {
  name = trimmed_front(name, "-");
  for (const std::string_view prefix : {"OCF_RESKEY_", "CRM_meta_"}) {
    if (name.starts_with(prefix)) name.remove_prefix(prefix.size());
  }
  return name;
}

/// The length of the longest of `values` with which `text` begins, as it is or within a shell's quotes.
std::size_t leading_value(std::string_view text, const std::set<std::string>& values) {
  std::size_t longest = 0;
  for (const std::string& value : values) {
    if (!text.starts_with(value.front())) continue;
    const std::string quoted = shell_word(" " + value);
    for (const std::string_view form :
         {std::string_view{value}, std::string_view{quoted}.substr(2, quoted.size() - 3)}) {
      if (text.starts_with(form) && !splits_a_word(text, form.size())) longest = std::max(longest, form.size());
    }
  }
  return longest;
}

/// The end of a value that begins at `value`. Quotes may be around it, or around NAME=VALUE from `name` on.
std::size_t end_of_unknown_value(std::string_view text, std::size_t name, std::size_t value) {
  text = text.substr(0, text.find('\n', value));
  if (name > 0 && text[name - 1] == '\'') {
    const std::size_t end = end_of_argument(text, name - 1);
    const std::size_t quote = text.rfind('\'', end - 1);
    return quote < value ? end : quote;
  }
  if (value < text.size() && (text[value] == '\'' || text[value] == '"')) return end_of_argument(text, value);
  const std::size_t end = std::min(text.find_first_of(" \t", value), text.size());
  return std::max(value, text.substr(0, end).find_last_not_of("'\",;:)]") + 1);
}

}  // namespace

void PrivateValues::add_setting(const std::string& name, const std::string& value) {
  if (is_script_meta(name) && !script_meta_fault(name, value)) {
    for (const auto& [setting, text] : read_settings(value).value_or(Attributes{})) {
      if (setting == "url" || setting == "text") add_setting(setting, text);
    }
    return;
  }
  if (value.empty() || value == hidden_text || is_secret_reference(value) || is_public_setting(name, value)) return;
  const bool has_public_host = name == check_url_name || name == "url" || name == "value";
  if (has_public_host && value.starts_with("http") && value.contains("://") && !value.contains('@')) {
    const std::size_t path = value.find_first_of("/?#", value.find("://") + 3);
    if (path < value.size() - 1) by_name_[""].insert(value.substr(path + 1));
    return;
  }
  by_name_[name].insert(value);
}

void PrivateValues::add_settings(const Attributes& settings) {
  for (const auto& [name, value] : settings) {
    public_.insert(name);
    if (is_public_setting(name, value)) public_.insert(value);
    if (is_secret(name) && !is_secret_reference(value)) add_secret(value);
    add_setting(name, value);
  }
}

void PrivateValues::add(const ClusterConfig& config) {
  const PublicText filter{config};
  public_.insert_range(filter.names());
  const auto add_agent = [this](const auto& object) {
    add_settings(object.parameters);
    add_settings(object.meta);
    for (const Operation& operation : object.operations) add_settings(operation.extra);
  };
  std::ranges::for_each(config.primitives, add_agent);
  std::ranges::for_each(config.devices, add_agent);
  for (const Group& group : config.groups) add_settings(group.meta);
  for (const Clone& clone : config.clones) add_settings(clone.meta);
  for (const Attributes* settings : {&config.properties, &config.resource_defaults, &config.operation_defaults})
    add_settings(*settings);
  for (const Node& node : config.nodes) {
    for (const auto& [name, value] : node.attributes) {
      if (is_secret(name) || filter.attribute(name, value) != value) add_settings({{name, value}});
    }
  }
  const auto add_receiver = [this](const auto& object) {
    add_setting("description", object.description);
    add_settings(object.options);
    add_settings(object.meta);
  };
  for (const Alert& alert : config.alerts) {
    add_receiver(alert);
    for (const AlertRecipient& recipient : alert.recipients) {
      add_receiver(recipient);
      add_setting("value", recipient.value);
    }
  }
}

void PrivateValues::add(const AttributeTable& attributes, const ClusterConfig& config) {
  const PublicText filter{config};
  for (const auto& [key, attribute] : attributes) {
    for (const auto& value : {attribute.newest.value, attribute.in_force}) {
      if (value && (is_secret(key.name) || filter.attribute(key.name, *value) != *value))
        add_settings({{key.name, *value}});
    }
  }
}

void PrivateValues::add_command(std::string_view typed) {
  for (std::size_t at = 0; at < typed.size();) {
    const std::size_t end = end_of_argument(typed, at);
    const std::string word = unquoted_argument(typed.substr(at, end - at));
    at = end + 1;
    const std::size_t equals = word.find('=');
    const std::string name = word.substr(0, equals);
    if (equals == std::string::npos || name.starts_with('-') || !std::ranges::all_of(name, is_setting_byte)) continue;
    // These words belong to commands, and name a node's score, a program or the file that has a secret.
    const std::string value = word.substr(equals + 1);
    const bool is_reference = is_secret(name) && (value == "-" || value.starts_with('@'));
    const bool is_score = public_.contains(name) && !by_name_.contains(name) && PublicText{}.is_trivial(value);
    if (!is_reference && !is_score && !(name == "path" && typed.contains("alert "))) add_setting(name, value);
  }
}

void PrivateValues::add_secret(std::string value) {
  if (value.size() < telling_length) return;
  by_name_[""].insert(value);
  secrets_.insert(std::move(value));
}

ValueMask::ValueMask(PrivateValues values) : values_{std::move(values)} {
  const auto add_common = [this](std::string_view text) {
    for (ValueWord& word : value_words(text, false)) common_.insert(std::move(word.lower));
  };
  std::ranges::for_each(public_phrases(), add_common);
  std::ranges::for_each(values_.public_, add_common);
  add_common(public_command_words());
  add_common(common_report_words);
  for (const std::string& value : values_.by_name_ | std::views::values | std::views::join) {
    if (is_list_of_names(value)) continue;
    for (const bool skips_escapes : {false, true}) learn_words(value, skips_escapes);
    learn_literal(value);
    for (const std::string_view field : split(value, " \t\n,'\"")) {
      learn_literal(field.substr(field.find('=') + 1));
      for (const std::string_view part : split(field, "=:@")) learn_literal(part);
    }
  }
}

bool ValueMask::is_list_of_names(std::string_view value) const {
  return std::ranges::all_of(split(value, " ,;"), [this](std::string_view field) {
    const std::size_t suffix = field.find_last_not_of("0123456789");  // a port or a prefix length
    const bool has_suffix = suffix != std::string_view::npos && (field[suffix] == '/' || field[suffix] == ':');
    return values_.public_.contains(std::string{field}) || net::parse_address(field) ||
           (has_suffix && net::parse_address(field.substr(0, suffix)));
  });
}

bool ValueMask::is_harmless(const std::string& word) const {
  return common_.contains(word) || (word.front() <= '9' && PublicText{}.is_trivial(word));
}

bool ValueMask::is_telling(const std::string& word) const {
  if (word.size() < telling_length || is_harmless(word)) return false;
  if (words_.contains(word)) return true;
  for (std::size_t length = shortest_piece; length <= longest_piece; ++length) {
    for (std::size_t at = 0; at + length <= word.size(); ++at) {
      if (pieces_.contains(word.substr(at, length))) return true;
    }
  }
  return false;
}

void ValueMask::learn_words(std::string_view value, bool skips_escapes) {
  const std::vector<ValueWord> words = value_words(value, skips_escapes);
  for (std::size_t i = 0; i < words.size(); ++i) {
    const ValueWord& word = words[i];
    const std::size_t gap = i == 0 ? 0 : words[i - 1].end;
    const std::size_t next = i + 1 == words.size() ? value.size() : words[i + 1].begin;
    for (const std::string& form : {word.lower, option_argument(value, word)}) {
      if (form.empty()) continue;
      Edges& edges = words_[form];
      const auto note = [](std::string& known, std::string_view punctuation) {
        for (const char c : punctuation) {
          if (!known.contains(c) && !std::string_view{" \t\n=,"}.contains(c)) known += c;
        }
      };
      note(edges.before, value.substr(gap, word.begin - gap));
      note(edges.after, value.substr(word.end, next - word.end));
      if (i + 1 < words.size()) pairs_.insert(form + ' ' + words[i + 1].lower);
      if (form.size() < shortest_piece || is_harmless(form)) continue;
      const std::size_t length = std::min(form.size(), longest_piece);
      for (std::size_t at = 0; at + length <= form.size(); ++at) pieces_.insert(form.substr(at, length));
    }
  }
}

void ValueMask::learn_literal(std::string_view part) {
  const std::vector<ValueWord> words = value_words(part, false);
  const bool is_plain = std::ranges::all_of(part, [](char c) { return is_setting_byte(c) || c == '/' || c == ':'; });
  // "--force" and "/tmp" are as common as their word, and "1.25" is in many a time.
  if (part.size() < (is_plain ? shortest_piece : telling_length) || (is_plain && words.size() == 1)) return;
  if (is_list_of_names(part) || part.contains(hidden_text)) return;
  if (std::ranges::none_of(words, [this](const ValueWord& word) { return is_telling(word.lower); }))
    literals_.emplace(part);
}

void ValueMask::mark_edges(std::string_view text, std::size_t begin, std::size_t end, const std::string& first,
                           const std::string& last, Marks& marks) const {
  const auto belongs = [this](const std::string& word, std::string Edges::*side, char c) {
    const auto edges = words_.find(word);
    return edges != words_.end() && (edges->second.*side).contains(c);
  };
  while (begin > 0 && belongs(first, &Edges::before, text[begin - 1])) --begin;
  while (end < text.size() && belongs(last, &Edges::after, text[end])) ++end;
  mark_range(marks, begin, end);
}

/// Looks at each run of words that are neighbours in a value too.
void ValueMask::mark_words(std::string_view text, bool skips_escapes, Marks& marks) const {
  std::vector<ValueWord> words = value_words(text, skips_escapes);
  for (ValueWord& word : words) {
    if (words_.contains(word.lower) || is_harmless(word.lower)) continue;
    if (std::string argument = option_argument(text, word); words_.contains(argument)) word.lower = std::move(argument);
  }
  const auto are_neighbours = [this](const ValueWord& one, const ValueWord& next) {
    return next.begin - one.end <= widest_gap && words_.contains(one.lower) &&
           pairs_.contains(one.lower + ' ' + next.lower);
  };
  for (std::size_t first = 0, last = 0; first < words.size(); first = ++last) {
    while (last + 1 < words.size() && are_neighbours(words[last], words[last + 1])) ++last;
    const std::span run{words.data() + first, last - first + 1};
    const bool is_long = run.size() > 1 && run.back().end - run.front().begin > telling_length;
    const auto tells = [&](const ValueWord& word) {
      return is_long ? !is_harmless(word.lower) : is_telling(word.lower);
    };
    if (std::ranges::any_of(run, tells))
      mark_edges(text, run.front().begin, run.back().end, run.front().lower, run.back().lower, marks);
  }
}

/// After NAME= any value is hidden, because it may be an earlier one. After NAME: or a blank, only a known one is.
void ValueMask::mark_named(std::string_view text, Marks& marks) const {
  constexpr std::size_t longest_joint = 6;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::size_t begin = at;
    while (at < text.size() && is_setting_byte(text[at])) ++at;
    const std::string_view name = bare_setting_name(text.substr(begin, at - begin));
    const auto known = name.empty() ? values_.by_name_.end() : values_.by_name_.find(name);
    if (known == values_.by_name_.end() || at == text.size()) continue;
    std::size_t value = at;
    std::size_t length = 0;
    while (length == 0 && value < std::min(text.size(), at + longest_joint) &&
           std::string_view{"=: \t'\"\\"}.contains(text[value])) {
      length = leading_value(text.substr(++value), known->second);
    }
    if (length > 0) {
      mark_range(marks, value, value + length);
    } else if (text[at] == '=') {
      const std::size_t end = end_of_unknown_value(text, begin, at + 1);
      if (!is_public_setting(name, text.substr(at + 1, end - at - 1))) mark_range(marks, at + 1, end);
    }
  }
}

bool ValueMask::has(std::string_view name, const std::string& value) const {
  const auto known = values_.by_name_.find(name);
  return known != values_.by_name_.end() && known->second.contains(value);
}

std::string ValueMask::hide(std::string_view text) const {
  Marks marks(text.size());
  for (const std::string& secret : values_.secrets_) mark_literal(text, secret, true, marks);
  for (const std::string& literal : literals_) mark_literal(text, literal, false, marks);
  mark_named(text, marks);
  for (std::size_t at = 0; at < text.size();) {
    const std::string_view line = text.substr(at, text.find('\n', at) - at);
    Marks of_line(line.size());
    mark_words(line, false, of_line);
    if (line.find_first_of("\\%#&") != std::string_view::npos) mark_words(line, true, of_line);
    for (const bool is_marked : of_line) {
      if (is_marked) marks[at] = true;
      ++at;
    }
    ++at;
  }
  std::string shown;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (!marks[at]) {
      shown += text[at];
    } else if (at == 0 || !marks[at - 1]) {
      shown += hidden_text;
    }
  }
  return shown;
}

}  // namespace duet::cli
