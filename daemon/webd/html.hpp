// SPDX-License-Identifier: Apache-2.0
// Html: markup that can only be made from a literal and escaped values, so that names and agent output stay text.
#pragma once

#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "core/base/format.hpp"

namespace duet::web {

/// Safe between tags and inside a quoted attribute. Control characters besides tab and newline become U+FFFD.
[[nodiscard]] std::string escape_html(std::string_view text);

class Html {
  template <class Value>
  struct AsMarkup {
    using Type = std::string_view;
  };

 public:
  Html() = default;
  /// Each {} of the literal takes a value: Html as it is, a number in decimal, and any text escaped.
  template <class... Values>
  explicit Html(std::format_string<typename AsMarkup<Values>::Type...> literal, const Values&... values)
      : markup_{formatted(literal, markup_of(values)...)} {}

  Html& operator+=(const Html& more) {
    markup_ += more.markup_;
    return *this;
  }
  [[nodiscard]] bool empty() const { return markup_.empty(); }
  [[nodiscard]] std::string take() && { return std::move(markup_); }

 private:
  template <class Value>
  static std::string markup_of(const Value& value) {
    if constexpr (std::is_same_v<Value, Html>) {
      return value.markup_;
    } else if constexpr (std::is_integral_v<Value>) {
      return std::to_string(value);
    } else {
      return escape_html(value);
    }
  }

  std::string markup_;
};

}  // namespace duet::web
