// SPDX-License-Identifier: Apache-2.0
// formatted(): std::format with one copy of its machinery. With std::format itself, each batch of sources would compile
// the formatters of all types again.
#pragma once

#include <format>
#include <string>
#include <string_view>
#include <type_traits>

namespace duet {

/// What a value is passed as. All kinds of text become one type, so that calls share their instantiations.
template <class Value>
using Formatted = std::conditional_t<std::is_convertible_v<const Value&, std::string_view>, std::string_view, Value>;

[[nodiscard]] std::string format_erased(std::string_view pattern, std::format_args values);

/// For a pattern that is chosen at run time. It must fit the values.
template <class... Values>
[[nodiscard]] std::string formatted_unchecked(std::string_view pattern, Values... values) {
  return format_erased(pattern, std::make_format_args(values...));
}

/// As std::format: formatted("{} of {}", 1, name). The compiler checks the pattern.
template <class... Values>
[[nodiscard]] std::string formatted(std::format_string<Formatted<Values>...> pattern, const Values&... values) {
  return formatted_unchecked<Formatted<Values>...>(pattern.get(), values...);
}

}  // namespace duet
