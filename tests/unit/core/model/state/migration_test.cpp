// SPDX-License-Identifier: Apache-2.0
// The two nodes' parts in a live migration.
#include "core/model/state/migration.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("migration: the target joins the may-run set, and expects it until the source has been looked at",
          "[model]") {
  constexpr NodeId source{1};
  constexpr NodeId target{2};
  ClusterState state;
  state.nodes[target].incarnation.boot = BootId{"b"};
  ResourceState resource;
  resource.on = {{source, {}}, {target, {}}};
  SECTION("unless it is known to be down") {
    state.nodes[target].evidence = Evidence{};
    expect_migration(state, resource, source);
    CHECK_FALSE(resource.on[target].may_run);
    return;
  }
  note_transit_order(state, resource, source, Action::migrate_to);
  CHECK(resource.on[target].may_run.value_or(MayRun{}).boot == BootId{"b"});
  note_transit_order(state, resource, target, Action::probe);
  CHECK(may_still_arrive(resource, target));
  SECTION("a success ends the doubt") {
    end_migration(state, resource, source, MigrationEnd::succeeded);
    CHECK(resource.on[target].transit == Transit::arrived);
  }
  SECTION("a failure does not") {
    end_migration(state, resource, source, MigrationEnd::failed);
    CHECK(may_still_arrive(resource, target));
    CHECK(resource.on[target].needs_stop);
    resource.forget_boot(source);
    CHECK_FALSE(may_still_arrive(resource, target));
  }
}

}  // namespace duet
