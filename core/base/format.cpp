// SPDX-License-Identifier: Apache-2.0
// The one place that compiles the standard library's formatters.
#include "core/base/format.hpp"

namespace duet {

std::string format_erased(std::string_view pattern, std::format_args values) {
  return std::vformat(pattern, values);
}

}  // namespace duet
