// SPDX-License-Identifier: Apache-2.0
// Creating and removing clones.
#include "tests/unit/core/admin/sample.hpp"

namespace duet::test {

TEST_CASE("clones: the same clone again is no change, another one under its id is an error", "[admin]") {
  const CreateClone create{{"solo-clone", "solo", {{"notify", "true"}}}};
  const ClusterConfig config = good(sample(), create);
  CHECK(config.clone_around("solo") == config.clone("solo-clone"));
  CHECK(is_unchanged(config, create));
  CHECK(bad(config, CreateClone{{"solo-clone", "solo", {}}}).code == Errc::exists);
  CHECK(bad(config, CreateClone{{"other", "missing", {}}}).code == Errc::not_found);
}

TEST_CASE("clones: the resource takes over the constraints without a role; a deletion takes all", "[admin]") {
  ClusterConfig config = good(sample(), CreateClone{{"solo-clone", "solo", {{"promotable", "true"}}}});
  config = good(config, AddLocation{{"all", "solo-clone", NodeId{1}, Score{5}}});
  config = good(config, AddLocation{{"role", "solo-clone", NodeId{4}, Score{5}, {}, ResourceRole::promoted}});
  const ClusterConfig plain = good(config, RemoveClone{"solo-clone"});
  CHECK(plain.locations == std::vector<LocationConstraint>{{"all", "solo", NodeId{1}, Score{5}}});
  const ClusterConfig deleted = good(config, DeleteObjects{{GENERATE("solo", "solo-clone")}});
  CHECK(deleted.primitive("solo") == nullptr);
  CHECK(deleted.clones.empty());
  CHECK(deleted.locations.empty());
}

}  // namespace duet::test
