// SPDX-License-Identifier: Apache-2.0
// Presence, control and claim of a resource on a node.
#include "core/policy/assessment.hpp"

#include "tests/unit/core/policy/helpers.hpp"

TEST_CASE("assessment: presence, control and claim", "[policy][S1][S11]") {
  using duet::policy::Claim;
  using duet::policy::Control;
  using duet::policy::Presence;
  struct Row {
    const char* text;
    Presence presence;
    Control control;
    Claim claim;
  };
  const auto row = GENERATE(values<Row>({
      {"", Presence::stopped, Control::managed, Claim::none},
      {"on R server1 unknown unprobed\n", Presence::stopped, Control::managed, Claim::unprobed},
      {"on R server1 stopped may-run\n", Presence::stopped, Control::managed, Claim::unconfirmed},
      {"on R server1 stopped pending=start\n", Presence::stopped, Control::managed, Claim::active},
      {"on R server1 stopped needs-stop may-run\n", Presence::leftover, Control::managed, Claim::unconfirmed},
      {"on R server1 running\n", Presence::running, Control::managed, Claim::active},
      {"on R server1 running needs-stop\n", Presence::degraded, Control::managed, Claim::active},
      {"on R server1 running pending=stop\n", Presence::degraded, Control::managed, Claim::active},
      {"on R server1 failed\nnode server1 maintenance=on\n", Presence::failed, Control::unmanaged, Claim::active},
      {"on R server1 failed stop-failed\n", Presence::failed, Control::node_being_fenced, Claim::active},
      {"on R server1 failed stop-failed\nquorate no\n", Presence::failed, Control::blocked, Claim::active},
      {"state server1 absent unclean\non R server1 running may-run\n", Presence::unreported, Control::managed,
       Claim::unreachable},
      {"state server1 present unreported\n", Presence::unreported, Control::managed, Claim::unreported},
  }));
  CAPTURE(row.text);
  const duet::test::Scene scene{std::string{"primitive R\n"} + row.text};
  CHECK(scene.copy("R", 0).presence == row.presence);
  CHECK(scene.copy("R", 0).control == row.control);
  CHECK(scene.copy("R", 0).claim == row.claim);
}
