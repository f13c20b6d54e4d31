// SPDX-License-Identifier: Apache-2.0
// DUET_TRY: the value goes on, and an error ends the function.
#include "core/base/result.hpp"

#include <memory>

#include "tests/catch.hpp"

using namespace duet;

namespace {

Result<int> sum_of(const Result<void>& first, Result<std::unique_ptr<int>> second, int& steps) {
  DUET_TRY(first);
  ++steps;
  const auto number = DUET_TRY(std::move(second));
  return *number + ++steps;
}

}  // namespace

TEST_CASE("DUET_TRY: a value that can only be moved arrives, and the first error is returned at once", "[base]") {
  int steps = 0;
  CHECK(sum_of(fail(Errc::busy, "first"), fail(Errc::limit, "second"), steps).error().what == "first");
  CHECK(steps == 0);
  CHECK(sum_of({}, fail(Errc::limit, "second"), steps).error().what == "second");
  CHECK(steps == 1);
  CHECK(sum_of({}, std::make_unique<int>(10), steps) == 13);
}
