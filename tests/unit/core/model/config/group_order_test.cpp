// SPDX-License-Identifier: Apache-2.0
// Which groups start their members in order.
#include "core/model/config/group_order.hpp"

#include "tests/catch.hpp"

namespace duet::test {

TEST_CASE("group order: a stored ordered=false has no effect until it is typed again", "[model]") {
  Group group{"many", {"a", "b"}, {{"ordered", "false"}}};
  CHECK(is_ordered(group));
  // An export as commands must not bring it into effect either.
  CHECK(is_ordered({"many", group.members, with_member_order(typed_meta(group))}));
  group.meta = with_member_order(group.meta);
  CHECK_FALSE(is_ordered(group));
}

TEST_CASE("group order: without order, no member comes after a disabled one", "[model]") {
  ClusterConfig config;
  Primitive& first = config.primitives.emplace_back();
  first.id = "a";
  first.meta["target-role"] = "Stopped";
  Group group{"many", {"a", "b"}, {}};
  CHECK(chained_members(config, group) == std::vector<ObjectId>{"a", "b"});
  group.meta = with_member_order({{"ordered", "false"}});
  CHECK(chained_members(config, group) == std::vector<ObjectId>{"b", "a"});
}

}  // namespace duet::test
