// SPDX-License-Identifier: Apache-2.0
// What a row of the table of meta options provides.
#include "core/model/options/meta_options.hpp"

#include <algorithm>

#include "core/model/validation/option_review.hpp"
#include "tests/catch.hpp"

namespace duet {

TEST_CASE("meta options: each row is unique, and validates its values", "[model]") {
  for (const MetaOption& option : meta_options()) {
    CAPTURE(option.info.name);
    CHECK(meta_option(option.info.name) == &option);
    CHECK((option.info.default_value.empty() || option.allows(option.info.default_value)));
    if (option.scope == MetaScope::clone) continue;
    ClusterConfig config;
    config.primitives.push_back({"ip", {"ocf", "heartbeat", "IPaddr2"}, {}, {}, {}});
    config.primitives.back().meta.emplace(option.info.name, "?");
    CHECK(std::ranges::any_of(review_options(config), &Finding::is_error) == (option.info.name != "check-text"));
  }
}

}  // namespace duet
