// SPDX-License-Identifier: Apache-2.0
// Result<T>: a value or an Error, which may not be ignored.
#pragma once

#include <expected>
#include <string>
#include <utility>

#include "core/base/error.hpp"

namespace duet {

template <class T>
using Result = std::expected<T, Error>;

/// Shorthand for `return fail(Errc::limit, "...")`.
[[nodiscard]] inline std::unexpected<Error> fail(Errc code, std::string what, std::string why = {},
                                                 std::string fix = {}) {
  return std::unexpected<Error>{Error{code, std::move(what), std::move(why), std::move(fix)}};
}

/// For DUET_TRY, whose value a caller may ignore. The library's operator* does not allow that.
template <class Expected>
decltype(auto) tried_value(Expected& result) {
  return *std::move(result);
}

}  // namespace duet

/// The value of a std::expected. If it holds an error, the enclosing function returns that error:
///     const Config config = DUET_TRY(read_config(path));
/// Use it once in a statement, because compilers evaluate arguments in different orders. A named result is copied.
#define DUET_TRY(...)                                                       \
  __extension__({                                                           \
    auto duet_tried = (__VA_ARGS__);                                        \
    if (!duet_tried) return std::unexpected(std::move(duet_tried.error())); \
    ::duet::tried_value(duet_tried);                                        \
  })
