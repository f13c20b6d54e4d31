// SPDX-License-Identifier: Apache-2.0
// Tests a limit of a checker with a pair of traces that have one difference.
#pragma once

#include <string>
#include <string_view>

#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

namespace duet::checker {

/// The trace follows a join. It must pass with `inside` in place of its "@", and violate `id` with `outside`.
inline void check_limit(std::string_view id, const std::string& trace, const std::string& inside,
                        const std::string& outside) {
  const auto fails_with = [&](const std::string& text) {
    std::string script = both_up + trace;
    for (auto at = script.find('@'); at != std::string::npos; at = script.find('@')) script.replace(at, 1, text);
    return violates(id, script);
  };
  CAPTURE(trace, inside, outside);
  CHECK_FALSE(fails_with(inside));
  CHECK(fails_with(outside));
}

/// An event of n1 about the first boot of n2.
inline std::string against_b(const std::string& at, const std::string& event) {
  return at + " n1/a " + event + " cause=F1 target=2 target_boot=b\n";
}

}  // namespace duet::checker
