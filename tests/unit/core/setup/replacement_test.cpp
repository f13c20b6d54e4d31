// SPDX-License-Identifier: Apache-2.0
// When a node may be replaced, and by which machine.
#include "core/setup/replacement.hpp"

#include "tests/catch.hpp"

namespace duet::setup {

TEST_CASE("replacement: only evidence that nothing runs makes a place vacant", "[setup]") {
  ClusterView view;
  const NodeId id{2};
  NodeState& old = view.state.nodes[id];
  CHECK_FALSE(check_vacant(view, id));
  old.evidence.emplace().kind = EvidenceKind::fencing_disabled;
  CHECK_FALSE(check_vacant(view, id));
  old.evidence->kind = GENERATE(EvidenceKind::fenced, EvidenceKind::administrator, EvidenceKind::clean_leave);
  CHECK(check_vacant(view, id));
  SECTION("its corosync runs") {
    old.in_corosync = true;
  }
  SECTION("it has left a resource running") {
    old.evidence->left_running = {"db"};
  }
  CHECK_FALSE(check_vacant(view, id));
}

TEST_CASE("replacement: the new machine may run only the packaged ring", "[setup]") {
  const CorosyncNode node{"server4", 2, {{0, "2001:DB8:0::14"}, {1, "server4"}}, true};
  NodeFacts machine;
  machine.addresses = {{"eth0", "2001:db8::14/64", 1500}};
  machine.cluster_runs = true;
  Examination& seen = machine.examined.emplace();
  seen.ring = RingFact{"debian", {"127.0.0.1"}, {}};
  CHECK(check_newcomer(machine, node, "web"));
  SECTION("another name") {
    seen.ring->cluster = "other";
  }
  SECTION("a second node") {
    seen.ring->addresses.emplace_back("192.0.2.1");
  }
  SECTION("an unknown ring") {
    seen.ring.reset();
  }
  SECTION("the file of another cluster") {
    machine.cluster = "other";
  }
  SECTION("a manager uses the ring") {
    seen.units = {{GENERATE("pacemaker.service", "duetd.service"), true, true, true, ""}};
  }
  SECTION("the installer's line in /etc/hosts") {
    machine.names = {{"server4", {"127.0.1.1"}, ""}};
  }
  SECTION("another address") {
    machine.addresses[0].address = "2001:db8::15/64";
  }
  CHECK_FALSE(check_newcomer(machine, node, "web"));
}

TEST_CASE("replacement: without a link 0, the host name must fit", "[setup]") {
  const CorosyncNode node{"server4", 2, {{1, "192.0.2.14"}}, true};
  NodeFacts machine;
  machine.addresses = {{"eth0", "192.0.2.14/24", 1500}};
  machine.name = "debian";
  CHECK_FALSE(check_newcomer(machine, node, "web"));
  machine.name = "server4.example.com";
  CHECK(check_newcomer(machine, node, "web"));
}

}  // namespace duet::setup
