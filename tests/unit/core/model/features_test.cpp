// SPDX-License-Identifier: Apache-2.0
// The floor, and the table of what is newer.
#include "core/model/features.hpp"

#include "tests/catch.hpp"

namespace duet::test {

TEST_CASE("features: the table has only what is newer than the floor, and each minor up to that a release", "[model]") {
  for (const FeatureInfo& info : feature_table()) {
    CHECK(info.first_minor > oldest_minor);
    CHECK(info.first_minor <= stream_minor);
  }
  for (std::uint16_t minor = 1; minor < stream_minor; ++minor) CHECK_FALSE(release_of_minor(minor).empty());
  CHECK(release_of_minor(oldest_minor) == oldest_release);
}

}  // namespace duet::test
