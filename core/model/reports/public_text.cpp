// SPDX-License-Identifier: Apache-2.0
// See public_text.hpp. The lists of phrases and command words are in public_phrases.cpp.
#include "core/model/reports/public_text.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/escape.hpp"
#include "core/base/limits.hpp"
#include "core/base/text.hpp"
#include "core/model/config/rule.hpp"
#include "core/model/options/meta_options.hpp"
#include "core/model/options/options.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/state/readiness.hpp"
#include "core/model/state/script_state.hpp"

namespace duet {

namespace {

/// Besides Duet's own options and properties. Readers need most of these to judge the cluster as root does.
constexpr std::string_view public_setting_names =
    // Of addresses and fence devices.
    "cidr_netmask missing-as-off missing_as_off nic notice port provides "
    // Of nodes.
    "datacenter location rack region room site standby zone "
    // Of commands, operations and Duet's own records.
    "after before confirm-within format group id influence kind kinds lifetime node role score score-attribute "
    "sequential summary symmetrical temporary-stop type wait";
constexpr auto public_setting_prefixes =
    std::to_array<std::string_view>({"#health", "master-", "tag.", "utilization."});

constexpr std::string_view decimal_digits = "0123456789";
constexpr std::size_t score_digits = 7;
constexpr std::size_t small_number_digits = 4;
constexpr std::size_t telling_beginning = 8;  ///< bytes; every message keeps more of a value

bool is_one_of(std::string_view word, std::string_view words) {
  for (std::size_t at = 0; at < words.size();) {
    const std::string_view one = words.substr(at, words.find(' ', at) - at);
    if (one == word) return true;
    at += one.size() + 1;
  }
  return false;
}

/// The longest beginning of `text` that has only letters, digits and the characters of `more`.
std::string_view leading_word(std::string_view text, std::string_view more = "_.@#-") {
  const auto fits = [more](char c) {
    const char lower = ascii_lower(c);
    return (lower >= 'a' && lower <= 'z') || (c >= '0' && c <= '9') || more.contains(c);
  };
  return {text.begin(), std::ranges::find_if_not(text, fits)};
}

std::string_view leading_run(std::string_view text, std::string_view characters) {
  return text.substr(0, text.find_first_not_of(characters));
}

/// "12", "-INFINITY", "1min30s"; empty if the text begins with no such number of at most `digits_max` digits.
std::string_view leading_number(std::string_view text, std::size_t digits_max) {
  constexpr std::string_view infinity = "INFINITY";
  const std::size_t sign = text.starts_with('-') ? 1 : 0;
  if (text.substr(sign).starts_with(infinity)) return text.substr(0, sign + infinity.size());
  std::size_t end = sign;
  std::size_t digits = 0;
  for (std::string_view run; !(run = leading_run(text.substr(end), decimal_digits)).empty();) {
    digits += run.size();
    end += run.size();
    for (const std::string_view unit : {"min", "ms", "s", "m", "h", "d"}) {
      if (!text.substr(end).starts_with(unit)) continue;
      end += unit.size();
      break;
    }
  }
  return digits > 0 && digits <= digits_max ? text.substr(0, end) : std::string_view{};
}

/// Of IPv4 or IPv6, with or without a prefix length.
std::string_view leading_address(std::string_view text) {
  const std::string_view four = leading_run(text, "0123456789./");
  if (std::ranges::count(four, '.') == 3) return four;
  const std::string_view six = leading_run(text, "0123456789abcdefABCDEF:/");
  return six.contains("::") || std::ranges::count(six, ':') == 7 ? six : std::string_view{};
}

std::string_view leading_url(std::string_view text) {
  if (!text.starts_with("http://") && !text.starts_with("https://") && !text.starts_with("tcp://")) return {};
  return text.substr(0, std::min(text.find(' '), text.find(": ")));
}

std::string_view leading_place(std::string_view text) {
  const std::string_view file = leading_word(text, "_.@/+-");
  if (!file.starts_with('/') || !text.substr(file.size()).starts_with(':')) return {};
  const std::string_view line = leading_number(text.substr(file.size() + 1), score_digits);
  return line.empty() ? line : text.substr(0, file.size() + 1 + line.size());
}

/// The length of the punctuation with which `text` begins, if that separates two clauses.
std::size_t joint_length(std::string_view text) {
  for (const std::string_view joint : {"; then ", ": ", "; ", ", ", ". ", " on ", " (", "(", ")", "\"", "..."}) {
    if (text.starts_with(joint)) return joint.size();
  }
  return 0;
}

bool is_option_name(std::string_view word) {
  if (word.starts_with("--")) return leading_run(word, "abcdefghijklmnopqrstuvwxyz-") == word;
  return word.size() == 2 && word.starts_with('-');
}

bool is_agent_reference(std::string_view word) {
  const std::size_t colon = word.find(':');
  return colon != std::string_view::npos && is_one_of(word.substr(0, colon), "lsb ocf service stonith systemd") &&
         leading_word(word, "_.@:-") == word;
}

bool is_own_option(std::string_view name) {
  const auto is_it = [name](const auto& option) { return option.name == name; };
  return meta_option(name) != nullptr || std::ranges::any_of(known_operation_options(), is_it) ||
         std::ranges::any_of(known_properties(),
                             [&](const PropertyInfo& info) { return is_it(info) || info.alias == name; });
}

void add_rule_attributes(const Rule& rule, std::set<std::string, std::less<>>& names) {
  names.insert(rule.attribute);
  for (const Rule& part : rule.parts) add_rule_attributes(part, names);
}

}  // namespace

bool is_public_setting(std::string_view name, std::string_view value) {
  if (name.empty() || is_one_of(name, "check-text check-url description")) return false;
  if (is_one_of(name, "ip ipaddr ipv6addr vip")) return leading_address(value) == value;
  const auto begins_name = [name](std::string_view prefix) { return name.starts_with(prefix); };
  if (is_own_option(name)) return !value.contains('=');  // a comma in place of a space
  if (name.starts_with("pcmk_") || name == "plug") return true;
  // An agent may mean something else by these names, such as a URL.
  return (is_one_of(name, public_setting_names) || std::ranges::any_of(public_setting_prefixes, begins_name)) &&
         leading_word(value, "_.:,+- ") == value;
}

Sentence words_of_own_agent(const std::string& message, const Attributes& parameters) {
  for (const auto& [name, value] : parameters) {
    if (is_public_setting(name, value) || PublicText{}.is_trivial(value) || leading_address(value) == value) continue;
    // The agent may have escaped the value, and cut it.
    if (message.contains(escape_line(value).substr(0, telling_beginning))) return quotation(message);
  }
  return vouched(message);
}

std::size_t end_of_argument(std::string_view typed, std::size_t at) {
  for (char quote = 0; at < typed.size() && (quote != 0 || typed[at] != ' '); ++at) {
    if (quote == 0 && typed[at] == '\\') {
      ++at;
    } else if (typed[at] == quote) {
      quote = 0;
    } else if (quote == 0 && (typed[at] == '\'' || typed[at] == '"')) {
      quote = typed[at];
    }
  }
  return std::min(at, typed.size());
}

std::string public_url(std::string_view url) {
  if (leading_url(url).empty()) return std::string{hidden_text};
  const std::size_t host = url.find("://") + 3;
  const std::size_t path = host + leading_word(url.substr(host), "_.:[]-").size();
  // A password before an '@' may contain a slash, so no part of such a URL is known to be the host.
  if (url.contains('@') || path == host) return std::string{url.substr(0, host)}.append(hidden_text);
  const std::string_view rest = url.substr(path);
  if (rest.empty() || rest == "/") return std::string{url};
  return std::string{url.substr(0, path)}.append("/").append(hidden_text);
}

PublicText::PublicText(const ClusterConfig& config) : names_{config.name} {
  const auto add_ids = [this](const auto&... lists) {
    const auto add_id = [this](const auto& object) { names_.insert(object.id); };
    (std::ranges::for_each(lists, add_id), ...);
  };
  add_ids(config.primitives, config.groups, config.clones, config.devices, config.alerts, config.locations,
          config.rules, config.colocations, config.orders);
  for (const Alert& alert : config.alerts) add_ids(alert.recipients);
  for (const Node& node : config.nodes) names_.insert(node.name);
  for (const FenceDevice& device : config.devices) names_.insert(device.agent);
  for (const Primitive& primitive : config.primitives) {
    names_.insert(primitive.agent.type);
    for (const char* option : {check_script_name, ready_test_name, ready_files_name}) {
      if (!primitive.meta.contains(option)) continue;
      for (const std::string& name : listed_names(primitive.meta.at(option))) names_.insert(name);
    }
  }
  for (const Tracker& tracker : trackers_of(config)) names_.insert(tracker.name);
  for (const NotifyLine& line : notify_lines(config)) {
    for (const auto& [state, name] : line.scripts) names_.insert(name);
  }
  for (const LocationRule& rule : config.rules) {
    rule_attributes_.insert(rule.score_attribute);
    if (const auto parsed = parse_rule(rule.expression)) add_rule_attributes(*parsed, rule_attributes_);
  }
  names_.insert(rule_attributes_.begin(), rule_attributes_.end());
}

bool PublicText::is_name(std::string_view word) const {
  constexpr std::string_view unit = ".service";
  return !word.empty() && (names_.contains(word) ||
                           (word.ends_with(unit) && names_.contains(word.substr(0, word.size() - unit.size()))));
}

bool PublicText::is_trivial(std::string_view value) const {
  return is_name(value) || leading_number(value, small_number_digits) == value ||
         is_one_of(ascii_lower(value), "true false yes no on off red yellow green unset");
}

std::string PublicText::attribute(std::string_view name, std::string_view value) const {
  if (is_script_attribute(name)) return std::string{value};
  const bool is_public = rule_attributes_.contains(name) || is_public_setting(name, value) || is_trivial(value);
  return std::string{is_public ? value : hidden_text};
}

std::optional<PublicText::Match> PublicText::match_hole(std::string_view hole, std::string_view text) const {
  const std::string_view word = leading_word(text);
  std::string_view found;
  if (hole == "word" || (hole == "name" && is_name(word)) || (hole == "trivial" && is_trivial(word))) found = word;
  if (hole == "author" && is_name(word.substr(word.rfind('@') + 1))) found = word;
  if (hole == "n") found = leading_number(text, score_digits);
  if (hole == "address") found = leading_address(text);
  if (hole == "path" && text.starts_with('/')) found = leading_word(text, "_.@/+-");
  if (hole == "place") found = leading_place(text);
  if (hole == "url") found = leading_url(text);
  if (hole == "command") found = text.substr(0, std::min(text.find("' by "), text.find("' is dropped")));
  if (found.empty()) return std::nullopt;
  if (hole == "command") return Match{found.size(), command(found)};
  return Match{found.size(), hole == "url" ? public_url(found) : std::string{found}};
}

/// The longest match of the phrase at the beginning of `text` that ends a clause.
std::optional<PublicText::Match> PublicText::match_phrase(std::string_view phrase, std::string_view text) const {
  const std::string_view literal = phrase.substr(0, phrase.find('{'));
  if (!text.starts_with(literal)) return std::nullopt;
  text.remove_prefix(literal.size());
  phrase.remove_prefix(literal.size());
  if (phrase.empty()) {
    if (!text.empty() && joint_length(text) == 0) return std::nullopt;
    return Match{literal.size(), std::string{literal}};
  }
  const std::string_view braces = phrase.substr(1, phrase.find('}') - 1);
  std::optional<Match> best;
  const auto go_on = [&](std::size_t length, std::string_view shown) {
    const auto rest = match_phrase(phrase.substr(braces.size() + 2), text.substr(length));
    if (!rest || (best && best->length >= literal.size() + length + rest->length)) return;
    best = {literal.size() + length + rest->length, std::string{literal}.append(shown).append(rest->shown)};
  };
  if (!braces.contains('|')) {
    if (const auto hole = match_hole(braces, text)) go_on(hole->length, hole->shown);
    return best;
  }
  for (std::size_t at = 0; at <= braces.size();) {
    const std::string_view choice = braces.substr(at, braces.find('|', at) - at);
    if (text.starts_with(choice)) go_on(choice.size(), choice);
    at += choice.size() + 1;
  }
  return best;
}

std::string PublicText::shown(const Sentence& text, std::string_view mark) const {
  return text.is_attributed() ? text.for_readers(mark) : sentence(text, hidden_as_unattributed);
}

std::string PublicText::sentence(std::string_view text, std::string_view mark) const {
  std::string shown;
  while (!text.empty()) {
    Match next{joint_length(text), std::string{text.substr(0, joint_length(text))}};
    for (const std::string_view phrase : public_phrases()) {
      if (auto match = match_phrase(phrase, text); match && match->length > next.length) next = std::move(*match);
    }
    // What follows an unknown clause may be a part of the same quotation.
    if (next.length == 0) {
      shown += mark;
      if (std::ranges::count(shown, '"') % 2 == 1) shown += '"';
      if (std::ranges::count(shown, '(') > std::ranges::count(shown, ')')) shown += ')';
      break;
    }
    shown += next.shown;
    text.remove_prefix(next.length);
  }
  return shown;
}

std::string PublicText::argument(std::string_view typed, bool is_id) const {
  const bool is_quoted = typed.starts_with('\'');
  const std::string_view word = is_quoted ? typed.substr(1, typed.size() - (typed.ends_with('\'') ? 2 : 1)) : typed;
  const std::string_view name = leading_word(word, "_.#-");
  const std::string_view rest = word.substr(name.size());
  if (name.empty() || !rest.starts_with('=')) {
    const bool is_public = is_one_of(ascii_lower(word), public_command_words()) || is_trivial(word) ||
                           is_option_name(word) || is_agent_reference(word) || (is_id && rest.empty());
    return std::string{is_public ? typed : hidden_text};
  }
  const std::string_view value = rest.substr(1);
  const std::string_view bare = trimmed_front(name, "-");
  if (is_public_setting(bare, value) || (is_name(bare) && is_trivial(value)) || value == "-") return std::string{typed};
  // Base64 ends like a name without a value, but has capitals.
  if (leading_run(value, "=") == value) return std::string{ascii_lower(name) == name ? typed : hidden_text};
  return std::string{name}.append("=").append(name == check_url_name ? public_url(value) : std::string{hidden_text});
}

std::string PublicText::command(std::string_view typed) const {
  if (typed.starts_with("first configuration") || typed.starts_with("rolled back")) return sentence(typed);
  std::string shown;
  std::size_t position = 0;  // among the words that are no options
  bool names_object = false;
  bool deletes = false;
  for (std::size_t at = 0; at < typed.size();) {
    // The command line quotes a user's parenthesis or semicolon, so a bare one is Duet's own.
    if (typed[at] == '(') {
      shown += sentence(typed.substr(at));
      break;
    }
    const std::size_t end = end_of_argument(typed, at);
    std::string_view word = typed.substr(at, end - at);
    const bool is_last = word.ends_with(';');
    word.remove_suffix(is_last ? 1 : 0);
    if (position == 0) names_object = is_one_of(word, "alert constraint resource stonith tag");
    // The id of an object that does not exist yet, or no longer, is not among the names.
    shown += argument(word, names_object && (position == 2 || deletes));
    shown.append(is_last ? ";" : "").append(end < typed.size() ? " " : "");
    deletes = !is_last && (deletes || (position == 1 && is_one_of(word, "delete remove")));
    position = is_last ? 0 : position + (word.starts_with('-') ? 0 : 1);
    at = end + 1;
  }
  return escape_line(shown, limits::command_length - 3);  // "..." may follow
}

}  // namespace duet
