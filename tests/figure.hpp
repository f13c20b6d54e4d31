// SPDX-License-Identifier: Apache-2.0
// Times that tests measure. tools/lab/timing.py does the same for the tests in Python.
#pragma once

#include <chrono>
#include <cstdlib>
#include <iostream>
#include <string_view>

#include "platform/clock/clock.hpp"
#include "tests/catch.hpp"

namespace duet::test {

/// Prints a measured time. A busy machine adds to any time, so only `tools/bench --limits` judges it.
inline void figure(std::string_view name, Duration took, Duration limit) {
  using Milliseconds = std::chrono::duration<double, std::milli>;
  std::cout << name << ": " << Milliseconds{took}.count() << " ms (limit " << Milliseconds{limit}.count() << " ms)\n";
  const char* const judged = std::getenv("DUET_EXACT_LIMITS");
  if (judged != nullptr && *judged != '\0' && took > limit) FAIL_CHECK(name << " is above its limit");
}

template <class Work>
[[nodiscard]] Duration time_of(const Work& work) {
  const Instant begin = boot_now();
  work();
  return boot_now() - begin;
}

}  // namespace duet::test
