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

}  // namespace duet
