// SPDX-License-Identifier: Apache-2.0
// See setup_failure.hpp.
#include "cli/shell/setup_failure.hpp"

#include "core/base/format.hpp"

namespace duet::cli {

Failure failure_of(const Error& error) {
  Failure what = to_failure(error);
  if (error.id != MessageId::none) what.id = formatted("E{:02}", static_cast<unsigned>(error.id));
  return what;
}

}  // namespace duet::cli
