// SPDX-License-Identifier: Apache-2.0
// Sentence: a text for root, together with the form that readers and the journal may get (ADR 0062).
#pragma once

#include <concepts>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/format.hpp"

namespace duet {

inline constexpr std::string_view hidden_text = "<hidden>";
/// Stands for a quotation. Readers need to know where the rest is.
inline constexpr std::string_view hidden_from_readers = "<hidden: root sees it in duet status and duet events>";
/// Stands for words of which nobody has said who wrote them. This release makes no such text, and tests see to that.
inline constexpr std::string_view hidden_as_unattributed = "<hidden: text of an earlier release; root sees it>";

/// As a string it is the whole text. What is made from a mere string is unattributed, and so is whatever contains such
/// a part: a mistake hides words, and shows none. Comparisons look only at the whole text.
class Sentence : public std::string {
 public:
  /// Stands for each quotation in public_form().
  static constexpr std::string_view gap = "<quotation>";

  Sentence() = default;
  Sentence(std::string text) : std::string{std::move(text)} {}
  Sentence(const char* text) : std::string{text} {}
  Sentence(std::string whole, std::string public_form)
      : std::string{std::move(whole)}, public_{std::move(public_form)} {}

  [[nodiscard]] bool is_attributed() const { return empty() || public_.has_value(); }
  /// Empty unless it is attributed.
  [[nodiscard]] std::string_view public_form() const { return public_ && !empty() ? *public_ : std::string_view{}; }
  /// With `mark` in place of each quotation.
  [[nodiscard]] std::string for_readers(std::string_view mark = hidden_from_readers) const;

  /// Applies `change`, which must add no quotation, to the text of each audience.
  template <class Change>
  [[nodiscard]] Sentence reworded(const Change& change) const {
    std::string whole = change(static_cast<const std::string&>(*this));
    if (!is_attributed()) return whole;
    return {std::move(whole), change(std::string{public_form()})};
  }
  /// As escape_line().
  [[nodiscard]] Sentence escaped(std::size_t limit) const;

  template <class Text>
  Sentence& operator+=(const Text& more) {
    if constexpr (std::same_as<Text, Sentence>) {
      append_sentence(more);
    } else {
      std::string::operator+=(more);
      public_.reset();
    }
    return *this;
  }

 private:
  void append_sentence(const Sentence& more);

  /// A copy, not positions in the text, so that no change of the string can make a quotation public.
  std::optional<std::string> public_;
};

/// For Duet's own words, numbers, addresses, and the names of objects, units, accounts and files.
[[nodiscard]] Sentence vouched(std::string_view text);
/// For what a user or another program has written.
[[nodiscard]] Sentence quotation(std::string_view text);
/// For a text in Duet's own words, apart from those of the `parts` that it repeats unchanged.
[[nodiscard]] Sentence vouched_around(std::string_view text, std::vector<Sentence> parts);

/// As formatted(). It takes no string, so each value must say who has written it.
template <class... Values>
requires((std::same_as<Values, Sentence> || std::integral<Values>)&&...) [[nodiscard]] Sentence
    worded(std::format_string<Formatted<Values>...> pattern, const Values&... values) {
  bool is_attributed = true;
  [[maybe_unused]] const auto public_value = [&]<class Value>(const Value& value) {
    if constexpr (std::integral<Value>) {
      return value;
    } else {
      is_attributed = is_attributed && value.is_attributed();
      return value.public_form();
    }
  };
  std::string whole = formatted_unchecked<Formatted<Values>...>(pattern.get(), values...);
  std::string shown = formatted_unchecked<Formatted<Values>...>(pattern.get(), public_value(values)...);
  return is_attributed ? Sentence{std::move(whole), std::move(shown)} : Sentence{std::move(whole)};
}

}  // namespace duet
