// SPDX-License-Identifier: Apache-2.0
// The merge of two configurations. The tests of cib-push have the cases of each kind of object.
#include "core/admin/merge.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("merge_configs: a value is that of the side that has changed it", "[admin][merge]") {
  const auto with = [](const std::string& value) {
    ClusterConfig config;
    if (!value.empty()) config.properties["name"] = value;
    return config;
  };
  const std::string base = GENERATE("", "a", "b");
  const std::string mine = GENERATE("", "a", "b");
  const std::string theirs = GENERATE("", "a", "b");
  const MergedConfig merged = merge_configs(with(base), with(mine), with(theirs));
  CHECK(merged.config == with(mine == base ? theirs : mine));
  CHECK(merged.conflicts.empty() == (mine == base || theirs == base || mine == theirs));
}

TEST_CASE("merge_configs: an id that is used twice is not hidden", "[admin][merge]") {
  ClusterConfig mine;
  mine.orders = {{"order", "a", "b"}, {"order", "b", "c"}};
  CHECK(merge_configs({}, mine, {}).config == mine);
}

}  // namespace duet
