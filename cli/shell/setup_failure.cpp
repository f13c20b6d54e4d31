// SPDX-License-Identifier: Apache-2.0
// See setup_failure.hpp.
#include "cli/shell/setup_failure.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>

#include "core/base/escape.hpp"

namespace duet::cli {

namespace {

/// The only code here that reads the text of an error. An older duet-admind, on either node, sends no message id. It
/// also splits sentences into `what` and `why` ("server4", "is not paired with this node"), as do some errors that
/// duet-admind relays from duetd and duet-execd.
Error with_text_fallbacks(Error error) {
  constexpr auto ids = std::to_array<std::pair<std::string_view, MessageId>>({
      {"(connection refused)", MessageId::connection_refused},
      {"(time-out)", MessageId::connection_timed_out},
      {"the cluster link would talk to itself", MessageId::loopback_address},
      {" refused the code", MessageId::code_refused},
  });
  for (const auto& [words, id] : ids) {
    if (error.id != MessageId::none) break;
    if (error.what.find(words) != std::string::npos || error.why == words) error.id = id;
  }
  constexpr auto verbs =
      std::to_array<std::string_view>({"is ", "has ", "does ", "did ", "names ", "cannot ", "no longer "});
  if (std::any_of(verbs.begin(), verbs.end(), [&](std::string_view verb) { return error.why.starts_with(verb); })) {
    error.what += " " + error.why;
    error.why.clear();
  }
  return error;
}

}  // namespace

Failure failure_of(const Error& error) {
  const Error complete = with_text_fallbacks(error);
  Failure what = to_failure(complete);
  if (complete.id != MessageId::none) what.id = fmt::format("E{:02}", static_cast<unsigned>(complete.id));
  return what;
}

}  // namespace duet::cli
