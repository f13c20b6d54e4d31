// SPDX-License-Identifier: Apache-2.0
// The review finds more than validate(), and never makes a configuration invalid. The kinds of finding are tested
// through the command line, in tests/unit/cli/change_review_test.cpp.
#include "core/model/validation/option_review.hpp"

#include <algorithm>

#include "tests/catch.hpp"
#include "tests/unit/core/model/valid.hpp"

namespace duet {

TEST_CASE("option review: an unreadable value is an error, an option without effect a warning", "[model]") {
  ClusterConfig config = test::valid_config();
  CHECK(review_options(config).empty());
  config.primitives[0].meta = {{"container-attribute-target", "host"}, {"description", "x"}, {"is-managed", "flase"}};
  const auto found = review_options(config);
  REQUIRE(found.size() == 2);
  CHECK_FALSE(found[0].is_error());
  CHECK(found[1].is_error());
  CHECK(found[1].fix == "true or false");
  CHECK(std::ranges::none_of(validate(config), &Finding::is_error));
}

}  // namespace duet
