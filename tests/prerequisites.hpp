// SPDX-License-Identifier: Apache-2.0
// Skips a test case on a machine that lacks what it needs. Version 2 of Catch2 knows no skips, so the case ends without
// a failure and prints a line, by which tools/test counts it as skipped.
#pragma once

#include <unistd.h>

#include <cstdlib>
#include <iostream>
#include <string_view>

#include "tests/catch.hpp"

namespace duet::test {

/// Ends the current test case unless `available`; a fixture's constructor may call it. `what` follows the word "needs".
/// With DUET_TEST_STRICT in the environment the case fails instead.
inline void skip_unless(bool available, std::string_view what) {
  if (available) return;
  const char* const strict = std::getenv("DUET_TEST_STRICT");
  if (strict != nullptr && *strict != '\0') FAIL("needs " << what);
  std::cout << "\nSKIPPED " << Catch::getResultCapture().getCurrentTestName() << ": needs " << what << '\n'
            << std::flush;
  throw Catch::TestFailureException{};  // Catch2 only ends the case; a failure is counted by its assertion
}

inline void skip_unless_root() {
  skip_unless(geteuid() == 0, "root");
}

}  // namespace duet::test
