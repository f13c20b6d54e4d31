// SPDX-License-Identifier: Apache-2.0
// See rule.hpp.
#include "core/model/config/rule.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <compare>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet {

namespace {

constexpr std::array<std::string_view, 10> kind_words{"and", "or", "defined", "not_defined", "eq",
                                                      "ne",  "lt", "lte",     "gt",          "gte"};
constexpr std::array<std::string_view, 4> type_words{"string", "integer", "number", "version"};
/// Bounds the recursion of the parser and of everything that walks a rule.
constexpr std::size_t conditions_max = 32;

struct RuleToken {
  std::string text;
  bool quoted = false;
};

std::unexpected<Error> bad_rule(std::string why) {
  return fail(Errc::invalid_argument, "the rule cannot be read", std::move(why),
              "defined|not_defined ATTRIBUTE, or ATTRIBUTE eq|ne|lt|lte|gt|gte [TYPE] VALUE, joined by and, or, ( )");
}

Result<std::vector<RuleToken>> rule_tokens(std::string_view text) {
  std::vector<RuleToken> tokens;
  for (std::size_t at = 0; (at = text.find_first_not_of(" \t", at)) != std::string_view::npos;) {
    const bool quoted = text[at] == '"';
    const bool bracket = text[at] == '(' || text[at] == ')';
    const std::size_t end = quoted ? text.find('"', ++at) : bracket ? at + 1 : text.find_first_of(" \t()\"", at);
    if (quoted && end == std::string_view::npos) return bad_rule("a quotation mark is not closed");
    tokens.push_back({std::string{text.substr(at, end - at)}, quoted});
    at = quoted ? end + 1 : end;
  }
  return tokens;
}

class RuleParser {
 public:
  explicit RuleParser(std::vector<RuleToken> tokens) : tokens_{std::move(tokens)} {}

  Result<Rule> run() {
    auto rule = expression();
    if (rule && at_ < tokens_.size()) return unexpected("'and' or 'or'");
    return rule;
  }

 private:
  [[nodiscard]] bool is_next(std::string_view word) const {
    return at_ < tokens_.size() && !tokens_[at_].quoted && ascii_lower(tokens_[at_].text) == word;
  }
  bool accept(std::string_view word) { return is_next(word) && ++at_ > 0; }
  [[nodiscard]] bool is_word(std::size_t at) const {
    if (at >= tokens_.size()) return false;
    const std::string word = ascii_lower(tokens_[at].text);
    return tokens_[at].quoted || (word != "(" && word != ")" && word != "and" && word != "or");
  }
  std::optional<Rule::Kind> accept_kind(Rule::Kind first, Rule::Kind last) {
    for (auto kind = static_cast<std::size_t>(first); kind <= static_cast<std::size_t>(last); ++kind) {
      if (accept(kind_words.at(kind))) return static_cast<Rule::Kind>(kind);
    }
    return std::nullopt;
  }
  [[nodiscard]] std::unexpected<Error> unexpected(std::string_view wanted) const {
    if (at_ == tokens_.size()) return bad_rule(formatted("{} is missing at its end", wanted));
    return bad_rule(formatted("expected {}, not '{}'", wanted, escape_line(tokens_[at_].text, 80)));
  }

  Result<Rule> expression() {
    auto left = condition();
    while (left) {
      const auto kind = accept_kind(Rule::Kind::all, Rule::Kind::any);
      if (!kind) break;
      auto right = condition();
      if (!right) return right;
      if (left->kind != *kind) left = Rule{*kind, {std::move(*left)}};
      left->parts.push_back(std::move(*right));
    }
    return left;
  }

  Result<Rule> condition() {
    if (++conditions_ > conditions_max) return bad_rule(formatted("it has more than {} parts", conditions_max));
    if (accept("(")) {
      auto inner = expression();
      return !inner || accept(")") ? inner : unexpected("')'");
    }
    if (is_next("date") || is_next("date-spec")) {
      return fail(Errc::invalid_argument, "rules on dates are not supported", "placement never depends on a clock",
                  "for a temporary ban: duet resource ban ID NODE lifetime=TIME");
    }
    const auto test = accept_kind(Rule::Kind::defined, Rule::Kind::not_defined);
    if (!is_word(at_) || tokens_[at_].text.empty()) return unexpected("the name of an attribute");
    Rule rule{.attribute = tokens_[at_++].text};
    const auto kind = test ? test : accept_kind(Rule::Kind::eq, Rule::Kind::gte);
    if (!kind) return unexpected("eq, ne, lt, lte, gt or gte");
    rule.kind = *kind;
    if (test) return rule;
    for (const std::string_view type : type_words) {
      if (rule.type.empty() && is_word(at_ + 1) && accept(type)) rule.type = type;
    }
    if (!is_word(at_)) return unexpected("a value");
    rule.value = tokens_[at_++].text;
    return rule;
  }

  std::vector<RuleToken> tokens_;
  std::size_t at_ = 0;
  std::size_t conditions_ = 0;
};

/// As in Pacemaker, what follows the number is ignored: "8GB" is 8, and as an integer 9.5 is 9.
template <class Number>
std::optional<Number> number_in(std::string_view text) {
  if (text.starts_with('+')) text.remove_prefix(1);
  Number number{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc{} ? std::optional{number} : std::nullopt;
}

/// Missing components count as 0, so 1.2 equals 1.2.0.
std::vector<std::int64_t> version_in(std::string_view text) {
  std::vector<std::int64_t> parts;
  for (const char *at = text.data(), *end = at + text.size(); at < end; ++at) {
    at = std::from_chars(at, end, parts.emplace_back()).ptr;
    if (at == end || *at != '.') break;
  }
  while (!parts.empty() && parts.back() == 0) parts.pop_back();
  return parts;
}

std::partial_ordering compare_with_rule(const std::string& value, const Rule& rule) {
  if (rule.type == "version") return version_in(value) <=> version_in(rule.value);
  const bool is_equality = rule.kind == Rule::Kind::eq || rule.kind == Rule::Kind::ne;
  std::string_view type = rule.type;
  if (type.empty() && !is_equality) type = (value + rule.value).find('.') == std::string::npos ? "integer" : "number";
  if (type == "integer") {
    const auto whole = number_in<std::int64_t>(value);
    const auto whole_bound = number_in<std::int64_t>(rule.value);
    if (whole && whole_bound) return *whole <=> *whole_bound;
  }
  if (type == "number") {
    const auto real = number_in<double>(value);
    const auto real_bound = number_in<double>(rule.value);
    if (real && real_bound) return *real <=> *real_bound;
  }
  return ascii_lower(value) <=> ascii_lower(rule.value);
}

}  // namespace

Result<Rule> parse_rule(std::string_view text) {
  auto tokens = DUET_TRY(rule_tokens(text));
  return RuleParser{std::move(tokens)}.run();
}

std::string_view to_string(Rule::Kind kind) {
  return kind_words.at(static_cast<std::size_t>(kind));
}

std::string rule_word(std::string_view word) {
  const std::string lower = ascii_lower(word);
  const bool reserved = std::ranges::contains(kind_words, lower) || lower == "date" || lower == "date-spec";
  const bool plain = !word.empty() && !reserved && word.find_first_of(" \t()") == std::string_view::npos;
  return plain ? std::string{word} : formatted("\"{}\"", word);
}

std::string rule_text(const Rule& rule) {
  std::string text;
  for (const Rule& part : rule.parts) {
    if (!text.empty()) text += formatted(" {} ", to_string(rule.kind));
    text += part.parts.empty() ? rule_text(part) : formatted("({})", rule_text(part));
  }
  if (!rule.parts.empty()) return text;
  if (rule.kind < Rule::Kind::eq) return formatted("{} {}", to_string(rule.kind), rule_word(rule.attribute));
  return formatted("{} {} {}{}{}", rule_word(rule.attribute), to_string(rule.kind), rule.type,
                   rule.type.empty() ? "" : " ", rule_word(rule.value));
}

bool holds(const Rule& rule, const AttributeLookup& attribute) {
  const auto part_holds = [&](const Rule& part) { return holds(part, attribute); };
  const auto value = rule.parts.empty() ? attribute(rule.attribute) : std::nullopt;
  const auto order = value ? compare_with_rule(*value, rule) : std::partial_ordering::unordered;
  switch (rule.kind) {
    case Rule::Kind::all:
      return std::ranges::all_of(rule.parts, part_holds);
    case Rule::Kind::any:
      return std::ranges::any_of(rule.parts, part_holds);
    case Rule::Kind::defined:
      return value.has_value();
    case Rule::Kind::not_defined:
      return !value;
    case Rule::Kind::eq:
      return std::is_eq(order);
    case Rule::Kind::ne:
      return std::is_neq(order);
    case Rule::Kind::lt:
      return std::is_lt(order);
    case Rule::Kind::lte:
      return std::is_lteq(order);
    case Rule::Kind::gt:
      return std::is_gt(order);
    case Rule::Kind::gte:
      break;
  }
  return std::is_gteq(order);
}

}  // namespace duet
